# SPDX-License-Identifier: Apache-2.0
"""An operation's files on the approver's computer: finding, reading and storing them."""
