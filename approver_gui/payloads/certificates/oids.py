# SPDX-License-Identifier: Apache-2.0
"""Names of object identifiers in certificates, CRLs and CMS attributes.

Sources: RFC 2985, 3279, 4055, 5035, 5280, 5480, 5639, 5652, 5758, 6962, 7633 and 8410; NIST's
Computer Security Objects Register; Microsoft's [MS-WCCE] and Authenticode specifications.
"""

from collections.abc import Mapping

_BY_PARENT = {
    "0.9.2342.19200300.100.1": "1=userId 25=domainComponent",
    "1.2.840.10040.4": "1=dsa 3=dsa-with-SHA1",
    "1.2.840.10045": "2.1=ecPublicKey 3.1.1=secp192r1 3.1.7=secp256r1 4.1=ecdsa-with-SHA1",
    "1.2.840.10045.4.3": (
        "1=ecdsa-with-SHA224 2=ecdsa-with-SHA256 3=ecdsa-with-SHA384 4=ecdsa-with-SHA512"
    ),
    "1.2.840.113549": "2.2=md2 2.4=md4 2.5=md5 3.2=rc2-cbc 3.7=des-ede3-cbc",
    "1.2.840.113549.1.1": (
        "1=rsaEncryption 2=md2WithRSAEncryption 3=md4WithRSAEncryption 4=md5WithRSAEncryption"
        " 5=sha1WithRSAEncryption 8=mgf1 10=rsassaPss 11=sha256WithRSAEncryption"
        " 12=sha384WithRSAEncryption 13=sha512WithRSAEncryption 14=sha224WithRSAEncryption"
    ),
    "1.2.840.113549.1.7": "1=data 2=signedData",
    "1.2.840.113549.1.9": (
        "1=emailAddress 2=unstructuredName 3=contentType 4=messageDigest 5=signingTime"
        " 6=countersignature 7=challengePassword 8=unstructuredAddress 14=extensionRequest"
        " 15=smimeCapabilities 20=friendlyName 52=cmsAlgorithmProtection 16.1.4=tstInfo"
        " 16.2.12=signingCertificate 16.2.15=signaturePolicy 16.2.16=commitmentType"
        " 16.2.47=signingCertificateV2"
    ),
    "1.3.6.1.4.1.311": (
        "2.1.4=spcIndirectData 2.1.11=spcStatementType 2.1.12=spcSpOpusInfo"
        " 2.1.14=msExtensionRequest 2.1.21=msIndividualCodeSigning"
        " 2.1.22=msCommercialCodeSigning 10.3.4=msEncryptingFileSystem"
        " 10.3.12=msDocumentSigning 13.2.2=msEnrolmentProvider 13.2.3=msOsVersion"
        " 20.2=msCertificateTemplateName 20.2.1=msEnrolmentAgent 20.2.2=msSmartcardLogin"
        " 20.2.3=userPrincipalName 21.1=msCaVersion 21.4=msNextCrlPublish"
        " 21.7=msCertificateTemplate 21.10=msApplicationPolicies 21.20=msRequestClientInfo"
        " 25.2=msSecurityExtension 25.2.1=msObjectSid 60.2.1.3=jurisdictionCountryName"
    ),
    "1.3.6.1.4.1.11129.2.4": "2=signedCertificateTimestamps 3=precertificatePoison",
    "1.3.6.1.5.2": "2=kerberosPrincipalName 3.4=pkInitClientAuth 3.5=pkInitKDC",
    "1.3.6.1.5.5.7": (
        "1.1=authorityInfoAccess 1.3=qcStatements 1.11=subjectInfoAccess 1.24=tlsFeature"
        " 2.1=cps 2.2=userNotice 3.1=serverAuth 3.2=clientAuth 3.3=codeSigning"
        " 3.4=emailProtection 3.8=timeStamping 3.9=OCSPSigning 3.17=ipsecIKE 8.5=xmppAddr"
        " 8.7=srvName 8.9=smtpUTF8Mailbox 48.1=ocsp 48.1.5=ocspNoCheck 48.2=caIssuers"
        " 48.5=caRepository"
    ),
    "1.3.14.3.2": "3=md5WithRSA 7=des-cbc 26=sha1 27=dsaWithSHA1 29=sha1WithRSA",
    "1.3.36.3.3.2.8.1.1": (
        "1=brainpoolP160r1 3=brainpoolP192r1 5=brainpoolP224r1 7=brainpoolP256r1"
        " 9=brainpoolP320r1 11=brainpoolP384r1 13=brainpoolP512r1"
    ),
    "1.3.101": "110=X25519 111=X448 112=Ed25519 113=Ed448",
    "1.3.132.0": (
        "1=sect163k1 6=secp112r1 8=secp160r1 9=secp160k1 10=secp256k1 15=sect163r2"
        " 16=sect283k1 17=sect283r1 26=sect233k1 27=sect233r1 28=secp128r1 30=secp160r2"
        " 31=secp192k1 32=secp224k1 33=secp224r1 34=secp384r1 35=secp521r1 36=sect409k1"
        " 37=sect409r1 38=sect571k1 39=sect571r1"
    ),
    "2.5.4": (
        "3=commonName 4=surname 5=serialNumber 6=countryName 7=localityName"
        " 8=stateOrProvinceName 9=streetAddress 10=organizationName 11=organizationalUnitName"
        " 12=title 13=description 15=businessCategory 17=postalCode 42=givenName 43=initials"
        " 44=generationQualifier 46=dnQualifier 65=pseudonym 97=organizationIdentifier"
    ),
    "2.5.29": (
        "9=subjectDirectoryAttributes 14=subjectKeyIdentifier 15=keyUsage"
        " 16=privateKeyUsagePeriod 17=subjectAltName 18=issuerAltName 19=basicConstraints"
        " 20=cRLNumber 21=reasonCode 23=holdInstructionCode 24=invalidityDate"
        " 27=deltaCRLIndicator 28=issuingDistributionPoint 29=certificateIssuer"
        " 30=nameConstraints 31=cRLDistributionPoints 32=certificatePolicies 32.0=anyPolicy"
        " 33=policyMappings 35=authorityKeyIdentifier 36=policyConstraints 37=extKeyUsage"
        " 37.0=anyExtendedKeyUsage 46=freshestCRL 54=inhibitAnyPolicy"
    ),
    "2.16.840.1.101.3.4": (
        "1.2=aes128-cbc 1.22=aes192-cbc 1.42=aes256-cbc 2.1=sha256 2.2=sha384 2.3=sha512"
        " 2.4=sha224 2.8=sha3-256 2.9=sha3-384 2.10=sha3-512 3.1=dsa-with-SHA224"
        " 3.2=dsa-with-SHA256 3.10=ecdsa-with-SHA3-256 3.11=ecdsa-with-SHA3-384"
        " 3.12=ecdsa-with-SHA3-512 3.14=rsa-with-SHA3-256 3.15=rsa-with-SHA3-384"
        " 3.16=rsa-with-SHA3-512 3.17=MLDSA44 3.18=MLDSA65 3.19=MLDSA87"
    ),
    "2.16.840.1.113730.1": "1=netscapeCertType 13=netscapeComment",
    "2.23.140.1": (
        "1=extendedValidation 2.1=domainValidated 2.2=organizationValidated"
        " 2.3=individualValidated"
    ),
}

OID_NAMES: Mapping[str, str] = {
    f"{parent}.{arcs}": name
    for parent, entries in _BY_PARENT.items()
    for arcs, name in (entry.split("=") for entry in entries.split())
}
"""A unique name for each known identifier, by its dotted form."""
DOTTED_OIDS: Mapping[str, str] = {name: oid for oid, name in OID_NAMES.items()}
