"""Creates a certificate authority, certificates for a broker and a client, and stores in every format."""

import subprocess
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import (
    BestAvailableEncryption,
    Encoding,
    NoEncryption,
    PrivateFormat,
    pkcs12,
)

PASSWORD = "dummypass"


def issue(name, authority=None):
    key, subject = ec.generate_private_key(ec.SECP256R1()), x509.Name.from_rfc4514_string(f"CN={name}")
    signer, issuer = (authority[0], authority[1].subject) if authority else (key, subject)
    now, day = datetime.now(UTC), timedelta(days=1)
    builder = x509.CertificateBuilder(
        issuer, subject, key.public_key(), x509.random_serial_number(), now - day, now + day
    )
    builder = builder.add_extension(x509.BasicConstraints(authority is None, None), critical=True)
    builder = builder.add_extension(
        x509.SubjectAlternativeName([x509.IPAddress(ip_address("127.0.0.1"))]), critical=False
    )
    return key, builder.sign(signer, SHA256())


def write_stores(folder):
    folder.mkdir()
    authority = issue("ca")
    encryption = BestAvailableEncryption(PASSWORD.encode())
    identities = {"ca": authority, "stranger": issue("stranger")} | {
        name: issue(name, authority) for name in ("broker", "admin")
    }
    for name, (key, certificate) in identities.items():
        (folder / f"{name}.pem").write_bytes(certificate.public_bytes(Encoding.PEM))
        (folder / f"{name}.key").write_bytes(key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))
        encrypted = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, encryption)
        (folder / f"{name}-encrypted.pem").write_bytes(encrypted + certificate.public_bytes(Encoding.PEM))
    for name in ("broker", "admin"):
        store = pkcs12.serialize_key_and_certificates(name.encode(), *identities[name], [authority[1]], encryption)
        (folder / f"{name}.p12").write_bytes(store)
    convert = f"-importkeystore -srckeystore admin.p12 -srcstorepass {PASSWORD} -srcalias admin -deststoretype JKS"
    for command in (
        "-importcert -file ca.pem -keystore ca.jks -storetype JKS",
        "-importcert -file ca.pem -keystore ca.p12 -storetype PKCS12",
        f"{convert} -destkeystore admin.jks",
        f"{convert} -destkeystore two-passwords.jks -destkeypass dummykey",
    ):
        arguments = ["keytool", *command.split(), "-storepass", PASSWORD, "-noprompt"]
        subprocess.run(arguments, cwd=folder, check=True, capture_output=True)
