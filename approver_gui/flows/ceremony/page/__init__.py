# SPDX-License-Identifier: Apache-2.0
"""What the coordinator's Ceremony page shows and does, without Qt."""
