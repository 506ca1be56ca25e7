# SPDX-License-Identifier: Apache-2.0
"""What happens to the keys that are typed into a secret field."""
