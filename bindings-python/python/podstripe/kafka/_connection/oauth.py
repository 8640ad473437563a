"""Fetches SASL/OAUTHBEARER tokens with the client credentials grant (RFC 6749, section 4.4), or from a file."""

from __future__ import annotations

import json
import re
import time
from base64 import b64encode
from http.client import HTTPException
from pathlib import Path
from urllib.error import URLError
from urllib.parse import quote_plus, urlencode
from urllib.request import Request, url2pathname, urlopen

from kafka.errors import SaslAuthenticationFailedError
from kafka.net.sasl.oauth import AbstractTokenProvider

from .bootstrap import NO_TOKEN
from .jaas import JAAS
from .properties import MAX_BYTES, Entry, Properties, read_limited
from .tls import TLS_KEYS, tls_context

TIMEOUT_SECONDS = 10
RETRY_SECONDS = 1
"""How long a token that is due for renewal is used after the endpoint has failed."""
URL = "sasl.oauthbearer.token.endpoint.url"
URL_ENCODE = "sasl.oauthbearer.header.urlencode"
CREDENTIALS = {
    "clientId": "sasl.oauthbearer.client.credentials.client.id",
    "clientSecret": "sasl.oauthbearer.client.credentials.client.secret",
    "scope": "sasl.oauthbearer.scope",
}
"""Options of the login module, and the properties that override them."""

OAUTH_KEYS = {URL, URL_ENCODE, *CREDENTIALS.values()}


class TokenProvider(AbstractTokenProvider):  # type: ignore[misc]
    """Fetches a token and renews it shortly before it expires. While that fails, it is used until it does."""

    def __init__(self, properties: Properties, login: dict[str, str]) -> None:
        super().__init__()
        self._url = properties.get(URL)
        if not re.fullmatch(r"(?i:https?)://[^\s/@]+(/\S*)?|file:/.+", self._url):
            raise properties.error(URL, "expected an https, http or file URL" if self._url else "missing")
        self._extensions = {
            name.removeprefix("extension_"): value for name, value in login.items() if name.startswith("extension_")
        }
        for name, value in self._extensions.items():
            if name == "auth" or not re.fullmatch(r"[A-Za-z]+=[ -~\t\r\n]+", f"{name}={value}"):
                raise properties.error(JAAS, "an extension has a name or value that RFC 7628 does not allow")
        # As in Java, the token endpoint's TLS settings are options of the login module.
        tls = {key: Entry(value, properties.entries[JAAS].line) for key, value in login.items() if key[:4] == "ssl."}
        if tls.keys() - TLS_KEYS:
            raise properties.error(JAAS, "unknown ssl option")
        self._context = tls_context(Properties(tls))
        self._request = None if self._url.startswith("file:") else _token_request(properties, login)
        self._token, self._renew_at, self._expires_at = "", 0.0, 0.0

    def extensions(self) -> dict[str, str]:
        """Returns the SASL extensions, such as Confluent Cloud's `logicalCluster`."""
        return self._extensions

    def token(self) -> str:
        """Returns a valid token."""
        try:
            if self._request is None:
                return read_limited(Path(url2pathname(self._url.removeprefix("file:")))).decode().strip()
            if (now := time.monotonic()) >= self._renew_at:
                with urlopen(self._request, timeout=TIMEOUT_SECONDS, context=self._context) as response:
                    grant = json.loads(response.read(MAX_BYTES))
                token, lifetime = str(grant["access_token"]), float(grant.get("expires_in") or 60)
                self._token, self._renew_at, self._expires_at = token, now + 0.8 * lifetime, now + lifetime
            return self._token
        except (OSError, HTTPException, ValueError, KeyError, TypeError) as error:
            if (now := time.monotonic()) < self._expires_at:
                self._renew_at = min(now + RETRY_SECONDS, self._expires_at)
                return self._token
            reason = error.reason if isinstance(error, URLError) else getattr(error, "strerror", None)
            raise SaslAuthenticationFailedError(f"{NO_TOKEN}: {reason or 'no valid response'}") from None


def _token_request(properties: Properties, login: dict[str, str]) -> Request:
    values = {option: properties.get(key) or login.get(option, "").strip() for option, key in CREDENTIALS.items()}
    scope = values.pop("scope")
    for option, value in values.items():
        if not value:
            raise properties.error(CREDENTIALS[option], f"missing, and {JAAS} has no {option}")
    is_encoded = properties.choice(URL_ENCODE, ("true", "false"), "false") == "true"
    basic = ":".join(quote_plus(value) if is_encoded else value for value in values.values())
    form = {"grant_type": "client_credentials"} | ({"scope": scope} if scope else {})
    try:
        request = Request(properties.get(URL), urlencode(form).encode(), {"Accept": "application/json"})
    except ValueError:
        raise properties.error(URL, "expected a valid URL") from None
    request.add_unredirected_header("Authorization", f"Basic {b64encode(basic.encode()).decode()}")
    return request
