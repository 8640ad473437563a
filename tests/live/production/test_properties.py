"""Generated properties files are read as Kafka's `AdminClientConfig` reads them, or rejected."""

import json
import random
import ssl
import subprocess
from collections import Counter

from certificates import issue, write_stores
from cryptography.hazmat.primitives.serialization import Encoding
from release import SECURITY

from podstripe.kafka._connection.options import client_options
from podstripe.kafka._connection.properties import ConfigError

FILES = 3000
PASSWORDS = [
    "secret",
    "secret;=x",
    "secret //x",
    r"secret\"\'",
    r"secret\\",
    r"secret\101\t\q",
    "secret\xfc",
    "secret${a:b}",
    "${env:PASSWORD}",
]


def generate(dice, is_damaged):
    quote, gap = dice.choice("\"'"), dice.choice([" ", "  ", "\t", " /* note */ "])
    password = dice.choice(PASSWORDS).replace("\\", "\\\\")
    user = dice.choice(["admin", f"{quote}a b{quote}"])
    flag = dice.choice(["required", "REQUIRED", "sufficient"])
    values = {
        "security.protocol": [
            "SSL",
            "ssl",
            "SASL_SSL",
            "sasl_ssl",
            "Sasl_Plaintext",
            "PLAINTEXT",
            "${file:values:protocol}",
        ],
        "ssl.endpoint.identification.algorithm": ["https", "HTTPS", "", "${file:values:check}"],
        "sasl.mechanism": ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"],
        "sasl.jaas.config": [
            f"{SECURITY}.plain.PlainLoginModule {flag}{gap}username = {user} password={quote}{password}{quote};"
        ],
        "ssl.truststore.type": ["PEM"],
        "ssl.truststore.location": ["ca.pem"],
        "config.providers": ["file,env", "env,file"],
        "config.providers.file.class": ["org.apache.kafka.common.config.provider.FileConfigProvider"],
        "config.providers.env.class": ["org.apache.kafka.common.config.provider.EnvVarConfigProvider"],
        "acks": ["all"],
    }
    lines = ["# f\xfcr den Betrieb \\", "! security.protocol=PLAINTEXT", "", "bootstrap.servers=127.0.0.1:1"]
    for index, (key, choices) in enumerate(values.items()):
        for _ in range(dice.choice([0, 1, 1, 1, 2]) if index < 2 else 1):
            value = dice.choice(choices)
            if is_damaged and index < 4 and dice.random() < 0.1:
                value = dice.choice(["TLS", "", "none", "false", "null", f'"{value}"', f"{value} # on", "${env:UNSET}"])
            value = dice.choice([value, value.replace("S", r"\u0053"), value.replace("L", "\\\n   L", 1)])
            line = dice.choice(["", " \t"]) + key + dice.choice(["=", " = ", ":", " ", "\t:\f"]) + value
            # Java does not trim the providers' own settings.
            line += "" if key.startswith("config.") else dice.choice(["", "", " ", "\t", r"\n"])
            if is_damaged and index < 4 and dice.random() < 0.25:
                at = dice.choice([0, len(line), dice.randrange(len(line))])
                line = (
                    line[:at] + dice.choice(["", *"\\\n #=\"';\xa0\x85\x0bX", r"\u00"]) + line[at + dice.randrange(2) :]
                )
            lines.append(line)
    dice.shuffle(lines)
    return "\n".join(lines).replace("\n", dice.choice(["\n", "\r\n", "\r"])).encode(dice.choice(["latin-1", "utf-8"]))


def test_security_is_the_same_as_in_java_or_the_file_is_rejected(java, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PASSWORD", "secret from the environment")
    (tmp_path / "values").write_text("protocol=SASL_SSL \ncheck=https\n")
    (tmp_path / "ca.pem").write_bytes(issue("ca")[1].public_bytes(Encoding.PEM))
    dice = random.Random(1)
    files = [generate(dice, is_damaged=number % 2) for number in range(FILES)]
    for number, data in enumerate(files):
        (tmp_path / str(number)).write_bytes(data)
    results = subprocess.check_output([*java, "ClientSettings", *map(str, range(FILES))]).splitlines()
    outcomes = Counter()
    for number, (data, expected) in enumerate(zip(files, map(json.loads, results), strict=True)):
        try:
            options, message = client_options(data)
        except ConfigError as error:
            options, message = None, str(error)
        assert "secret" not in (message or ""), data
        # Every undamaged file must be accepted.
        assert number % 2 or options, (message, data)
        if options:
            assert expected, data
            assert {name: options.get(name) for name in expected} == expected, data
            if expected["security_protocol"].endswith("SSL"):
                context = options["ssl_context"]
                assert (context.verify_mode, context.check_hostname) == (
                    ssl.CERT_REQUIRED,
                    expected["ssl_check_hostname"],
                )
        outcomes["same" if options else "only podstripe rejects" if expected else "both reject"] += 1
    print(dict(outcomes))
    assert min(outcomes["both reject"], outcomes["same"] - FILES // 2) > 200


def test_a_client_key_reaches_the_disk_only_encrypted_and_is_removed(tmp_path, monkeypatch):
    write_stores(tmp_path / "tls")
    monkeypatch.chdir(tmp_path)
    written = {}
    monkeypatch.setattr(
        ssl.SSLContext, "load_cert_chain", lambda _, file, password: written.update({file: file.read_text()})
    )
    client_options(b"security.protocol=SSL\nssl.keystore.location=tls/admin.jks\nssl.keystore.password=dummypass")
    [(file, text)] = written.items()
    assert text.startswith("-----BEGIN ENCRYPTED PRIVATE KEY") and not file.parent.exists()
