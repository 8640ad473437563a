"""The commands on secured clusters of each release."""

import json
import signal
import socket
import subprocess
import sys
import time
from base64 import urlsafe_b64encode
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread

import pytest
from builds import QUICK
from cluster import until
from confluent_kafka.admin import AclBinding, AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource, NewPartitions
from node_clients import CURRENT, KAFKAJS, NOT_IN_KAFKAJS, in_node, missing, unknown
from release import NEWEST, PODS, RACKS, SECURITY, TOPICS, VOTERS

from podstripe import load
from podstripe.kafka import read

RULE = ("--pods", "pods.json", "--canary-name", "canary", "--canary-interval", 2)
TRUST = "ssl.truststore.type=PEM\nssl.truststore.location=tls/ca.pem\n"
TLS = "security.protocol=SSL\n" + TRUST
SAMPLES = Path(__file__).parents[2] / "client-properties"


def login(user, mechanism="PLAIN"):
    module = "plain.Plain" if mechanism == "PLAIN" else "scram.Scram"
    jaas = f"{SECURITY}.{module}LoginModule required username='{user}' password='dummy';"
    return f"security.protocol=SASL_SSL\n{TRUST}sasl.mechanism={mechanism}\nsasl.jaas.config={jaas}\n"


@pytest.fixture
def newest(kafka):
    if kafka.version != NEWEST:
        pytest.skip("reading client settings does not depend on the release")
    return kafka


def result(kafka, command, *options, status=0, user="admin"):
    servers = ",".join(kafka.address("SASL", node) for node in (3, 1, 2))
    properties = login(user, "SCRAM-SHA-512" if user == "admin" else "PLAIN")
    options += () if command == "snapshot" else (*RULE, "--json")
    ended = kafka.run(command, *options, "--timeout", 90, server=servers, properties=properties)
    assert ended.returncode == status, ended.stdout + ended.stderr
    return json.loads(ended.stdout)


def codes(report):
    return {finding["code"] for finding in report["findings"]}


def after(planned):
    rows = {(name, id): row for name, rows in TOPICS.items() for id, row in enumerate(rows)}
    return rows | {(row["topic"], row["partition"]): row["replicas"] for row in planned["plan"]["partitions"]}


def test_a_snapshot_has_the_version_quorum_disks_and_throttles(kafka):
    rate = ConfigEntry("leader.replication.throttled.rate", "5000000", incremental_operation=AlterConfigOpType.SET)
    (changed,) = kafka.admin.incremental_alter_configs(
        [ConfigResource("broker", "2", incremental_configs=[rate])]
    ).values()
    changed.result(30)

    def rates():
        return {row["broker"]: row["leaderRate"] for row in result(kafka, "snapshot")["throttles"]}

    until("the throttle is in effect", lambda: rates() != dict.fromkeys(RACKS), 20)
    assert rates() == dict.fromkeys(RACKS) | {2: "5000000"}
    snapshot = result(kafka, "snapshot")
    assert snapshot["kafkaVersion"] == kafka.version[:3]
    assert {broker["id"]: broker["rack"] for broker in snapshot["brokers"] if not broker["fenced"]} == RACKS
    assert snapshot["quorum"]["voters"] == (list(VOTERS) if kafka.is_kraft else [])
    disks = [
        disk["broker"] for disk in snapshot.get("disks", ()) if 0 < int(disk["usableBytes"]) < int(disk["totalBytes"])
    ]
    assert disks == (list(RACKS) if kafka.version > "3.3" else [])
    assert [row["what"] for row in snapshot["unknown"]] == ([] if kafka.version > "4" else ["fencedBrokers"])


def test_the_commands_on_a_healthy_cluster(kafka):
    assert "CANARY_OUTSIDE_POD" in codes(result(kafka, "audit", status=1))
    for (_, id), replicas in after(result(kafka, "isolate")).items():
        assert set(replicas) <= set(PODS["canary" if id % 2 else "stable"])
    assert not any(3 in replicas for replicas in after(result(kafka, "drain", "--broker-list", 3)).values())
    order = result(kafka, "rollout", user="reader", status=1)
    assert codes(order) == {"ISOLATION_BROKEN"}
    assert sorted(broker for step in order["steps"] for broker in step["brokers"]) == list(RACKS)
    assert (order["steps"][0]["pod"], order["notChecked"]) == ("canary", [])


def without_free_space(value):
    """Returns a result without what other processes change between two reads."""
    if isinstance(value, dict):
        changing = ("usableBytes", "percentBefore", "percentPeak", "percentAfter", "diskPercent")
        changing += ("fullestDisk", "overview")
        return {key: without_free_space(it) for key, it in value.items() if not key.startswith(changing)}
    return list(map(without_free_space, value)) if isinstance(value, list) else value


def test_every_command_that_only_reads_agrees_with_a_snapshot(kafka):
    server, rule = kafka.address("PLAIN"), " ".join(map(str, RULE))
    (kafka.home / "whole.json").write_text(kafka.run("snapshot", server=server).stdout)
    (kafka.home / "move.json").write_text('{"partitions": [{"topic": "orders", "partition": 1, "replicas": [4, 3]}]}')
    (kafka.home / "members.json").write_text('[{"id": "a", "topics": ["orders"]}]')
    new = "--topic new --partitions 4 --replication-factor 2 --seed 1"
    ruled = ["audit", "preflight", "rollout", "recommend", "blast-radius --pod canary", "isolate", "fix", "rebalance"]
    ruled += [
        "balance-leaders",
        "drain --broker-list 5",
        "fill --broker-list 5",
        "change-replication-factor --replication-factor 1 --allow-fewer-replicas",
    ]
    limited = f"place {new} --max-disk-percent 100"
    has_capacities = kafka.version > "3.3"
    if not has_capacities:
        ended = kafka.run(*limited.split(), server=server)
        assert ended.returncode == 2 and "no disk capacity is known" in ended.stderr
    ruled += [limited if has_capacities else f"place {new}", f"explain {new}", "generate --seed 1"]
    ruled += ["validate move.json", "impact move.json", "batches move.json"]
    others = [
        "show",
        "diff whole.json move.json",
        "strays",
        "topic-hash",
        "elect",
        "rollback move.json",
        "assign --members members.json --canary-interval 2",
    ]
    for line in [*(f"{it} {rule}" for it in ruled), *others]:
        live = kafka.run(*line.split(), "--json", server=server)
        command = [sys.executable, "-m", "podstripe", *line.split(), "--json", "--snapshot", "whole.json"]
        saved = subprocess.run(command, cwd=kafka.home, capture_output=True, text=True)
        assert live.returncode == saved.returncode < 2, f"{line}: {live.stderr}{saved.stderr}"
        assert without_free_space(json.loads(live.stdout)) == without_free_space(json.loads(saved.stdout)), line


@pytest.mark.parametrize("user", ["narrow", "denied"])
def test_a_partial_view_is_never_fine(kafka, user):
    assert "PARTIAL_VIEW" in codes(result(kafka, "audit", user=user, status=1))
    order = result(kafka, "rollout", user=user, status=1)
    assert "PARTIAL_VIEW" in codes(order)
    assert {len(step["brokers"]) for step in order["steps"]} == {1}
    # The permission check must not create its topics, although these brokers allow it.
    assert kafka.admin.list_topics(timeout=30).topics.keys() == TOPICS.keys()


def test_measuring_writes_needs_only_describe_and_warns_without_it(kafka):
    def measure(user, period):
        return kafka.run("snapshot", "--measure-writes", period, server=kafka.address("SASL"), properties=login(user))

    rates = {it["topic"]: it["bytesPerSecond"] for it in json.loads(measure("reader", "1s").stdout)["writeRates"]}
    assert rates == {name: [0] * len(rows) for name, rows in TOPICS.items()}
    denied = measure("narrow", "1h")
    assert (
        "warning: cannot measure all writes" in denied.stderr and "Describe permission on the cluster" in denied.stderr
    )
    assert "writeRates" not in json.loads(denied.stdout)


def test_confluent_kafka_detects_a_partial_view(kafka):
    settings = {"bootstrap.servers": kafka.address("SASL"), "ssl.ca.location": str(kafka.home / "tls/ca.pem")}
    settings |= {"security.protocol": "SASL_SSL", "sasl.mechanism": "PLAIN", "sasl.password": "dummy"}
    users = ("admin", "reader", "narrow")
    assert ["hiddenTopics" in read(AdminClient(settings | {"sasl.username": user})) for user in users] == [
        False,
        False,
        True,
    ]
    assert kafka.admin.list_topics(timeout=30).topics.keys() == TOPICS.keys()


def test_tls_and_mutual_tls(kafka):
    identity = "ssl.keystore.location=tls/two-passwords.jks\nssl.keystore.password=dummypass\nssl.key.password=dummykey"
    for listener, properties in {"TLS": TLS, "MUTUAL": TLS + identity}.items():
        ended = kafka.run("snapshot", server=kafka.address(listener), properties=properties)
        assert "payments" in ended.stdout, ended.stderr


class Tokens(BaseHTTPRequestHandler):
    """Issues unsigned tokens, which the brokers' default validator accepts."""

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        parts = [{"alg": "none"}, {"sub": "admin", "exp": int(time.time()) + 600}]
        token = "".join(urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=") + "." for part in parts)
        self.send_response(200 if self.headers["Authorization"] == "Basic YTpkdW1teQ==" else 401)
        self.end_headers()
        self.wfile.write(json.dumps({"access_token": token}).encode())


def test_existing_client_properties_connect(newest):
    def inline(name):
        return (newest.home / "tls" / name).read_text().strip().replace("\n", " \\\n  ")

    (newest.home / "tls/secrets.txt").write_text("password=dummy\n")
    files = [(path.parent.name.upper(), path.read_text("latin-1")) for path in sorted(SAMPLES.glob("*/*.properties"))]
    assert len(files) == 18
    pem = TLS + "ssl.keystore.type=PEM\n"
    files += [
        ("TLS", f"security.protocol=SSL\nssl.truststore.type=PEM\nssl.truststore.certificates={inline('ca.pem')}"),
        ("TLS", "security.protocol=SSL\nssl.truststore.location=tls/ca.p12\nssl.truststore.password=dummypass"),
        ("TLS", "security.protocol=SSL\nssl.truststore.location=tls/ca.jks"),
        ("TLS", TLS + "ssl.cipher.suites=TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"),
        ("MUTUAL", pem + "ssl.keystore.location=tls/admin-encrypted.pem\nssl.key.password=dummypass"),
        (
            "MUTUAL",
            pem + f"ssl.keystore.key={inline('admin.key')}\nssl.keystore.certificate.chain={inline('admin.pem')}",
        ),
        ("SASL", login("admin", "SCRAM-SHA-256")),
    ]
    with HTTPServer(("127.0.0.1", 0), Tokens) as tokens:
        Thread(target=tokens.serve_forever, daemon=True).start()
        for listener, properties in files:
            properties = properties.replace(":27190/", f":{tokens.server_port}/")
            ended = newest.run("snapshot", server=newest.address(listener), properties=properties)
            assert "payments" in ended.stdout, properties + ended.stderr
        tokens.shutdown()


def test_failures_name_their_cause(newest):
    plain, tls, mutual, sasl = map(newest.address, ("PLAIN", "TLS", "MUTUAL", "SASL"))
    store = TLS + "ssl.keystore.location=tls/two-passwords.jks\nssl.keystore.password="
    for server, properties, cause in [
        (sasl, login("admin", "SCRAM-SHA-512").replace("dummy", "dummy2"), "authentication failed"),
        (sasl, login("stranger"), "authentication failed"),
        (sasl, login("nobody"), "not authorized to describe any topic"),
        (sasl, TLS, "security.protocol"),
        (tls, login("admin"), "does not use SASL"),
        (tls, TLS.replace("ca.pem", "stranger.pem"), "certificate is not trusted"),
        (
            tls.replace("127.0.0.1", "localhost"),
            TLS + "ssl.endpoint.identification.algorithm=https ",
            "Hostname mismatch",
        ),
        (tls, "", "security.protocol"),
        (plain, TLS.replace("=SSL", "=ssl "), "security.protocol"),
        (mutual, TLS, "client certificate"),
        (mutual, store + "dummy2", "cannot open the JKS store"),
        (mutual, store + "dummypass", "ssl.key.password"),
    ]:
        ended = newest.run("audit", server=server, properties=properties)
        assert (ended.returncode, ended.stderr.count("\n")) == (2, 1), ended.stderr
        assert cause in ended.stderr


def test_a_user_without_permissions_gets_no_empty_snapshot(kafka):
    ended = kafka.run("snapshot", server=kafka.address("SASL"), properties=login("nobody"))
    assert (ended.returncode, ended.stdout) == (2, "") and "Describe permission" in ended.stderr


@pytest.mark.slow
def test_a_silent_first_address_does_not_use_up_the_timeout(newest):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        ended = newest.run(
            "snapshot", server=f"127.0.0.1:{silent.getsockname()[1]},{newest.address('TLS')}", properties=TLS
        )
    assert "payments" in ended.stdout, ended.stderr


def test_the_probe_works_over_tls_with_scram_and_names_a_missing_permission(kafka):
    def run(*arguments, user="admin"):
        properties = login(user, "SCRAM-SHA-512" if user == "admin" else "PLAIN")
        ended = kafka.run(*arguments, *RULE, server=kafka.address("SASL"), properties=properties)
        return ended.returncode, ended.stdout + ended.stderr

    status, printed = run("probe", "--duration", 0, *QUICK.split())
    assert (status, printed.splitlines()[-1]) == (0, "good: brokers 3, 4, 5 passed the probe")
    until("the topic is deleted", lambda: kafka.admin.list_topics(timeout=30).topics.keys() == TOPICS.keys())
    missing = "the probe's user needs Write on topic __podstripe_probe"
    deploy = ("deploy", "--exec", "true {broker}", "--dry-run", "--allow-uncontained")
    status, printed = run(*deploy, user="reader")
    assert status == 1 and f"cannot probe, so a build that fails clients could pass: {missing}" in printed
    assert "LEASE_UNAVAILABLE: pass --allow-uncoordinated" in printed
    assert run(*deploy, "--no-probe", "--allow-uncoordinated", user="reader")[0] == 0
    (kafka.home / "application.properties").write_text(login("admin", "SCRAM-SHA-256"))
    status, printed = run("probe", "--probe-command-config", "application.properties", user="reader")
    assert status == 2 and "this user needs Create on topic __podstripe_probe" in printed


def check_node_as_restricted_users(kafka):
    """Neither user may read the published rule."""
    new = {"topics": [{"name": "orders-2", "partitions": 2, "replicationFactor": 2}]}
    placement = result(kafka, "place", "--topic", "orders-2", "--partitions", 2, "--replication-factor", 2)
    unshown = set() if kafka.is_kraft else {"kafkaVersion"}
    for user in ("reader", "narrow"):
        expected = result(kafka, "snapshot", user=user)
        for client in (CURRENT, KAFKAJS):
            who = {"ca": str(kafka.home / "tls/ca.pem"), "user": user}
            calls = ["read"], ["place", new], ["create", {"placement": placement}]
            found, placed, refused = in_node(client, kafka.address("SASL"), *calls, login=who, consumer=True)
            lacks = missing(found, expected)
            assert "problem" in found["settings"]["published"] and unknown(found) >= unknown(expected)
            assert lacks <= (NOT_IN_KAFKAJS | {"rack"} if client == KAFKAJS else unshown)
            assert placed["thrown"]["code"] == refused["thrown"]["code"] == "RULE_UNKNOWN"


def test_a_rule_is_published_and_kept_over_tls_with_scram(kafka):
    def run(*arguments, user="admin", status=0):
        properties = login(user, "SCRAM-SHA-512" if user == "admin" else "PLAIN")
        ended = kafka.run(*arguments, server=kafka.address("SASL"), properties=properties)
        assert ended.returncode == status, ended.stdout + ended.stderr
        return " ".join((ended.stdout + ended.stderr).split())

    def topics():
        return kafka.admin.list_topics(timeout=30).topics

    (kafka.home / "published.json").write_text(json.dumps(PODS))
    publish = ("publish", "--pods", "published.json", "--canary-name", "canary", "--canary-interval", 2, "--yes")
    place = ("place", "--topic", "new", "--partitions", 2, "--replication-factor", 2, "--save", "new.json")
    assert "permission denied" in run(*publish, user="reader", status=2)
    assert "__podstripe_rule" not in topics()
    try:
        assert "done: publish" in run(*publish)
        assert '"canary-interval": "2"' in run("config", "--json")
        run(*place)
        first, second = (row["replicas"] for row in json.loads((kafka.home / "new.json").read_text())["partitions"])
        assert set(first) <= set(PODS["stable"]) and set(second) <= set(PODS["canary"])
        assert "done: created topic new" in run("apply", "new.json", "--yes")
        for user in ("reader", "narrow"):
            assert "the cluster's rule is unknown" in run(*place, user=user, status=2)
        check_node_as_restricted_users(kafka)
        acl = AclBinding("TOPIC", "__podstripe_rule", "LITERAL", "User:reader", "*", "READ", "ALLOW")
        kafka.complete("create_acls", [acl])
        as_reader = {"server": kafka.address("SASL"), "properties": login("reader", "PLAIN")}
        other = ("place", "--topic", "other", "--partitions", 2, "--replication-factor", 2)
        until("the ACL is in effect", lambda: kafka.run(*other, **as_reader).returncode == 0)
    finally:
        kafka.complete("delete_topics", [name for name in ("__podstripe_rule", "new") if name in topics()])
        until("the topics are deleted", lambda: not topics().keys() & {"__podstripe_rule", "new"})


def test_the_commands_right_after_a_broker_is_killed(kafka):
    """Runs after the tests above, because the broker stays down."""
    kafka.processes[3].kill()
    kafka.processes[3].wait()
    assert [broker["id"] for broker in result(kafka, "snapshot")["brokers"] if broker["fenced"]] == [3]
    audit = result(kafka, "audit", status=1)
    assert [cause["brokers"] for cause in audit["causes"] if cause["code"] == "BROKER_FENCED"] == [[3]]
    assert "RACKS_NARROW" not in codes(audit)
    assert sorted(after(result(kafka, "isolate", "--fail-on", "never"))["orders", 2]) == PODS["stable"]
    assert not any(3 in replicas for replicas in after(result(kafka, "drain", "--broker-list", 3)).values())
    order = result(kafka, "rollout", status=1)
    assert order["down"] == [3]
    assert [step["brokers"] for step in order["steps"]] == ([[5]] if kafka.is_kraft else [[5], [1]])
    assert ("QUORUM_AT_RISK" in codes(order)) == kafka.is_kraft


def test_growth_onto_a_stopped_broker_is_rejected_where_kafka_rejects_it(kafka):
    """Runs after the test above, which stops broker 3."""
    count, replicas = len(TOPICS["orders"]), [1, 3, 2][: len(TOPICS["orders"][0])]
    row = {"topic": "orders", "partition": count, "replicas": replicas, "from": []}
    plan = json.dumps({"version": 1, "podstripePlan": 1, "partitions": [row]})
    findings = load(result(kafka, "snapshot")).validate(plan).findings
    is_rejected = "CREATION_REJECTED" in [finding.code for finding in findings]
    # KRaft names a random broker as the controller, and an older client may still wait for the stopped one.
    kafka.connect()
    (answer,) = kafka.admin.create_partitions([NewPartitions("orders", count + 1, [replicas])]).values()
    assert (is_rejected, answer.exception(60) is not None) == (not kafka.is_kraft, not kafka.is_kraft)


@pytest.mark.slow
def test_a_frozen_broker_does_not_block_the_read(newest):
    newest.processes[5].send_signal(signal.SIGSTOP)
    ended = newest.run(
        "snapshot", "--timeout", 90, server=newest.address("TLS"), properties=TLS + "request.timeout.ms=4000"
    )
    assert json.loads(ended.stdout)["brokers"][4]["fenced"]
