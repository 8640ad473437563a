"""Translates a `client.properties` file into options of kafka-python. Security settings fail closed."""

from __future__ import annotations

import re
from difflib import get_close_matches
from typing import Any

from .properties import HOST_CHECK, ConfigError, Properties
from .sasl import SASL_KEYS, sasl_options
from .tls import TLS_KEYS, checks_host_name, tls_context

PROTOCOL = "security.protocol"
PROTOCOLS = ("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL")
DNS_LOOKUP = "client.dns.lookup"
DURATIONS = (
    *("connections.max.idle.ms", "metadata.max.age.ms", "reconnect.backoff.max.ms"),
    *("reconnect.backoff.ms", "request.timeout.ms", "retry.backoff.ms"),
)
SECURITY_KEYS = {PROTOCOL, *TLS_KEYS, *SASL_KEYS}
# Kafka's tools also let --bootstrap-server override bootstrap.servers.
USED_KEYS = {*SECURITY_KEYS, *DURATIONS, DNS_LOOKUP, "bootstrap.servers", "client.id"}

HARMLESS = re.compile(
    r"sasl\.login\.(refresh|retry|connect|read)\..*|sasl\.kerberos\.(kinit|ticket|min|principal\.to)\..*"
    r"|sasl\.oauthbearer\.(jwks|expected|clock|sub\.claim|scope\.claim)\..*|sasl\.enabled\.mechanisms"
    r"|(security|sasl\.mechanism)\.(inter\.broker|controller)\.protocol|ssl\.client\.auth|ssl\.principal\.mapping\.rules"
)
"""Security settings that concern only brokers, or the timing of logins."""

NAMEABLE = re.compile(
    r"acks|retries|group\.id|(key|value)\.(de)?serializer|auto\.offset\.reset|compression\.type|batch\.size"
    r"|(linger|session\.timeout|default\.api\.timeout)\.ms|(security|sasl|ssl)(\.[a-z]+)+"
)
"""Keys that may be printed. Any other could be part of a password that was wrapped onto its own line."""

MAX_KEYS = 10_000


def client_options(data: bytes) -> tuple[dict[str, Any], str | None]:
    """Returns the options for `KafkaAdminClient`, and a note about the settings that were ignored."""
    properties = Properties.load(data)
    if len(properties.entries) > MAX_KEYS:
        raise ConfigError(f"the file has more than the limit of {MAX_KEYS} settings")
    ignored = [key for key in properties.entries if key not in USED_KEYS and not key.startswith("config.providers")]
    for key in ignored:
        _check_ignorable(properties, key)
    protocol = properties.choice(PROTOCOL, PROTOCOLS, "PLAINTEXT")
    options: dict[str, Any] = {"security_protocol": protocol, "ssl_check_hostname": checks_host_name(properties)}
    for key in DURATIONS:
        if key in properties:
            if not re.fullmatch(r"[+-]?[0-9]{1,19}", properties.get(key)):
                raise properties.error(key, "expected milliseconds")
            # Java uses -1 and the largest long to mean "never".
            if 0 < (duration := int(properties.get(key))) < 2**31:
                options[key.replace(".", "_")] = duration
    if "client.id" in properties:
        options["client_id"] = properties.get("client.id")
    if properties.get(DNS_LOOKUP) == "resolve_canonical_bootstrap_servers_only":
        options["client_dns_lookup"] = properties.get(DNS_LOOKUP)
    unused = set()
    if protocol.startswith("SASL"):
        options |= sasl_options(properties)
    else:
        unused |= SASL_KEYS & properties.entries.keys()
    if protocol.endswith("SSL"):
        options["ssl_context"] = tls_context(properties)
    else:
        unused |= (TLS_KEYS - {HOST_CHECK}) & properties.entries.keys()
    names = [key if NAMEABLE.fullmatch(key) else f"line {properties.entries[key].line}" for key in ignored]
    reasons = {"not used by this client": names, f"not used with {PROTOCOL}={protocol}": sorted(unused)}
    parts = [f"{', '.join(keys)} ({reason})" for reason, keys in reasons.items() if keys]
    return options, f"ignored {'; '.join(parts)}" if parts else None


def _check_ignorable(properties: Properties, key: str) -> None:
    """Rejects an unknown key that is, or looks like, a security setting."""
    if HARMLESS.fullmatch(key):
        return
    plain = re.sub(r"[^a-z]+", ".", key[:100].lower()).strip(".")
    # A key such as producer.ssl.key.password configures another client.
    if any(plain.endswith(f".{known}") for known in SECURITY_KEYS):
        return
    similar = get_close_matches(plain, SECURITY_KEYS, n=1, cutoff=0.9)
    if similar or plain.startswith(("security.", "sasl.", "ssl.")):
        name = f"{key}: " if NAMEABLE.fullmatch(key) else ""
        hint = f"; did you mean {similar[0]}?" if similar else ""
        raise ConfigError(f"line {properties.entries[key].line}: {name}unknown or unsupported security setting{hint}")
