# SPDX-License-Identifier: Apache-2.0
"""DER payloads: certificates, CSRs, CRLs, CMS signed attributes and DNSKEY sets."""
