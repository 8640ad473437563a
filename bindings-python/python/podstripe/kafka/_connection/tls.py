"""Builds a TLS context from the `ssl.*` settings."""

from __future__ import annotations

import re
import secrets
import ssl
from pathlib import Path
from tempfile import TemporaryDirectory

from cryptography.hazmat.primitives.serialization import BestAvailableEncryption, Encoding, PrivateFormat

from .properties import HOST_CHECK, Properties
from .stores import client_identity, trusted_certificates

VERSIONS = {"TLSv1.2": ssl.TLSVersion.TLSv1_2, "TLSv1.3": ssl.TLSVersion.TLSv1_3}
OBSOLETE_VERSIONS = {"SSLv2Hello", "SSLv3", "TLSv1", "TLSv1.1"}

JAVA_DEFAULTS = {
    "ssl.engine.factory.class": ("", "org.apache.kafka.common.security.ssl.DefaultSslEngineFactory"),
    "ssl.keymanager.algorithm": ("SunX509", "NewSunX509", "PKIX"),
    "ssl.protocol": ("TLS", "SSL", *VERSIONS),
    "ssl.provider": ("", "SunJSSE"),
    "ssl.secure.random.implementation": ("", "DRBG", "NativePRNG", "SHA1PRNG"),
    "ssl.trustmanager.algorithm": ("PKIX", "SunX509"),
}
"""Settings that select Java code, with the values that ask for standard behaviour."""

TLS_KEYS = {
    *JAVA_DEFAULTS,
    *(HOST_CHECK, "ssl.cipher.suites", "ssl.enabled.protocols", "ssl.key.password"),
    *(f"ssl.truststore.{name}" for name in ("type", "location", "password", "certificates")),
    *(f"ssl.keystore.{name}" for name in ("type", "location", "password", "key", "certificate.chain")),
}


def checks_host_name(properties: Properties) -> bool:
    """Returns whether certificates must match the host name. Only an empty value turns the check off."""
    return bool(properties.choice(HOST_CHECK, ("https", ""), "https"))


def tls_context(properties: Properties) -> ssl.SSLContext:
    """Returns a context that always verifies the server's certificate."""
    for key, accepted in JAVA_DEFAULTS.items():
        properties.choice(key, accepted, accepted[0])
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = checks_host_name(properties)
    # Java trusts every certificate in the store, including intermediates.
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    versions = set(properties.items("ssl.enabled.protocols") or VERSIONS) - OBSOLETE_VERSIONS
    if not versions or not versions <= VERSIONS.keys():
        raise properties.error("ssl.enabled.protocols", f"expected {' or '.join(VERSIONS)}")
    if suites := properties.items("ssl.cipher.suites"):
        versions &= _restrict_ciphers(context, suites)
        if not versions:
            raise properties.error("ssl.cipher.suites", "expected a secure TLS 1.2 suite, or all TLS 1.3 suites")
    context.minimum_version, context.maximum_version = VERSIONS[min(versions)], VERSIONS[max(versions)]
    if (trusted := trusted_certificates(properties)) is None:
        context.load_default_certs()
    else:
        context.load_verify_locations(cadata=b"".join(one.public_bytes(Encoding.DER) for one in trusted))
    _load_identity(context, properties)
    return context


def _restrict_ciphers(context: ssl.SSLContext, suites: list[str]) -> set[str]:
    """Enables only these suites, and returns the TLS versions that then use no other."""
    available = {cipher["name"] for cipher in context.get_ciphers()}
    # Python cannot restrict the suites of TLS 1.3.
    versions = {"TLSv1.3"} if {name for name in available if name.startswith("TLS_")} <= set(suites) else set()
    # Only TLS 1.2 suites name a key exchange.
    names = [_openssl_name(suite) for suite in suites if "_WITH_" in suite]
    if older := [name for name in names if name in available]:
        context.set_ciphers(":".join(older))
        versions.add("TLSv1.2")
    return versions


def _openssl_name(suite: str) -> str:
    """Turns `TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256` into `ECDHE-RSA-AES128-GCM-SHA256`."""
    return re.sub(r"^TLS_|_WITH|_CBC|(?<=AES)_|(?<=POLY1305)_SHA256", "", suite).replace("_", "-")


def _load_identity(context: ssl.SSLContext, properties: Properties) -> None:
    if (identity := client_identity(properties)) is None:
        return
    key, chain = identity
    # Python loads keys only from files, so the key is written with a password that never leaves memory.
    password = secrets.token_hex().encode()
    encrypted = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, BestAvailableEncryption(password))
    try:
        with TemporaryDirectory() as folder:
            file = Path(folder, "client.pem")
            file.write_bytes(encrypted + b"".join(certificate.public_bytes(Encoding.PEM) for certificate in chain))
            context.load_cert_chain(file, password=password)
    except OSError as error:
        raise properties.error("ssl.keystore", f"cannot load the client certificate: {error.strerror}") from None
