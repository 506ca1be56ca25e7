# SPDX-License-Identifier: Apache-2.0
"""Tests for a leading ~ in the paths of a plan file and of the Set-up form."""

from dataclasses import replace
from pathlib import Path

import pytest

from approver_gui.features.setup.planning import review
from approver_gui.features.setup.planning.draft import (
    AuthoritySource,
    ClusterLocation,
    draft_of,
)
from approver_gui.features.setup.planning.store import PlanStore
from approver_gui.features.setup.planning.writer import open_plan, save_plan
from approver_gui.settings import AppFolders
from tests.features.setup.plans import a_draft

PLAN = """\
version = 1
users = [{name = "admin", role = "admin"}, {name = "user1", role = "crypto-user"}]
authority = {certificate = "~/ca.pem", signed = "~/signed.pem"}
roots = [{root = "aws", file = "~/root.pem"}]
registrations = {folder = "~/tokens"}
quorum = {declined = "The cluster has only one admin"}
key = {owner = "user1", label = "k", manage = 0, use = 0}
"""
EMBEDDED = 'cluster = {plane = "embedded", connect = "embedded: ~/cluster"}'
OVER_SSH = """\
[cluster]
plane = "by-hand"
id = "cluster-abc234"
papers = "~/cluster"
connect = "ssh:bastion tool=~/cloudhsm-cli"
"""


def write(folder, cluster):
    (file := folder / "plan.toml").write_text(PLAN + cluster, "utf-8")
    return file


def parent_folders(plan):
    authority = plan.authority
    paths = [plan.registrations, authority.certificate, authority.signed]
    paths += [plan.certificate_files or plan.target.connection.state_file]
    return {path.parent for path in (*paths, *(root.file for root in plan.roots))}


@pytest.mark.parametrize("cluster", [EMBEDDED, OVER_SSH])
def test_tilde_is_the_home_folder_unless_the_plans_folder_has_one(tmp_path, cluster):
    plan = open_plan(write(tmp_path, cluster))
    assert (parent_folders(plan), plan.tilde_notice()) == ({Path.home()}, None)
    (tmp_path / "~").mkdir()
    plan = open_plan(tmp_path / "plan.toml")
    assert parent_folders(plan) == {tmp_path / "~"}
    assert f"uses {tmp_path / '~'}, which is not your home folder" in str(plan.tilde_notice())


def test_tool_on_another_host_keeps_its_tilde(tmp_path):
    plan = open_plan(write(tmp_path, OVER_SSH))
    assert draft_of(plan, a_draft(tmp_path)).connection().tool == "~/cloudhsm-cli"


def test_local_tool_is_in_the_home_folder_although_a_folder_is_called_tilde(
    tmp_path, monkeypatch
):
    (tmp_path / "~").mkdir()
    monkeypatch.chdir(tmp_path)
    plan = open_plan(write(tmp_path, OVER_SSH.replace("ssh:bastion ", "local:")))
    assert Path(plan.target.connection.tool) == Path.home() / "cloudhsm-cli"


@pytest.mark.parametrize("is_literal", [False, True])
def test_saving_keeps_the_meaning_of_each_path(tmp_path, is_literal):
    literal = tmp_path / "~"
    if is_literal:
        literal.mkdir()
    plan = open_plan(write(tmp_path, EMBEDDED))
    if is_literal:
        literal.rmdir()
    else:
        literal.mkdir()
    save_plan(plan, tmp_path / "saved.toml")
    assert open_plan(tmp_path / "saved.toml") == plan


def test_form_expands_each_path(tmp_path):
    draft = a_draft(
        tmp_path,
        cluster_file="~/cluster",
        registrations="~/tokens",
        authority=AuthoritySource.ELSEWHERE,
        issuer_file="~/ca.pem",
        signed_file="~/signed.pem",
    )
    assert parent_folders(draft.plan()) == {Path.home()}
    assert review.advice(draft) == review.advice(a_draft(tmp_path))
    existing = replace(draft, where=ClusterLocation.EXISTING, existing_file="~/cluster")
    assert existing.embedded_file == Path.home() / "cluster"


def test_unfinished_set_up_resumes_in_its_folder_called_tilde(tmp_path):
    draft = a_draft(tmp_path, registrations="./~/tokens")
    store = PlanStore(AppFolders.under(tmp_path / "home"))
    store.save(draft.plan())
    assert store.load().registrations == draft.folder / "~/tokens"
    titles = [str(it.title) for it in review.advice(draft_of(store.load(), draft))]
    assert "A folder called ~ is used" in titles
