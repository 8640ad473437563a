"""`--command-config` fails closed and prints no secret. tests/live/production connects to real brokers."""

import io
import json
import os
import ssl
import sys
from types import SimpleNamespace

import pytest
from kafka.net.sasl import get_sasl_mechanism

from podstripe.cli.errors import CommandError
from podstripe.cli.io.client_config import client_config
from podstripe.kafka._connection import oauth

PROTOCOL = "security.protocol"
HOST_CHECK = "ssl.endpoint.identification.algorithm"
SASL = f"{PROTOCOL}=SASL_SSL\nsasl.mechanism="
JAAS = "\nsasl.jaas.config="
PLAIN = f"{SASL}PLAIN{JAAS}a.PlainLoginModule required username='alice' "
TLS = f"{PROTOCOL}=SSL\n"
PROVIDER = "config.providers=p\nconfig.providers.p.class=org.apache.kafka.common.config.provider."


@pytest.fixture
def options(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(os, "environ", {"AWS_EC2_METADATA_DISABLED": "true"})

    def read(text, encoding="latin-1"):
        (tmp_path / "client.properties").write_text(text, encoding)
        return client_config(tmp_path / "client.properties")

    return read


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (f"{PROTOCOL}=ssl", {"security_protocol": "SSL", "ssl_check_hostname": True}),
        (f"{PROTOCOL} : SSL \t", {"security_protocol": "SSL"}),
        (f"{TLS}{HOST_CHECK}=HTTPS ", {"ssl_check_hostname": True}),
        (f"{TLS}{HOST_CHECK}=", {"ssl_check_hostname": False}),
        ("# für\nrequest.timeout.ms=5000 \nclient.id=a\\\n  \\u0042", {"request_timeout_ms": 5000, "client_id": "aB"}),
        (PLAIN + r'password="a;\\"b";', {"sasl_plain_username": "alice", "sasl_plain_password": 'a;"b'}),
    ],
)
def test_values_are_read_as_java_reads_them(options, text, expected):
    assert options(text).items() >= expected.items()


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_byte_order_mark_does_not_hide_the_protocol(options, encoding):
    assert options(TLS, encoding)["security_protocol"] == "SSL"


@pytest.mark.parametrize(
    ("text", "message"),
    [
        *((f"{PROTOCOL}={value}", f"line 1: {PROTOCOL}: expected") for value in ("TLS", "", '"SSL"')),
        *((f"{HOST_CHECK}={value}", f"{HOST_CHECK}: expected") for value in ("true", "https # on")),
        *((f"{key}=SSL", f"did you mean {PROTOCOL}?") for key in ("securty.protocol", "SECURITY_PROTOCOL")),
        (f"client.id=a\\\n{TLS}", "line 1: a trailing backslash"),
        (f"sasl.jaas.config=a.B required password=hunter2;\\\n{TLS}", "line 1: a trailing backslash"),
        (f"{TLS}ssl.ca.location=ca.pem", "line 2: ssl.ca.location: unknown"),
        (f"{TLS}ssl.cipher.suites=TLS_AES_256_GCM_SHA384", "ssl.cipher.suites: expected"),
        (f"{TLS}ssl.enabled.protocols=TLSv1.1", "ssl.enabled.protocols: expected"),
        (f"{TLS}ssl.engine.factory.class=a.B", "ssl.engine.factory.class: expected"),
        (f"{TLS}ssl.truststore.location=nothing.pem", "cannot read nothing.pem: No such file"),
        (f"{TLS}ssl.truststore.location=ca.pem\\\nhunter2", "line 2: ssl.truststore.location: cannot read the file"),
        (f"{TLS}ssl.truststore.type=PEM\nssl.truststore.certificates=hunter2", "has no certificate"),
        (f"{TLS}ssl.keystore.location=client.properties", "cannot open the PKCS12 store"),
        ("request.timeout.ms=5\\\nhunter2", "line 1: request.timeout.ms: expected milliseconds"),
        (r"ssl.key.password=\uhunter2", "line 1: malformed"),
        (f"{SASL}PLAIN", "sasl.jaas.config: expected a login module with a username"),
        (f"{SASL}PLAIN\\\nhunter2", "line 2: sasl.mechanism: expected"),
        (f"{PLAIN}password=\n'hunter2';", "line 3: sasl.jaas.config: expected a login module"),
        (f"{PLAIN}password='hunter2' tokenauth=true;", "delegation tokens"),
        (f"{SASL}PLAIN{JAAS}a.Krb5LoginModule required;", "expected PlainLoginModule"),
        (f"{SASL}OAUTHBEARER", "sasl.oauthbearer.token.endpoint.url: missing"),
        (f"{SASL}OAUTHBEARER\nsasl.login.callback.handler.class=a.B", "cannot run this Java class"),
        (f"{SASL}AWS_MSK_IAM{JAAS}a.IAMLoginModule required awsRoleArn='a';", "awsRoleArn"),
        (PROVIDER + "EnvVarConfigProvider\n" + HOST_CHECK + "=${p:UNSET}", "no such variable"),
    ],
)
def test_an_error_names_the_cause_and_no_secret(options, text, message):
    with pytest.raises(CommandError) as caught:
        options(text)
    assert message in str(caught.value) and "hunter2" not in str(caught.value)


def test_other_keys_are_ignored_with_one_note(options, capsys):
    options(f"{TLS}acks=all\nssl.key.password=\nhunter2\nproducer.ssl.key.password=hunter2\nsasl.mechanism=PLAIN")
    (note,) = capsys.readouterr().err.splitlines()
    assert note.endswith(
        f"acks, line 4, line 5 (not used by this client); sasl.mechanism (not used with {PROTOCOL}=SSL)"
    )


def test_tls_versions_are_restricted(options):
    assert options(f"{TLS}ssl.enabled.protocols=TLSv1.3")["ssl_context"].minimum_version == ssl.TLSVersion.TLSv1_3


def test_a_directory_provider_reads_only_allowed_paths(options, tmp_path):
    (tmp_path / "password").write_text("hunter2")
    text = PROVIDER + "DirectoryConfigProvider\n" + PLAIN + "password='${p:.:password}';"
    assert options(text)["sasl_plain_password"] == "hunter2"
    with pytest.raises(CommandError, match="does not allow it"):
        options(f"{text}\nconfig.providers.p.param.allowed.paths={tmp_path / 'other'}")


def first_message(options):
    return get_sasl_mechanism(options["sasl_mechanism"])(host="localhost", **options).auth_bytes()


def test_oauth_extensions_are_sent(options, tmp_path):
    (tmp_path / "token").write_text("abc\n")
    login = f"{JAAS}a.OAuthBearerLoginModule required extension_logicalCluster='lkc-0';"
    found = options(f"{SASL}OAUTHBEARER{login}\nsasl.oauthbearer.token.endpoint.url={(tmp_path / 'token').as_uri()}")
    assert first_message(found) == b"n,,\x01auth=Bearer abc\x01logicalCluster=lkc-0\x01\x01"


def test_a_token_is_used_until_it_expires_while_its_endpoint_is_down(options, monkeypatch):
    login = f"{JAAS}a.OAuthBearerLoginModule required clientId='id' clientSecret='dummy';"
    found = options(f"{SASL}OAUTHBEARER{login}\nsasl.oauthbearer.token.endpoint.url=http://127.0.0.1/token")
    state = SimpleNamespace(now=0, token=None)

    def fetch(*_, **__):
        if state.token is None:
            raise ConnectionRefusedError(111, "Connection refused")
        return io.BytesIO(json.dumps({"access_token": state.token, "expires_in": 100}).encode())

    def token_at(now, offered):
        state.now, state.token = now, offered
        return found["sasl_oauth_token_provider"].token()

    monkeypatch.setattr(oauth, "urlopen", fetch)
    monkeypatch.setattr(oauth, "time", SimpleNamespace(monotonic=lambda: state.now))
    timeline = [(0, "a"), (79, "b"), (81, None), (90, "b"), (189, None)]
    assert [token_at(*moment) for moment in timeline] == ["a", "a", "a", "b", "b"]
    with pytest.raises(Exception, match=r"no token from .*: Connection refused"):
        token_at(190, None)


def test_msk_iam_signs_with_the_named_profile(options, tmp_path):
    (tmp_path / "aws").write_text("[profile ops]\nregion=eu-west-1\naws_access_key_id=OPS\naws_secret_access_key=dummy")
    os.environ.update(
        AWS_CONFIG_FILE="aws",
        AWS_SHARED_CREDENTIALS_FILE="none",
        AWS_ACCESS_KEY_ID="OTHER",
        AWS_SECRET_ACCESS_KEY="dummy",
    )
    found = options(f"{SASL}AWS_MSK_IAM{JAAS}a.IAMLoginModule required awsProfileName='ops';")
    key, _, region, *_ = json.loads(first_message(found))["x-amz-credential"].split("/")
    assert (key, region) == ("OPS", "eu-west-1")


def test_kerberos_uses_the_keytab_and_a_private_cache(options, monkeypatch):
    text = f"{SASL}GSSAPI{JAAS}a.Krb5LoginModule required useKeyTab=true keyTab='/k.keytab' serviceName=events;"
    monkeypatch.setitem(sys.modules, "gssapi", None)
    with pytest.raises(CommandError, match="pip install gssapi"):
        options(text)
    monkeypatch.setitem(sys.modules, "gssapi", SimpleNamespace())
    assert options(text)["sasl_kerberos_service_name"] == "events"
    assert (os.environ["KRB5_CLIENT_KTNAME"], os.environ["KRB5CCNAME"]) == ("/k.keytab", "MEMORY:podstripe")
