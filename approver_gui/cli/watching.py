# SPDX-License-Identifier: Apache-2.0
"""Polling folders for replies, in the commands that wait for them."""

from approver_gui.cli.terminal import Terminal
from approver_gui.flows.exchange.watched_folder import Files
from approver_gui.flows.gate.collector import ReplyCollector


def poll_files(
    terminal: Terminal, collector: ReplyCollector, *, read_all: bool = False
) -> Files:
    """Return the new files in a collector's folders, and print its notices."""
    files, notices = collector.poll(read_all=read_all)
    for notice in notices:
        terminal.remark(f"  {notice}")
    return files
