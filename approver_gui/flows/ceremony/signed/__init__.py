# SPDX-License-Identifier: Apache-2.0
"""What has been signed before, and the objections to signing it again."""
