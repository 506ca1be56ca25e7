# SPDX-License-Identifier: Apache-2.0
"""Tests that main screens omit a key's reference only if its label is unambiguous."""

from dataclasses import replace

from approver_gui.flows.ceremony.operations.kinds import KeyName, ShareKeyWith
from approver_gui.ui.coordinator.ceremony.texts import with_key_label
from tests.ui.coordinator.shown_pages import CoordinatorEnv

KEY = KeyName("0x220e", "release-key")


def test_reference_stays_unless_the_cluster_confirms_a_unique_label(coordinator_ui):
    env = CoordinatorEnv(coordinator_ui)
    env.begin()
    state = coordinator_ui.state

    def button(key, session):
        operation = ShareKeyWith(key, "user2")
        return str(with_key_label(operation.button(), operation, session))

    def relabelled(keys, label):
        keys = tuple(replace(key, label=label) for key in keys)
        return replace(state, cluster_state=replace(state.cluster_state, keys=keys))

    assert button(KEY, state) == "Share key release-key with user2 now"
    assert "(0x220e)" in button(KEY, None)
    assert "(0x220e)" in button(replace(KEY, label="free-key"), state)
    assert "(0x220e)" in button(KEY, relabelled(state.cluster_state.keys, KEY.label))
    imitation = relabelled([state.cluster_state.key(KEY)], "0x2212")
    assert "(0x220e)" in button(replace(KEY, label="0x2212"), imitation)


def test_subtitle_omits_the_reference_and_the_details_keep_it(coordinator_ui):
    env = CoordinatorEnv(coordinator_ui)
    ceremony = env.begin()
    view = env.page.view
    view.show_execution(ceremony)
    assert view.summary.text().endswith("once with key release-key.")
    assert "release-key (0x220e)" in view.facts.text()
    assert "release-key (0x220e)" in str(ceremony.operation.sentence())
