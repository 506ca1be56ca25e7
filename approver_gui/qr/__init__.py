# SPDX-License-Identifier: Apache-2.0
"""Transfer files across an air gap as QR codes, by screen, image or hand scanner.

QR codes are an alternative to a USB drive: they deliver the same files, byte for byte.
"""
