# SPDX-License-Identifier: Apache-2.0
"""Cluster set-up: its steps, the checks that a step is done, and the actions.

To add a step or stop, edit ``steps``, ``running.stops``, and ``running.runner`` or
``running.cluster_stage``; then its view in ``features/setup/ui/*_stops.py`` and its prompt
in ``features/setup/cli/``. For a change of people, edit ``people.change``, ``people.steps``,
``people.runner`` and ``features/setup/ui/change_page.py``. ``test_setup.py`` and
``test_people.py`` in ``tests/journeys/`` count the clicks.

To add a plan setting, edit ``plan``, ``planning.writer``, ``planning.draft`` and
``planning.review``; then ``features/setup/ui/plan_form.py`` and ``setup.md``.
"""
