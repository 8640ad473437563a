"""Opens an admin client on the first bootstrap address that works, and explains connection failures."""

from __future__ import annotations

import os
import re
import socket
import time
from functools import partial
from queue import Empty, SimpleQueue
from threading import Event, Lock, Thread
from typing import Any

from kafka import errors
from kafka.admin import KafkaAdminClient
from kafka.protocol.metadata import MetadataRequest

from .._admin import Admin
from .._internals import connected_client
from .._requests import words_of
from .environment import override

STAGGER_SECONDS = 0.5
"""The delay before the next address is also tried, and between two attempts on one address."""

NOT_A_BROKER = "it does not answer as a Kafka broker does; check the port, and security.protocol in --command-config"
NO_TOKEN = "no token from sasl.oauthbearer.token.endpoint.url"
MSK_HOST = re.compile(r"\.kafka(?:-serverless)?\.([a-z0-9-]+)\.amazonaws\.com")


class ConnectError(Exception):
    """A failure to connect. `is_final` means that retrying cannot help."""

    def __init__(self, message: str, *, is_final: bool = False) -> None:
        super().__init__(message)
        self.is_final = is_final


def connect(servers: str, options: dict[str, Any], timeout: float, retry_for: float) -> Admin:
    """Returns an admin client within `timeout` seconds. Addresses that fail are retried for `retry_for` seconds."""
    addresses = list(dict.fromkeys(_address(text) for text in servers.strip(", ").split(",")))
    if options.get("sasl_mechanism") == "AWS_MSK_IAM":
        # Like the Java library, prefer the region in the host name. kafka-python reads only this variable.
        host = MSK_HOST.search(servers)
        if region := host[1] if host else os.environ.get("AWS_REGION"):
            override("AWS_DEFAULT_REGION", region)
    start = time.monotonic()
    results: SimpleQueue[Admin | None] = SimpleQueue()
    failures: dict[tuple[str, int], ConnectError] = {}
    finished, winner = Event(), Lock()

    def attempt(address: tuple[str, int], delay: float) -> None:
        while not finished.wait(delay):
            try:
                admin = _open(address, options, timeout)
            except ConnectError as error:
                failures[address], delay = error, STAGGER_SECONDS
                if error.is_final or time.monotonic() - start >= retry_for:
                    results.put(None)
                    return
            else:
                if winner.acquire(blocking=False):
                    results.put(admin)
                else:
                    admin.close()
                return

    stagger = min(STAGGER_SECONDS, min(2, timeout / 4) / len(addresses))
    for index, address in enumerate(addresses):
        # Daemon threads, so that a silent address does not delay the exit.
        Thread(target=attempt, args=(address, index * stagger), daemon=True).start()
    try:
        for _ in addresses:
            if (admin := results.get(timeout=max(0, start + timeout - time.monotonic()))) is not None:
                return admin
    except Empty:
        pass
    finally:
        finished.set()
    causes = [failures.get(address, ConnectError(f"timed out: {NOT_A_BROKER}")) for address in addresses]
    final = [cause for cause in causes if cause.is_final]
    raise final[0] if final else ConnectError("; ".join(dict.fromkeys(map(str, causes))))


def security_failure(error: Exception) -> str | None:
    """Describes an authentication, certificate or permission failure. Returns `None` for any other error."""
    if isinstance(error, errors.AuthorizationError):
        return "permission denied; docs/connect.md lists the ACLs that are needed"
    if isinstance(error, errors.UnsupportedSaslMechanismError):
        return "authentication failed: the broker does not enable this sasl.mechanism"
    if isinstance(error, errors.IllegalSaslStateError):
        return "authentication failed: this listener does not use SASL; check security.protocol"
    words = re.sub(r" ?\(_ssl\.c:\d+\)", "", words_of(error))
    if isinstance(error, errors.SaslAuthenticationFailedError):
        return f"authentication failed: {words.removeprefix('Authentication failed: ')}"
    # kafka-python keeps only the text of a TLS error.
    if reason := re.search(r"certificate verify failed: (.*)", words):
        return (
            f"the broker's TLS certificate is not trusted: {reason[1].rstrip('.')}; check ssl.truststore and the host"
        )
    if re.search(r"ALERT_\w*(CERTIFICATE|UNKNOWN_CA)", words):
        return "the broker requires a TLS client certificate that it trusts; check ssl.keystore"
    if reason := re.search(r"_ALERT_(\w+)", words):
        return f"the broker rejected the TLS handshake ({reason[1]}); check the TLS versions and cipher suites"
    return None


def _address(text: str) -> tuple[str, int]:
    found = re.fullmatch(r"\[?([\w.:%-]+)\]?:([0-9]{1,5})", text.strip())
    if found is None or not 0 < int(found[2]) < 65536:
        # A URL or a connection string may hold a password.
        given = "" if re.search("[@=]", text) else f", got {text!r}"
        raise ConnectError(f"expected HOST:PORT, or several with commas{given}")
    return found[1], int(found[2])


def _open(address: tuple[str, int], options: dict[str, Any], timeout: float) -> Admin:
    host, port = address
    server = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
    try:
        socket.create_connection(address, 0.9 * timeout).close()
    except (OSError, UnicodeError) as error:
        raise ConnectError(f"cannot connect to {server}: {getattr(error, 'strerror', None) or error}") from error
    client = partial(connected_client, MetadataRequest(topics=[], allow_auto_topic_creation=False))
    try:
        admin: Admin = KafkaAdminClient(
            bootstrap_servers=server, bootstrap_timeout_ms=timeout * 1000, kafka_client=client, **options
        )
    except Exception as error:
        if failure := security_failure(error):
            raise ConnectError(failure, is_final=True) from error
        if "sasl_mechanism" in options and not isinstance(
            error, (errors.RetriableError, errors.KafkaProtocolError, OSError)
        ):
            # The Kerberos and AWS libraries raise their own errors.
            failure = (
                f"authentication failed: no usable credentials for {options['sasl_mechanism']} ({words_of(error)})"
            )
            raise ConnectError(failure, is_final=True) from error
        hint = "; it may also require a client certificate" if "ssl_context" in options else ""
        raise ConnectError(f"{NOT_A_BROKER}{hint} ({words_of(error)})") from error
    return admin
