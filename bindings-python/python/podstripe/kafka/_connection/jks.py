"""Reads Java's JKS key stores. The usual library, pyjks, has had no release since 2020.

A store is a header, a list of entries, and a SHA-1 digest keyed with the password. Integers are big-endian.
"""

from __future__ import annotations

from dataclasses import dataclass
from hashlib import sha1
from io import BytesIO

MAGIC = b"\xfe\xed\xfe\xed"
DIGEST_BYTES = 20
PRIVATE_KEY, CERTIFICATE = 1, 2


@dataclass(frozen=True)
class JksEntry:
    """A chain of DER certificates, and its encrypted private key if it has one."""

    chain: list[bytes]
    key: bytes | None


class _Stream(BytesIO):
    def take(self, size: int) -> bytes:
        data = self.read(size)
        if len(data) < size:
            raise ValueError("truncated store")
        return data

    def number(self, size: int) -> int:
        return int.from_bytes(self.take(size))

    def certificate(self) -> bytes:
        self.take(self.number(2))  # The certificate's type.
        return self.take(self.number(4))

    def der_content(self) -> bytes:
        _tag, length = self.take(2)
        return self.take(length if length < 0x80 else self.number(min(length - 0x80, 4)))


def read_jks(data: bytes, password: str) -> list[JksEntry]:
    """Returns the entries. As in Java, the store's integrity is checked only if there is a password."""
    body, digest = data[:-DIGEST_BYTES], data[-DIGEST_BYTES:]
    if password and sha1(password.encode("utf-16-be") + b"Mighty Aphrodite" + body).digest() != digest:
        raise ValueError("wrong password or damaged store")
    stream = _Stream(body)
    if (stream.take(4), stream.number(4)) != (MAGIC, 2):
        raise ValueError("unknown version")
    entries = []
    for _ in range(stream.number(4)):
        kind = stream.number(4)
        stream.take(stream.number(2) + 8)  # The alias and the creation time.
        if kind not in (PRIVATE_KEY, CERTIFICATE):
            raise ValueError("unknown entry")
        key, count = (stream.take(stream.number(4)), stream.number(4)) if kind == PRIVATE_KEY else (None, 1)
        entries.append(JksEntry([stream.certificate() for _ in range(count)], key))
    return entries


def decrypt_key(key: bytes, password: str) -> bytes:
    """Returns a key as PKCS #8. JKS stores a salt, the key XORed with a SHA-1 chain, and a checksum."""
    fields = _Stream(_Stream(key).der_content())
    fields.der_content()  # The algorithm, of which JKS has only one.
    data, secret = fields.der_content(), password.encode("utf-16-be")
    block, encrypted, checksum = data[:DIGEST_BYTES], data[DIGEST_BYTES:-DIGEST_BYTES], data[-DIGEST_BYTES:]
    pad = bytearray()
    while len(pad) < len(encrypted):
        block = sha1(secret + block).digest()
        pad += block
    plain = bytes(left ^ right for left, right in zip(encrypted, pad, strict=False))
    if sha1(secret + plain).digest() != checksum:
        raise ValueError("wrong password")
    return plain
