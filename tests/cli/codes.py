# SPDX-License-Identifier: Apache-2.0
"""Short names for the exit codes 0 to 8."""

from approver_gui.cli.exit_codes import ExitCode

DONE, BUG, USAGE, REFUSED, LOCKED, FILE, TOO_FEW, CLUSTER, UNKNOWN = map(ExitCode, range(9))
