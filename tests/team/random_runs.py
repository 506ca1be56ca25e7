# SPDX-License-Identifier: Apache-2.0
"""The strategies and the Hypothesis settings that the team's state machines share."""

from collections import Counter

from hypothesis import HealthCheck, Phase, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import run_state_machine_as_test


def weighted(*pairs):
    """Return a strategy for values with integer weights. The first run uses the first value."""
    return st.sampled_from([value for value, weight in pairs for _ in range(weight)])


choices = st.integers(0, 5)
seldom, usually = weighted((False, 3), (True, 1)), weighted((True, 3), (False, 1))


def pick(items, choice: int):
    """Return one of the items. The choice 0 is the latest."""
    items = list(items)
    return items[-1 - choice % len(items)]


def run_machine(new_machine, runs: int, steps: int, dice) -> Counter[str]:
    """Run the machines that ``new_machine(counts)`` returns, and return their counts."""
    counts = Counter()
    how = settings(
        max_examples=runs,
        stateful_step_count=steps,
        suppress_health_check=list(HealthCheck),
        phases=[Phase.generate],  # Shrinking would take hours.
        report_multiple_bugs=False,
    )
    machine = seed(dice.getrandbits(32))(lambda: new_machine(counts))
    run_state_machine_as_test(machine, settings=how)
    print(counts)  # noqa: T201
    return counts
