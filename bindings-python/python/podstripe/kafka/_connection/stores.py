"""Reads trust stores and key stores: PEM (in a file or inline), PKCS12 and JKS."""

from __future__ import annotations

import re
import warnings
from base64 import b64decode
from collections.abc import Iterator
from contextlib import contextmanager

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes
from cryptography.hazmat.primitives.serialization import load_der_private_key, load_pem_private_key
from cryptography.hazmat.primitives.serialization.pkcs12 import load_key_and_certificates
from cryptography.x509 import Certificate, load_der_x509_certificate

from . import jks
from .properties import ConfigError, Properties


def trusted_certificates(properties: Properties) -> list[Certificate] | None:
    """Returns the trust store's certificates, or `None` if no store is configured."""
    if (store := _open(properties, "ssl.truststore", "ssl.truststore.certificates")) is None:
        return None
    setting, kind, data = store
    password = properties.get("ssl.truststore.password")
    with _decoding(properties, setting, kind, "its content" if kind == "PEM" else "ssl.truststore.password"):
        if kind == "PEM":
            certificates = _certificates(_pem_blocks(data, b"CERTIFICATE"))
        elif kind == "JKS":
            certificates = _certificates([first for entry in jks.read_jks(data, password) for first in entry.chain[:1]])
        else:
            _, own, others = load_key_and_certificates(data, password.encode() or None)
            certificates = [own, *others] if own else others
    if not certificates:
        raise properties.error(setting, "the trust store has no certificate")
    return certificates


def client_identity(properties: Properties) -> tuple[PrivateKeyTypes, list[Certificate]] | None:
    """Returns the client's private key and certificate chain, or `None` if no key store is configured."""
    if (store := _open(properties, "ssl.keystore", "ssl.keystore.key", "ssl.keystore.certificate.chain")) is None:
        return None
    setting, kind, data = store
    password = properties.get("ssl.keystore.password")
    key_password = properties.get("ssl.key.password") or password
    with _decoding(properties, setting, kind, "ssl.keystore.password and ssl.key.password"):
        if kind == "PEM":
            key, chain = _pem_key(data, key_password), _certificates(_pem_blocks(data, b"CERTIFICATE"))
        elif kind == "JKS":
            keys = [(entry.key, entry.chain) for entry in jks.read_jks(data, password) if entry.key]
            if len(keys) != 1:
                raise properties.error(setting, f"expected one private key, found {len(keys)}")
            [(encrypted, encoded)] = keys
            key, chain = load_der_private_key(jks.decrypt_key(encrypted, key_password), None), _certificates(encoded)
        else:
            key, own, others = load_key_and_certificates(data, password.encode() or None)
            chain = _chain(own, others) if own else []
    if key is None or not chain:
        raise properties.error(setting, "expected a private key and its certificate")
    return key, chain


def _open(properties: Properties, store: str, *inline_keys: str) -> tuple[str, str, bytes] | None:
    """Returns the setting that gives a store, the store's format and its content."""
    kind = properties.choice(f"{store}.type", ("JKS", "PKCS12", "PEM"), "JKS")
    location = f"{store}.location"
    if inline := [key for key in inline_keys if key in properties]:
        if location in properties or kind != "PEM":
            raise properties.error(inline[0], f"needs {store}.type=PEM, and cannot be combined with {location}")
        return inline[0], kind, "\n".join(map(properties.get, inline)).encode(errors="replace")
    if location not in properties:
        if f"{store}.password" in properties:
            raise properties.error(location, "missing, although its password is set")
        return None
    data = properties.file(location)
    if kind == "PEM":
        return location, kind, data
    if b"-----BEGIN " in data:
        raise properties.error(location, f"this is a PEM file; set {store}.type=PEM")
    # Java reads both binary formats under either type.
    return location, "JKS" if data.startswith(jks.MAGIC) else "PKCS12", data


@contextmanager
def _decoding(properties: Properties, setting: str, kind: str, suspects: str) -> Iterator[None]:
    try:
        # cryptography warns about encodings that are common in existing stores, such as a serial number of 0.
        with warnings.catch_warnings(action="ignore"):
            yield
    except ConfigError:
        raise
    except (ValueError, TypeError, UnsupportedAlgorithm):
        raise properties.error(setting, f"cannot open the {kind} store; check {suspects}") from None


def _pem_blocks(data: bytes, label: bytes) -> list[bytes]:
    """Decodes PEM blocks. Inline values have lost their line breaks, which other PEM readers need."""
    return [b64decode(body) for body in re.findall(b"-----BEGIN " + label + b"-----([^-]*)-----END ", data)]


def _pem_key(data: bytes, password: str) -> PrivateKeyTypes | None:
    secret = password.encode() if b"ENCRYPTED" in data else None
    if b"DEK-Info:" in data:
        return load_pem_private_key(data, secret)
    blocks = _pem_blocks(data, b"[A-Z ]*PRIVATE KEY")
    return load_der_private_key(blocks[0], secret) if blocks else None


def _certificates(encoded: list[bytes]) -> list[Certificate]:
    return [load_der_x509_certificate(certificate) for certificate in encoded]


def _chain(leaf: Certificate, others: list[Certificate]) -> list[Certificate]:
    """Orders a chain from its leaf. A PKCS12 store may also hold unrelated certificates."""
    chain, issuers = [leaf], {certificate.subject: certificate for certificate in others}
    while chain[-1].issuer in issuers:
        chain.append(issuers.pop(chain[-1].issuer))
    return chain
