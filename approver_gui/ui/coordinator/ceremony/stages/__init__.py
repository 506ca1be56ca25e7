# SPDX-License-Identifier: Apache-2.0
"""What the Ceremony page does at each stage: review, collect, execute and save."""
