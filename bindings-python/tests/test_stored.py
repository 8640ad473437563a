"""Files that earlier releases saved open with the same content."""

import csv
import json
import shutil
import tomllib
import zipfile
from pathlib import Path

import pytest
from test_cli import podstripe

from podstripe import Topic, _native, apply_step, deploy_step, lease_step, load

COMPAT = Path(__file__).parents[2] / "tests/compat"
FOLDERS = sorted(path.parent.name for path in COMPAT.glob("stored-*/cluster.json"))
PLANS = sorted(
    f"{folder}/{path.name}"
    for folder in FOLDERS
    for path in (COMPAT / folder).glob("*.json")
    if "partitions" in json.loads(path.read_bytes())
)


@pytest.fixture(autouse=True)
def among_stored_files(root, tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(root / "tests/compat/stored-900cf7f", tmp_path / "stored"))


@pytest.fixture
def with_snapshot_version_2(root, tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(root / "tests/compat/stored-17026986", tmp_path / "version-2"))


@pytest.fixture
def with_published_rule(root, tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(root / "tests/compat/stored-282523e7", tmp_path / "version-3"))


@pytest.fixture
def with_topics_file(root, tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(root / "tests/compat/stored-14222c16", tmp_path / "topics-file"))


def stored(name):
    return json.loads(Path(name).read_bytes())


def test_the_snapshot_is_read_whole():
    # The fixture is already redacted. Redacting it again parses and rewrites it, where a plain copy would not.
    Path("podstripe.toml").unlink()
    assert json.loads(podstripe("snapshot", "--snapshot", "cluster.json", "--redact").out) == stored("cluster.json")


def settings():
    rows = [line.split() for line in podstripe("config").out.splitlines()[2:]]
    return {option: value for option, value, source in rows if source == "podstripe.toml"}


def test_every_setting_is_read():
    assert settings() == {
        "--pods": "pods.json",
        "--canary-name": "canary",
        "--canary-interval": "2",
        "--min-insync-replicas": "2",
        "--kafka-version": "4.4",
    }


def test_the_plan_is_read_whole_and_satisfies_the_stored_rule():
    rows = json.loads(podstripe("convert", "plan.json", "--to", "reassignment").out)["partitions"]
    assert rows == [row | {"log_dirs": ["any"] * 3} for row in stored("plan.json")["partitions"]]
    audit = json.loads(podstripe("audit", "--snapshot", "cluster.json", "--current", "plan.json", "--json").out)
    assert (audit["isolation"]["partitions"]["part"], audit["isolation"]["violations"]) == (3, 0)


def test_a_fleet_run_resumes_from_the_journal():
    _, saved = stored("fleet.csv.journal")
    ended = podstripe("fleet", "cluster.json", "--intervals", 2, "--pod-sizes", 3, "-o", "fleet.csv")
    assert "1 of them from an earlier run" in ended.out
    (row,) = csv.DictReader(Path("fleet.csv").read_text().splitlines())
    for name, value in saved.items():
        assert row[name].lower() == ("" if value is None else str(value).lower()), name


def test_a_snapshot_of_version_2_is_read_whole(with_snapshot_version_2):
    assert json.loads(load(Path("cluster.json")).to_json()) == stored("cluster.json")


def test_settings_with_an_exemption_are_read(with_snapshot_version_2):
    assert settings() == {
        "--pods": "pods.json",
        "--canary-name": "canary",
        "--canary-interval": "10",
        "--exempt-internal-topics": "true",
    }


def test_a_saved_plan_isolates_its_snapshot_and_the_rollback_does_not(with_snapshot_version_2):
    isolated = load(Path("cluster.json"), Path("podstripe.toml"), Path("pods.json")).after(Path("plan.json"))
    restored = isolated.after(Path("plan.rollback.json"))
    assert [it.audit().isolation.violations for it in (isolated, restored)] == [0, 24]


def test_a_snapshot_of_version_3_and_its_settings_are_read_whole(with_published_rule):
    assert json.loads(load(Path("cluster.json")).to_json()) == stored("cluster.json")
    assert json.loads(podstripe("snapshot", "--snapshot", "cluster.json").out) == stored("cluster.json")
    assert settings()["--cluster-id"] == stored("cluster.json")["clusterId"]


def test_the_records_of_the_rule_topic_give_the_rule_and_a_free_lease(with_published_rule):
    cluster, log = stored("cluster.json"), stored("rule-log.json")
    brokers = [broker | {"pod": None} for broker in cluster["brokers"]]
    read = json.loads(_native.call("snapshot", {"brokers": brokers, "topics": cluster["topics"], "ruleLog": log}))
    assert (read["settings"], read["brokers"]) == (cluster["settings"], cluster["brokers"])
    claims = [json.loads(record.value) for record in lease_step(log, 0, "next").records if record.value]
    assert [(claim["state"], claim["term"]) for claim in claims] == [("claim", log["end"])]


@pytest.mark.parametrize("name", ["plan.json", "creation.json"])
def test_an_applied_plan_is_recognised_as_done(with_published_rule, name):
    step = apply_step(Path("cluster.json"), 0, plan=Path(name), first=True)
    assert (step.status, list(step.actions)) == ("done", [])


def test_a_topics_file_and_the_setting_balance_are_read_whole(with_topics_file):
    assert json.loads(load(Path("cluster.json")).to_json()) == stored("cluster.json")
    assert settings()["--balance"] == "true"
    topic = load(stored("cluster.json")["brokers"]).place(Path("topics.yaml")).topics["prices"]
    assert (topic.partitions, topic.replication_factor, topic.partition_bytes) == (10, 3, 100_000)
    assert topic.configs == stored("creation.json")["topicConfigs"]["prices"]


@pytest.mark.parametrize("name", ["plan.json", "rollback.json"])
def test_the_plans_of_a_calculator_task_are_read_whole(with_topics_file, name):
    def rows(text):
        return [(row["topic"], row["partition"], row["replicas"]) for row in json.loads(text)["partitions"]]

    text = zipfile.Path("calculator-plan.zip", name).read_text()
    assert rows(podstripe("convert", "-", "--to", "reassignment", stdin=text).out) == rows(text) != []


def test_the_files_of_a_drained_cluster_are_read_whole(root, tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(root / "tests/compat/stored-2de1e685", tmp_path / "drained"))
    cluster = load(Path("cluster.json"))
    assert json.loads(cluster.to_json()) == stored("cluster.json")
    assert settings()["--cluster-id"] == stored("cluster.json")["clusterId"]
    for name in ("creation.json", "drain.json"):
        assert json.loads(cluster.save_plan(Path(name))) == stored(name)


@pytest.fixture
def with_marked_brokers(root, tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(root / "tests/compat/stored-c8d77444", tmp_path / "marked"))


@pytest.mark.parametrize("name", ["cluster.json", "marked.json"])
def test_a_snapshot_with_suspect_retiring_or_demoted_brokers_is_read_whole(with_marked_brokers, name):
    assert json.loads(load(Path(name)).to_json()) == stored(name)


def test_the_records_of_a_stored_cluster_keep_its_brokers_out_of_service(with_marked_brokers):
    marked = load(Path("marked.json"))
    placed = marked.place(Topic("new", 12, 3), balance=True, seed=1).topics["new"]
    assert {id for replicas in placed.replicas for id in replicas} == {1, 4, 5, 6}
    assert all(replicas[0] != 1 for replicas in placed.replicas)
    assert [it.brokers for it in load(Path("cluster.json")).audit().findings if it.code == "SUSPECT_BROKER"] == [(4,)]


@pytest.mark.parametrize("folder", FOLDERS)
def test_the_command_reads_each_snapshot_with_its_settings(folder, tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(COMPAT / folder, tmp_path / folder))
    written = tomllib.loads("".join(path.read_text() for path in Path().glob("podstripe.toml")))
    assert settings() == {f"--{name}": json.dumps(value).strip('"') for name, value in written.items()}
    audit = json.loads(podstripe("audit", "--snapshot", "cluster.json", "--json").out)
    assert audit["health"]["partitions"] == sum(len(it["partitions"]) for it in stored("cluster.json")["topics"])


@pytest.mark.parametrize("name", PLANS)
def test_the_command_reads_and_checks_each_plan(name, tmp_path, monkeypatch):
    def rows(plan):
        return sorted((row["topic"], row["partition"], row["replicas"]) for row in plan["partitions"])

    folder, plan = name.split("/")
    monkeypatch.chdir(shutil.copytree(COMPAT / folder, tmp_path / folder))
    # Kafka's format cannot hold the configs of new topics.
    convert = ["convert", plan, "--to", "reassignment", *["--allow-errors"] * ("topicConfigs" in stored(plan))]
    assert rows(json.loads(podstripe(*convert).out)) == rows(stored(plan)) != []
    # Most snapshots were taken after their plans had run, so findings are expected.
    checked = podstripe("validate", plan, "--snapshot", "cluster.json", "--fail-on", "never")
    assert checked.code == 0, checked.err


@pytest.fixture
def with_leader_canary(tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(COMPAT / "stored-f4234c1a", tmp_path / "leader-canary"))


def test_the_snapshot_and_plans_of_version_0_7_are_read_whole(with_leader_canary):
    cluster = load(Path("cluster.json"))
    assert json.loads(cluster.to_json()) == stored("cluster.json")
    for name in ("drain.json", "drain.rollback.json"):
        assert json.loads(cluster.save_plan(Path(name))) == stored(name)


UNCLEAN = "unclean.leader.election.enable"


def deploy(cluster, journal, now, **options):
    return deploy_step(
        json.dumps(cluster), now, "v2", journal=journal, leader_canary=True, inspects_brokers=True, **options
    )


def continuing(name, **options):
    """Returns the first step of a new run with a stored journal, on the cluster as that deployment left it."""
    cluster, journal = stored("cluster.json"), stored(name)
    # A journal has only a digest of its command, so it gets that of this test.
    journal["build"] = json.loads(deploy(cluster, None, 0, first=True, has_probe=True).journal)["build"]
    return deploy(cluster, json.dumps(journal), journal["since"] + 600, first=True, has_probe=True, **options)


def test_a_held_leader_canary_resumes_once_its_change_is_accepted(with_leader_canary):
    name = "deploy-leader-canary-held.journal"
    held, accepted = continuing(name), continuing(name, accept_changes=[UNCLEAN])
    assert (held.status, list(held.deployed), UNCLEAN in held.message) == ("waiting", [4], True)
    assert (accepted.status, list(accepted.deployed)) == ("running", [4])


def test_a_failed_leader_canary_is_retried(with_leader_canary):
    step = continuing("deploy-leader-canary-failed.journal", retry=True)
    assert (step.status, list(step.deployed)) == ("running", [4])


def cancelled(name, **options):
    """Returns the replicas of each partition before a stored deployment, and after its cancellation."""
    cluster, journal = stored("cluster.json"), stored(name)
    partitions = {(topic["name"], it["partition"]): it for topic in cluster["topics"] for it in topic["partitions"]}
    original = {key: it["replicas"] for key, it in partitions.items()}
    for topic, rows in journal["reordered"].items():
        original |= {(topic, int(partition)): row["original"] for partition, row in rows.items()}
    # A broker with a change that endangers data would still be kept from leading.
    step = continuing(name, cancel=True, accept_changes=[UNCLEAN], **options)
    for now in range(journal["since"] + 601, journal["since"] + 660):
        if step.status == "cancelled":
            break
        for action in step.actions:
            if action.kind == "reassign":
                partition = partitions[action.topic, action.partition]
                partition.update(replicas=list(action.replicas), leader=action.replicas[0])
        step = deploy(cluster, step.journal, now, cancel=True)
    assert step.status == "cancelled"
    return original, {key: it["replicas"] for key, it in partitions.items()}


@pytest.mark.parametrize(("ending", "options"), [("held", {}), ("failed", {"allow_suspect_leaders": True})])
def test_cancelling_a_leader_canary_restores_the_replica_order(with_leader_canary, ending, options):
    original, after = cancelled(f"deploy-leader-canary-{ending}.journal", **options)
    assert after == original


def test_by_default_a_failed_leader_canary_stays_last(with_leader_canary):
    original, after = cancelled("deploy-leader-canary-failed.journal")
    assert after != original
    assert after == {key: sorted(replicas, key=lambda id: id == 4) for key, replicas in original.items()}
