# SPDX-License-Identifier: Apache-2.0
"""The drives and folders through which approvers and coordinators exchange files."""
