# SPDX-License-Identifier: Apache-2.0
"""A sample of the kernel's mount table, and the USB drive that it lists."""

from pathlib import Path

from approver_gui.flows.user_files import Drive

MOUNTINFO = """\
22 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw
90 22 8:17 / /media/ann/APPROVE\\040ME rw,nosuid shared:50 - vfat /dev/sdb1 rw
91 22 8:33 / /srv/data rw shared:51 - ext4 /dev/sdc1 rw
"""
USB_DRIVE = Drive(Path("/media/ann/APPROVE ME"), "8:17")
