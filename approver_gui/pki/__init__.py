# SPDX-License-Identifier: Apache-2.0
"""Creates certificates, CSRs, CRLs and CMS signatures with a cluster key.

An order is a TOML file that describes a certificate, CSR or CRL. ``prepare`` turns it into a
draft, the data to be signed. The cluster signs the draft in a ceremony. The finishing step then
joins the draft and the signature into the artefact, the file that other programs use.
"""
