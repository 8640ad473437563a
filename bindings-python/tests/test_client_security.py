"""No spelling of a security setting selects a weaker connection."""

import pytest

from podstripe.cli.client_config import client_config
from podstripe.cli.ending import CommandError

PROTOCOL = "security.protocol"
HOST_CHECK = "ssl.endpoint.identification.algorithm"


def options(folder, name, value):
    path = folder / "client.properties"
    path.write_text(f"{name}={value}\n")
    return client_config(path)


@pytest.mark.parametrize(
    ("name", "value", "expected"),
    [
        (PROTOCOL, "ssl", {"security_protocol": "SSL"}),
        (PROTOCOL, "SSL ", {"security_protocol": "SSL"}),
        (PROTOCOL, "sasl_ssl\t", {"security_protocol": "SASL_SSL"}),
        (HOST_CHECK, "HTTPS ", {"ssl_check_hostname": True}),
        (HOST_CHECK, "", {"ssl_check_hostname": False}),
    ],
)
def test_case_and_blanks_are_ignored(name, value, expected, tmp_path):
    assert options(tmp_path, name, value) == expected


@pytest.mark.parametrize(
    ("name", "value"),
    [(PROTOCOL, "TLS"), (PROTOCOL, ""), (PROTOCOL, '"SSL"'), (HOST_CHECK, "true"), (HOST_CHECK, "https # on")],
)
def test_an_unknown_value_is_rejected(name, value, tmp_path):
    with pytest.raises(CommandError, match=f"{name}: expected"):
        options(tmp_path, name, value)
