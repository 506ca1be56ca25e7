# SPDX-License-Identifier: Apache-2.0
"""The team's computers. This is the only part of the team test that calls the program."""
