"""Follows docs/connect.md, on a sandbox that also has an authorizer and a listener with TLS and SCRAM."""

import json
import re
import shutil

import guide
import pytest
import sandbox
from cluster import RACKS, ROOT, SETTINGS, Cluster, until
from confluent_kafka.admin import AclBinding, AdminClient
from guide import Step
from production.certificates import PASSWORD, write_stores
from servers import free_port

from podstripe.cli.io.settings import SETTINGS as SETTING_NAMES

pytestmark = pytest.mark.slow
PAGE = "docs/connect.md"
SECURE = "localhost:9093"
# The first two rows of the page's table.
READER = [
    ("BROKER", "kafka-cluster", "DESCRIBE"),
    ("BROKER", "kafka-cluster", "DESCRIBE_CONFIGS"),
    ("TOPIC", "*", "DESCRIBE"),
    ("TOPIC", "*", "DESCRIBE_CONFIGS"),
    ("GROUP", "*", "DESCRIBE"),
    ("TOPIC", "__podstripe_rule", "READ"),
]


def block(language):
    (text,) = re.findall(rf"^```{language}\n(.*?)^```$", (ROOT / PAGE).read_text(encoding="utf-8"), re.M | re.S)
    return text


@pytest.fixture
def address(tmp_path, monkeypatch):
    """Adds the secured listener to the sandbox, and returns its address. The other listeners are not restricted."""
    write_stores(tmp_path / "tls")
    ports, listeners = {broker: free_port() for broker in RACKS}, Cluster.listeners
    monkeypatch.setattr(
        Cluster, "listeners", lambda self, id, port: f"{listeners(self, id, port)},SECURE://127.0.0.1:{ports[id]}"
    )
    login = "org.apache.kafka.common.security.scram.ScramLoginModule required;"
    secured = {
        "listener.security.protocol.map": SETTINGS["listener.security.protocol.map"] + ",SECURE:SASL_SSL",
        "listener.name.secure.scram-sha-512.sasl.jaas.config": login,
        "sasl.enabled.mechanisms": "SCRAM-SHA-512",
        "ssl.keystore.location": str(tmp_path / "tls/broker.p12"),
        "ssl.keystore.password": PASSWORD,
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:ANONYMOUS",
    }
    monkeypatch.setattr(sandbox, "STOCK_KAFKA", sandbox.STOCK_KAFKA | secured)
    return f"127.0.0.1:{ports[1]}"


def create_the_user(box):
    credential = "--entity-type users --entity-name podstripe --add-config 'SCRAM-SHA-512=[password=change-me]'"
    box.cluster.run(f"kafka-configs.sh --bootstrap-server $KAFKA --alter {credential}")
    admin = AdminClient({"bootstrap.servers": box.cluster.bootstrap})
    acls = [AclBinding(kind, name, "LITERAL", "User:podstripe", "*", may, "ALLOW") for kind, name, may in READER]
    for created in admin.create_acls(acls).values():
        created.result(60)
    listing = "kafka-configs.sh --bootstrap-server $KAFKA --describe --entity-type users"
    until("the user exists", lambda: "podstripe" in box.cluster.run(listing))


def sees_everything(_, printed):
    assert "every partition is online" in printed
    assert not re.search("NOT_READ|PARTIAL_VIEW|RULE_UNKNOWN", printed)


def names_are_redacted(box, _):
    original, shared = ((box.work / name).read_text() for name in ("cluster.json", "shared.json"))
    assert all(name in original and name not in shared for name in ("orders", "billing", str(box.cluster.home)))
    assert "__consumer_offsets" in shared and "127.0.0.1" not in original


def the_settings_apply(box, printed):
    for key in re.findall(r"^\S+", block("toml"), re.M):
        assert re.search(rf"--{key} .* podstripe\.toml", printed), key
    (table,) = re.findall(r"^\| Keys \|.*\n(?:\|.*\n)+", (ROOT / PAGE).read_text(encoding="utf-8"), re.M)
    keys = set(re.findall(r"`([a-z-]+)`", table)) - {"true", "false"}
    assert keys == set(SETTING_NAMES)
    snapshot = json.loads(box.cluster.run("podstripe snapshot", folder=box.work))
    assert len(snapshot["brokers"]) == len(RACKS) and snapshot["groups"] and not snapshot.get("unknown")


def test_the_guide(tmp_path, address):
    def save_the_properties(box):
        create_the_user(box)
        shutil.copy(tmp_path / "tls/ca.pem", box.work)
        (box.work / "client.properties").write_text(block("properties"))

    def save_the_settings(box):
        (box.work / "podstripe.toml").write_text(block("toml").replace(SECURE, address))

    steps = {
        "audit --bootstrap-server localhost:9092": Step(after=sees_everything),
        SECURE: Step(before=save_the_properties, changes={SECURE: address}, after=sees_everything),
        "-o cluster.json": Step(after=sees_everything),
        "--redact": Step(after=names_are_redacted),
        "podstripe config": Step(
            before=save_the_settings,
            changes={"podstripe config": "unset PODSTRIPE_BOOTSTRAP_SERVER\npodstripe config"},
            after=the_settings_apply,
        ),
    }
    guide.follow(PAGE, tmp_path, steps)
