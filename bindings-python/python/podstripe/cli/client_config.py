"""Properties of Kafka's Java clients, as the options that kafka-python has for them.

What cannot be honoured is refused by name: a connection must not be less safe than its file says.
"""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

from .ending import CommandError
from .inputs import name_of, read_text
from .properties import parse_properties

TEXTS = {
    "client.id": "client_id",
    "sasl.kerberos.service.name": "sasl_kerberos_service_name",
    "sasl.mechanism": "sasl_mechanism",
    "ssl.key.password": "ssl_password",
}
NUMBERS = {
    "connections.max.idle.ms": "connections_max_idle_ms",
    "metadata.max.age.ms": "metadata_max_age_ms",
    "reconnect.backoff.max.ms": "reconnect_backoff_max_ms",
    "reconnect.backoff.ms": "reconnect_backoff_ms",
    "request.timeout.ms": "request_timeout_ms",
    "retry.backoff.ms": "retry_backoff_ms",
}
"""Properties that only have another name."""

PROTOCOLS = ("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL")
BLANKS = "".join(map(chr, range(ord(" ") + 1)))
"""The characters that Kafka trims from every value."""

STORES = {"ssl.truststore": ("ssl_cafile",), "ssl.keystore": ("ssl_certfile", "ssl_keyfile")}

LOGIN = re.compile(r"\s*([\w.$]+)\s+(?:required|requisite|sufficient|optional)\b(.*);\s*", re.DOTALL)
LOGIN_OPTION = re.compile(r"""(\w+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^\s"';]+))""")
PASSWORD_MODULES = ("PlainLoginModule", "ScramLoginModule")

OAUTH_URL = "sasl.oauthbearer.token.endpoint.url"
OAUTH_FIELDS = {
    "client_id": ("sasl.oauthbearer.client.credentials.client.id", "clientId"),
    "client_secret": ("sasl.oauthbearer.client.credentials.client.secret", "clientSecret"),
    "scope": ("sasl.oauthbearer.scope", "scope"),
}
"""What a token is asked for with: as a property, and as an option of the login module."""
OAUTH_HANDLER = "OAuthBearerLoginCallbackHandler"


def client_config(path: Path) -> dict[str, Any]:
    """The options that a file of --command-config stands for."""
    parsed = parse_properties(read_text("--command-config", path))
    properties = {name: value.strip(BLANKS) for name, value in parsed.items()}
    # Kafka's own tools too go by --bootstrap-server.
    properties.pop("bootstrap.servers", None)
    try:
        options = _options(properties)
    except ValueError as error:
        raise CommandError(f"--command-config {name_of(path)}: {error}") from error
    if properties:
        raise CommandError(f"--command-config {name_of(path)}: {min(properties)}: this client cannot honour it")
    return options


def _options(properties: dict[str, str]) -> dict[str, Any]:
    """Takes the properties that are understood."""
    options: dict[str, Any] = {TEXTS[name]: properties.pop(name) for name in TEXTS if name in properties}
    if "security.protocol" in properties:
        options["security_protocol"] = properties.pop("security.protocol").upper()
        # kafka-python connects in plaintext if it does not recognise the protocol.
        if options["security_protocol"] not in PROTOCOLS:
            raise ValueError(f"security.protocol: expected one of {', '.join(PROTOCOLS)}")
    for name in NUMBERS.keys() & properties.keys():
        value = properties.pop(name)
        if not (value.isascii() and value.isdigit()):
            raise ValueError(f"{name}: expected milliseconds, got {value!r}")
        options[NUMBERS[name]] = int(value)
    for store, names in STORES.items():
        location = properties.pop(f"{store}.location", None)
        kind = properties.pop(f"{store}.type", "JKS")
        if location is not None:
            if kind != "PEM":
                cure = "expected a PEM file; openssl pkcs12 and keytool -exportcert -rfc write one"
                raise ValueError(f"{store}.type: {kind} stores cannot be read; {cure}")
            options |= dict.fromkeys(names, location)
    if "ssl.endpoint.identification.algorithm" in properties:
        algorithm = properties.pop("ssl.endpoint.identification.algorithm").lower()
        if algorithm not in ("https", ""):
            raise ValueError("ssl.endpoint.identification.algorithm: expected https, or no value to skip the check")
        options["ssl_check_hostname"] = algorithm == "https"
    login = properties.pop("sasl.jaas.config", None)
    if options.get("sasl_mechanism") == "OAUTHBEARER":
        options["sasl_oauth_token_provider"] = _token_provider(properties, login)
    elif login is not None:
        module, given = _login(login)
        if module not in PASSWORD_MODULES or not {"username", "password"} <= given.keys():
            raise ValueError(f"sasl.jaas.config: expected username and password of {' or '.join(PASSWORD_MODULES)}")
        options |= {"sasl_plain_username": given["username"], "sasl_plain_password": given["password"]}
    return options


def _login(text: str) -> tuple[str, dict[str, str]]:
    """The class of a login module, without its package, and its options."""
    entry = LOGIN.fullmatch(text)
    if entry is None:
        raise ValueError('sasl.jaas.config: expected a login module: ...PlainLoginModule required username="..." ...;')
    options = {name: re.sub(r"\\(.)", r"\1", quoted) or plain for name, quoted, plain in LOGIN_OPTION.findall(entry[2])}
    return entry[1].rpartition(".")[2], options


def _token_provider(properties: dict[str, str], login: str | None) -> Any:
    """What asks for a token with a client's id and secret, as Kafka's own login callback does."""
    from .oauth import ClientCredentials

    url = properties.pop(OAUTH_URL, None)
    if url is None:
        raise ValueError(f"{OAUTH_URL}: missing; expected the address that gives tokens")
    if properties.get("sasl.login.callback.handler.class", "").endswith(OAUTH_HANDLER):
        del properties["sasl.login.callback.handler.class"]
    given = {} if login is None else _login(login)[1]
    fields = {field: properties.pop(name, given.get(option, "")) for field, (name, option) in OAUTH_FIELDS.items()}
    for field in ("client_id", "client_secret"):
        if not fields[field]:
            raise ValueError(f"{OAUTH_FIELDS[field][0]}: missing")
    return ClientCredentials(url, **fields)
