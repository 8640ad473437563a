"""With the defaults, no harmful change comes out of any route."""

import contextlib
import json
import os
import pickle
import re
import subprocess
from pathlib import Path

import pytest
from healthy import GB, Healthy, command_in

import podstripe
from podstripe import Canary, PlacementError, Topic, load

PACKAGES = Path(os.environ.get("PACKAGES", Path(__file__).parents[2] / "target/npm/node_modules"))
PODS = {"canary": [1, 2, 3], "stable": list(range(4, 10))}
NEW = {"name": "new", "partitions": 6, "replicationFactor": 3}
PLACE = "place --topic new --partitions 6 --replication-factor 3"


def healthy():
    return Healthy(9).snapshot()


def changed(change):
    snapshot = json.loads(healthy())
    change(snapshot)
    return json.dumps(snapshot)


def without_racks():
    return changed(lambda it: [broker.pop("rack") for broker in it["brokers"]])


def with_unread_rule():
    rows = [{"partition": 0, "leader": 1, "replicas": [1, 2, 3], "isr": [1, 2, 3]}]
    return changed(lambda it: it["topics"].append({"name": "__podstripe_rule", "partitions": rows}))


def once_drained():
    cluster = Healthy(9)
    cluster.run(json.loads(load(cluster.snapshot()).drain(1).to_reassignment_json()))
    return cluster.snapshot()


def with_a_lone_rack():
    return Healthy(4).snapshot()


def with_one_replica():
    def shrink(snapshot):
        for row in snapshot["topics"][0]["partitions"]:
            row.update(leader=1, replicas=[1], isr=[1])

    return changed(shrink)


def with_lost_rule():
    """Returns an isolated cluster with its pods, and without its rule."""
    cluster = Healthy(9)
    ruled = load(cluster.snapshot(), pods=PODS, canary=Canary("canary", 10))
    cluster.run(json.loads(ruled.isolate(internal_topics=True).to_reassignment_json()))
    return load(cluster.snapshot(), pods=PODS).to_json()


def with_only_the_canary_pod():
    snapshot = json.loads(with_lost_rule())
    for broker in snapshot["brokers"][3:]:
        del broker["pod"]
    return json.dumps(snapshot)


def with_podless_broker():
    """Returns an isolated cluster whose pods do not list broker 4."""
    snapshot = json.loads(load(with_lost_rule(), canary=Canary("canary", 10)).to_json())
    del snapshot["brokers"][3]["pod"]
    return json.dumps(snapshot)


def with_retiring():
    return load(healthy(), retiring=[1]).to_json()


def without_internal_topics():
    rows = Healthy(9).replicas["t0"]
    ids = [",".join(map(str, row)) for row in rows]
    lines = [f"Topic: t0\tPartitionCount: {len(rows)}\tReplicationFactor: 3\tConfigs: min.insync.replicas=2"]
    lines += [f"\tTopic: t0\tPartition: {n}\tLeader: {it[0]}\tReplicas: {it}\tIsr: {it}" for n, it in enumerate(ids)]
    return load(json.loads(healthy())["brokers"], "\n".join(lines)).to_json()


def as_metadata(snapshot):
    """Returns the cluster as a client's metadata shows it, without configs and without reassignments."""
    data = json.loads(snapshot)
    topics = [
        {
            "name": topic["name"],
            "partitions": [
                {"partitionId": it["partition"], "leader": it["leader"], "replicas": it["replicas"], "isr": it["isr"]}
                for it in topic["partitions"]
            ],
        }
        for topic in data["topics"]
    ]
    return load(data["brokers"], {"topics": topics}).to_json()


def with_hidden_move():
    return as_metadata(
        changed(lambda it: it["topics"][0]["partitions"][0].update(leader=1, replicas=[4, 1, 2, 3], isr=[1, 2, 3]))
    )


def with_one_unknown_rack():
    return changed(lambda it: it["brokers"][0].pop("rack"))


def with_move_in_flight():
    moving = {"leader": 1, "replicas": [1, 2, 6, 3], "isr": [1, 2, 3], "adding": [6], "removing": [3]}
    return changed(lambda it: it["topics"][0]["partitions"][0].update(moving))


# The cluster, the method and its arguments as in JavaScript, the command, and the code of the error.
HARMS = {
    "a drain overfills a disk": (
        lambda: Healthy(9, use=0.88).snapshot(),
        ("drain", [[1, 4]]),
        "drain --broker-list 1,4",
        "DISK_FULL",
    ),
    "a drain nearly fills a disk": (
        lambda: Healthy(9, use=0.64).snapshot(),
        ("drain", [[1]]),
        "drain --broker-list 1",
        "DISK_NEARLY_FULL",
    ),
    "a drain loses a rack": (with_a_lone_rack, ("drain", [[2]]), "drain --broker-list 2", "RACKS_NARROW"),
    "a drain blocks writes": (with_one_replica, ("drain", [[1]]), "drain --broker-list 1", "MOVE_BLOCKS_WRITES"),
    "a lower factor falls below min ISR": (
        healthy,
        ("changeReplicationFactor", [1, {"topics": ["t0"]}]),
        "change-replication-factor --replication-factor 1 --topic t0",
        "MOVE_UNSAFE",
    ),
    "a drain misses the internal topics": (
        without_internal_topics,
        ("drain", [[1]]),
        "drain --broker-list 1",
        "PARTIAL_VIEW",
    ),
    "a drain has pods and no rule": (with_lost_rule, ("drain", [[4]]), "drain --broker-list 4", "LEAVES_POD"),
    "a placement has pods and no rule": (with_lost_rule, ("place", [[NEW]]), PLACE, "PODS_WITHOUT_RULE"),
    "a generated plan has pods and no rule": (with_lost_rule, ("generate", []), "generate", "LEAVES_POD"),
    "a drain has one pod and no rule": (
        with_only_the_canary_pod,
        ("drain", [[4]]),
        "drain --broker-list 4",
        "LEAVES_POD",
    ),
    "a placement has one pod and no rule": (with_only_the_canary_pod, ("place", [[NEW]]), PLACE, "PODS_WITHOUT_RULE"),
    "a placement leaves the pod": (
        with_podless_broker,
        ("place", [[NEW | {"partitions": 200}]]),
        "place --topic new --partitions 200 --replication-factor 3",
        "PODLESS_BROKER",
    ),
    "a drain leaves the pod": (with_podless_broker, ("drain", [[1]]), "drain --broker-list 1", "PODLESS_BROKER"),
    "a generated plan names a retiring broker": (
        with_retiring,
        ("generate", [{"brokerIds": [1, 2, 3, 4, 5, 6]}]),
        "generate --broker-list 1,2,3,4,5,6",
        "DRAINED_BROKER",
    ),
    "a rebalance refills a drained broker": (once_drained, ("rebalance", []), "rebalance", "EMPTY_BROKER_FILLED"),
    "a drain leaves replicas": (with_move_in_flight, ("drain", [[1]]), "drain --broker-list 1", "DRAIN_INCOMPLETE"),
    "a drain keeps a hidden move": (with_hidden_move, ("drain", [[2]]), "drain --broker-list 2", "PARTIAL_VIEW"),
    "a drain uses an unknown rack": (with_one_unknown_rack, ("drain", [[2]]), "drain --broker-list 2", "RACKS_UNKNOWN"),
    "a drain may block writes": (
        lambda: as_metadata(with_one_replica()),
        ("drain", [[1]]),
        "drain --broker-list 1",
        "MIN_ISR_UNKNOWN",
    ),
    "a topic with unknown configs grows": (
        lambda: as_metadata(healthy()),
        ("addPartitions", ["t0", 40]),
        "place --topic t0 --total-partitions 60",
        "PROTECTED_TOPIC",
    ),
    "a generated plan lowers topics that are not named": (
        lambda: Healthy(9, use=0.1).snapshot(),
        ("generate", [{"replicationFactor": 2}]),
        "generate --replication-factor 2",
        "REPLICATION_FACTOR_CHANGE",
    ),
    "a drain has too few brokers": (
        lambda: Healthy(3).snapshot(),
        ("drain", [[3]]),
        "drain --broker-list 3",
        "TOO_FEW_BROKERS",
    ),
    "a drain refills a drained broker": (
        once_drained,
        ("drain", [[4]]),
        "drain --broker-list 4",
        "EMPTY_BROKER_FILLED",
    ),
    "a higher factor refills a drained broker": (
        once_drained,
        ("changeReplicationFactor", [4]),
        "change-replication-factor --replication-factor 4",
        "EMPTY_BROKER_FILLED",
    ),
    "topics that are not named lose replicas": (
        healthy,
        ("changeReplicationFactor", [2]),
        "change-replication-factor --replication-factor 2",
        "HIGHER_FACTOR_KEPT",
    ),
    "a generated plan overfills a disk": (
        lambda: Healthy(9, use=0.88).snapshot(),
        ("generate", [{"brokerIds": [1, 2, 3]}]),
        "generate --broker-list 1,2,3",
        "DISK_FULL",
    ),
    "the offsets topic grows": (
        healthy,
        ("addPartitions", ["__consumer_offsets", 10]),
        "place --topic __consumer_offsets --total-partitions 60",
        "PROTECTED_TOPIC",
    ),
    "Kafka rejects a config": (
        healthy,
        ("place", [[NEW | {"configs": {"retention.ms": "7d"}}]]),
        f"{PLACE} --topic-config retention.ms=7d",
        "CREATION_REJECTED",
    ),
    "a placement has no racks": (without_racks, ("place", [[NEW]]), PLACE, "RACKS_UNKNOWN"),
    "a drain has no racks": (without_racks, ("drain", [[1]]), "drain --broker-list 1", "RACKS_UNKNOWN"),
    "a rebalance has no racks": (without_racks, ("rebalance", []), "rebalance", "RACKS_UNKNOWN"),
    "a generated plan has no racks": (without_racks, ("generate", []), "generate", "RACKS_UNKNOWN"),
    "a placement misses the rule": (with_unread_rule, ("place", [[NEW]]), PLACE, "RULE_UNKNOWN"),
    "a drain misses the rule": (with_unread_rule, ("drain", [[1]]), "drain --broker-list 1", "RULE_UNKNOWN"),
    "a generated plan misses the rule": (with_unread_rule, ("generate", []), "generate", "RULE_UNKNOWN"),
}
each_harm = pytest.mark.parametrize(("snapshot", "call", "line", "code"), HARMS.values(), ids=list(HARMS))


@pytest.fixture
def command(tmp_path, monkeypatch, capfd):
    monkeypatch.chdir(tmp_path)
    return command_in(monkeypatch, capfd)


def snake(name):
    return re.sub("[A-Z]", lambda letter: f"_{letter[0].lower()}", name)


def python_exports(cluster, result):
    """Returns every way to get the replicas of a result out for Kafka."""
    plan = getattr(result, "plan", getattr(result, "proposed", None))
    data = json.loads(result.to_json())
    text = json.dumps(data.get("plan", data.get("proposed", data)))
    exports = {"convert": lambda: podstripe.convert(text, "reassignment")}
    for name, it in {"result": result, "pickle": pickle.loads(pickle.dumps(result)), "plan": plan}.items():
        if it is not None:
            exports |= {
                f"{name} as JSON": it.to_reassignment_json,
                f"{name} for a client": lambda it=it: it.to_client_call(
                    "kafka-python", "alter_partition_reassignments"
                ),
                f"{name} saved": lambda it=it: cluster.save_plan(it),
            }
    if plan is None:
        exports |= {"assignment": result.to_replica_assignment, "pieces": lambda: result.write_reassignment_json(len)}
    else:
        exports["plan.to_json"] = plan.to_json
        exports["batches"] = lambda: cluster.batches(result).batches[0].plan.to_reassignment_json()
    return exports


@each_harm
def test_python_exports_no_harmful_change(snapshot, call, line, code):
    cluster, (method, arguments) = load(snapshot()), call
    arguments = list(arguments)
    options = arguments.pop() if arguments and isinstance(arguments[-1], dict) else {}
    try:
        result = getattr(cluster, snake(method))(*arguments, **{snake(key): it for key, it in options.items()})
    except PlacementError as error:
        assert error.code == code
        return
    assert result.verdict == "findings" and (result.findings[0].code, result.findings[0].severity) == (code, "error")
    exported = []
    for name, export in python_exports(cluster, result).items():
        try:
            export()
            exported.append(name)
        except PlacementError as error:
            assert error.code == "EXPORT_REFUSED" or "has no plan" in str(error), (name, error)
    assert not exported
    # A run reads the cluster itself, and may see neither the pods nor what else the planner has complained about.
    plans = [result, result.to_json(), getattr(result, "plan", result)]
    for now in (snapshot(), load(snapshot(), canary=Canary("canary", 0)).to_json()):
        runs = [lambda it=it, now=now: podstripe.apply_step(now, 0, plan=it, first=True) for it in plans]
        for run in [*runs, lambda now=now: load(now).create_step(result)]:
            with contextlib.suppress(podstripe.InvalidRequestError):
                assert run().status == "rejected"


@pytest.mark.parametrize("snapshot", [with_lost_rule, with_podless_broker])
def test_a_placement_with_an_error_runs_only_if_the_caller_says_so(snapshot):
    cluster, now = load(snapshot()), load(healthy())
    placed = cluster.place([NEW | {"partitions": 200}])
    assert now.create_step(placed).status == "rejected"
    assert now.create_step(placed, ignore_cluster_rule=True).status == "confirm"
    steps = [
        podstripe.apply_step(now, 0, plan=it, first=True) for it in (placed, now.save_plan(placed, allow_errors=True))
    ]
    assert [it.status for it in steps] == ["rejected", "confirm"] and steps[0].findings[0].code == "CHANGE_REJECTED"


def test_a_drain_avoids_a_broker_without_a_pod():
    snapshot = json.loads(with_lost_rule())
    snapshot["brokers"].append({"id": 10, "rack": snapshot["brokers"][6]["rack"]})
    planned = load(snapshot, canary=Canary("canary", 10)).drain(7)
    assert {id for move in planned.moves for id in move.added} == {4} and planned.verdict == "fine"


def test_a_result_runs_with_the_option_that_names_its_risk():
    cluster = load(with_a_lone_rack())
    step = podstripe.apply_step(cluster, 0, plan=cluster.drain(2), first=True, allow_fewer_racks=True)
    assert step.status == "confirm"


@each_harm
def test_the_command_exports_no_harmful_change(snapshot, call, line, code, command):
    Path("now.json").write_text(snapshot())
    formats = {"place": ["--replica-assignment"], "generate": ["--text"]}.get(line.split()[0], [])
    for options in ["--reassignment-json", "--reassignment-json -o plan.json", "--save plan.json --json", *formats]:
        for tuning in ("", f"--fail-on never --ignore {code}"):
            exit_code, output, _ = command(*f"{line} --snapshot now.json {options} {tuning}".split())
            assert exit_code in (1, 2) and not Path("plan.json").exists(), options
            assert output == "" or "--json" in options, options


@pytest.mark.parametrize("package", ["podstripe", "podstripe-node"])
def test_javascript_exports_no_harmful_change(package, tmp_path):
    (tmp_path / "node_modules").symlink_to(PACKAGES)
    (tmp_path / "harms.json").write_text(json.dumps({name: [it[0](), *it[1]] for name, it in HARMS.items()}))
    script = f"""
        import {{ readFileSync }} from "node:fs";
        import {{ load, toClientCall, toReassignmentJson, toReplicaAssignment }} from "{package}";
        const codeOf = (run) => {{ try {{ run(); return "exported"; }} catch (error) {{ return error.code; }} }};
        const found = {{}};
        for (const [name, [snapshot, method, values]] of Object.entries(JSON.parse(readFileSync("harms.json")))) {{
          const cluster = load(snapshot);
          let result;
          found[name] = [codeOf(() => (result = cluster[method](...values)))];
          if (!result) continue;
          const plan = result.plan ?? result.proposed ?? result;
          const forms = [result, structuredClone(result), JSON.stringify(result), plan];
          found[name] = [result.findings[0].code, ...forms.flatMap((it) => [
            codeOf(() => toReassignmentJson(it)),
            codeOf(() => toReplicaAssignment(it, result.topics ? null : "t0")),
            codeOf(() => toClientCall(it, "kafkajs", "alterPartitionReassignments")),
            codeOf(() => cluster.savePlan(it)),
          ])];
        }}
        console.log(JSON.stringify(found));
    """
    (tmp_path / "harms.mjs").write_text(script)
    done = subprocess.run(["node", "harms.mjs"], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    for name, (code, *exports) in json.loads(done.stdout).items():
        assert code == HARMS[name][3] and "exported" not in exports, (name, exports)


def test_batches_of_a_plan_with_errors_are_not_written(command):
    Path("now.json").write_text(Healthy(9, use=0.88).snapshot())
    drain = "drain --broker-list 1,4 --snapshot now.json --reassignment-json -o plan.json --allow-errors"
    assert (
        command(*drain.split())[0] == 1 and "error" not in json.loads(Path("plan.json").read_text())["podstripeOrigin"]
    )
    exit_code, _, error = command(*["batches", "plan.json", "--snapshot", "now.json", "-o", "batches"])
    assert exit_code == 1 and "--allow-errors" in error and not list(Path("batches").iterdir())
    assert (
        command(
            *["batches", "plan.json", "--snapshot", "now.json", "-o", "batches", "--allow-errors", "--fail-on", "never"]
        )[0]
        == 0
    )
    assert list(Path("batches").iterdir())


def test_a_plan_that_misses_its_goal_is_not_exported_even_on_request():
    cluster = load(Healthy(3).snapshot())
    plan = cluster.drain(3).plan
    for use in (lambda: plan.to_reassignment_json(allow_errors=True), lambda: cluster.after(plan)):
        with pytest.raises(PlacementError, match="has no plan"):
            use()


def test_no_export_drops_configs(command):
    cluster = load(healthy())
    placed = cluster.place([Topic("prices", 3, 3, configs={"cleanup.policy": "compact"}), Topic("plain", 3, 3)])
    saved = cluster.save_plan(placed)
    for export in (
        placed.to_reassignment_json,
        lambda **it: placed.to_replica_assignment("prices", **it),
        lambda **it: podstripe.convert(saved, "replica-assignment", topic="prices", **it),
        lambda **it: podstripe.convert(placed.to_json(), "reassignment", **it),
    ):
        with pytest.raises(PlacementError, match="cannot hold the configs of topic prices"):
            export()
        assert export(allow_errors=True)
    assert placed.to_replica_assignment("plain").count(",") == 2
    assert placed.to_client_call("kafka-python", "create_topics")["prices"]["configs"] == {"cleanup.policy": "compact"}
    Path("now.json").write_text(healthy())
    line = f"{PLACE} --snapshot now.json --topic-config cleanup.policy=compact --replica-assignment"
    assert command(*line.split())[:2] == (1, "")


def test_the_brokers_of_a_cluster_keep_its_rule_and_its_unknown_facts():
    cluster = load(healthy(), pods=PODS, canary=Canary("canary", 10))
    for placed in (
        podstripe.place(cluster.brokers, Topic("new", 20, 3)),
        load(cluster.brokers).place(Topic("new", 20, 3)),
    ):
        assert [n for n, row in enumerate(placed.topics["new"].replicas) if min(row) < 4] == [9, 19]
    for snapshot, code in ((without_racks, "RACKS_UNKNOWN"), (with_unread_rule, "RULE_UNKNOWN")):
        with pytest.raises(PlacementError) as caught:
            podstripe.place(load(snapshot()).brokers, Topic("new", 20, 3))
        assert caught.value.code == code
    assert load(with_unread_rule(), canary=Canary("canary", 0)).place(Topic("new", 3, 3)).verdict == "fine"


def test_an_empty_broker_is_used_once_it_is_known_to_be_new_and_left_out_once_it_is_retiring():
    def receivers(planned):
        assert planned.verdict == "fine"
        return {broker for move in planned.moves for broker in move.added}

    assert 1 in receivers(load(once_drained()).drain(4, new_brokers=[1]))
    assert receivers(load(once_drained()).drain(4, to=[1])) == {1}
    assert receivers(load(once_drained(), retiring=[1]).drain(4)) == {7}
    added = load(healthy()).add_brokers([10], rack="b")
    assert 10 in receivers(pickle.loads(pickle.dumps(added)).drain(4))
    # No other broker of that rack could take the replicas.
    replaced = Healthy(3)
    replaced.racks[4] = replaced.racks[1]
    assert receivers(load(replaced.snapshot()).drain(1)) == {4}


def test_a_new_factor_lowers_only_the_topics_that_are_named():
    cluster = Healthy(9, factor=2)
    cluster.replicas["ledger"] = [[1, 2, 3, 4, 5]]
    loaded = load(cluster.snapshot())
    raised = loaded.change_replication_factor(3)
    assert "ledger" not in {move.topic for move in raised.moves} and raised.moves
    assert next(it for it in raised.findings if it.code == "HIGHER_FACTOR_KEPT").topics == ("ledger",)
    for options in ({"topics": "ledger"}, {"allow_fewer_replicas": True}):
        moves = loaded.change_replication_factor(3, **options).moves
        assert [len(move.after) for move in moves if move.topic == "ledger"] == [3]


def test_place_leaves_out_doubtful_brokers_while_enough_remain():
    cluster = Healthy(12)
    cluster.capacities[2] = int(cluster.held()[2] * GB / 0.97)
    placed = load(cluster.snapshot(), retiring=[3], demoted=[7]).place(Topic("new", 24, 3))
    assert placed.verdict == "fine"
    assert {broker for row in placed.topics["new"].replicas for broker in row} == set(range(1, 13)) - {2, 3, 7}
    rows = load(Healthy(3).snapshot(), demoted=[1]).place(Topic("new", 24, 3)).topics["new"].replicas
    assert all(sorted(row) == [1, 2, 3] and row[0] != 1 for row in rows)


def test_a_difference_from_a_file_is_a_warning_that_a_script_can_ignore(command):
    Path("now.json").write_text(healthy())
    Path("t.yaml").write_text("- name: t0\n  configs: {retention.ms: 5}\n")
    placed = load(healthy()).place(Path("t.yaml"))
    assert placed.verdict == "findings" and "TOPIC_DIFFERS" in placed.warnings
    assert list(placed.warnings) == [it for it in placed.findings if it.severity != "info"]
    line = ["place", "--snapshot", "now.json", "--topics-file", "t.yaml"]
    assert [command(*line, *more)[0] for more in ([], ["--ignore", "TOPIC_DIFFERS"], ["--ignore", "TOPIC_DIFERS"])] == [
        1,
        0,
        2,
    ]


def test_an_interval_of_zero_says_that_the_pods_have_no_rule():
    cluster = pickle.loads(pickle.dumps(load(with_lost_rule(), canary=Canary("canary", 0))))
    for placed in (cluster.place(Topic("new", 6, 3)), podstripe.place(cluster.brokers, Topic("new", 6, 3))):
        assert placed.verdict == "fine" and placed.to_replica_assignment()
    assert cluster.drain(4).to_reassignment_json() and cluster.generate().to_reassignment_json()
    copies = [podstripe.Broker(it.id, it.rack, it.pod) for it in cluster.brokers]
    with pytest.raises(PlacementError, match="no rule is given"):
        podstripe.place(copies, Topic("new", 6, 3)).to_replica_assignment()


def test_a_list_of_some_brokers_of_a_cluster_keeps_its_rule_and_marks():
    cluster = load(healthy(), pods=PODS, canary=Canary("canary", 3), retiring=[4])
    some = [it for it in cluster.brokers if it.id != 9]
    for brokers in (some, cluster.brokers[:-1], [podstripe.Broker(10, "a", "stable"), *some]):
        rows = podstripe.place(brokers, Topic("new", 30, 3)).topics["new"].replicas
        assert [len(set(row) & set(PODS["canary"])) for row in rows] == [0, 0, 3] * 10
        assert not any({4, 9} & set(row) for row in rows)


def test_a_rule_without_exemptions_keeps_those_of_the_cluster():
    exempt = podstripe.Exemptions(topics=["new"])
    cluster = load(healthy(), pods=PODS, canary=Canary("canary", 10, exempt))
    settings = 'canary-name = "canary"\ncanary-interval = 10\nexempt-topic = ["new"]\n'
    for given in ({"canary": Canary("canary", 2)}, {"rules": [{"pod": "canary", "interval": 2}]}):
        for placed in (
            cluster.place(Topic("new", 6, 3), **given),
            load(healthy(), settings, pods=PODS, **given).place(Topic("new", 6, 3)),
        ):
            assert not any(set(row) & set(PODS["canary"]) for row in placed.topics["new"].replicas)
    assert load(cluster, canary=Canary("canary", 2, podstripe.Exemptions())).rules[0].exempt is None


def test_a_canary_client_needs_a_rule():
    members, topics = [{"id": "a"}, {"id": "b", "client_id": "canary-1"}], [{"name": "t", "partitions": 20}]
    for call in (
        lambda **rule: podstripe.assign_partitions(members, topics, canary_client_ids=["canary-"], **rule),
        lambda **rule: podstripe.partitioner(20, traffic="canary", **rule),
    ):
        with pytest.raises(PlacementError, match="the canary rule"):
            call()
        assert call(canary={"interval": 0})


def test_records_without_a_key_and_a_size_are_spread():
    own = podstripe.partitioner(20, canary={"interval": 10}, preserve_keys=True)
    assert {own.partition(None, random=number) for number in range(18)} == set(range(20)) - {9, 19}


@pytest.mark.parametrize(("brokers", "severity"), [([1], "info"), ([1, 2], "warning")])
def test_retiring_the_majority_of_the_voters_is_a_warning(brokers, severity):
    planned = load(healthy(), voters=[1, 2, 3]).drain(brokers)
    assert [it.severity for it in planned.findings if it.code == "QUORUM_AT_RISK"] == [severity]


def test_an_empty_list_of_rules_keeps_the_rule_of_the_cluster():
    ruled, topic = load(healthy(), pods=PODS, canary=Canary("canary", 3)), Topic("new", 6, 3)
    for placed in (
        ruled.place(topic, rules=[]),
        load(ruled.to_json(), rules=()).place(topic),
        podstripe.place(ruled.brokers, topic, rules=[]),
    ):
        in_pod = [len(set(row) & set(PODS["canary"])) for row in placed.topics["new"].replicas]
        assert in_pod == [0, 0, 3, 0, 0, 3]
    with pytest.raises(podstripe.RuleUnknownError):
        load(with_unread_rule()).place(topic, rules=[])


@pytest.mark.parametrize("marks", [{}, {"demoted": [1]}])
@pytest.mark.parametrize("snapshot", [once_drained, with_retiring])
def test_no_placer_uses_a_drained_broker(snapshot, marks):
    cluster = load(snapshot(), **marks)
    for balance in (False, True):
        placed = cluster.place(Topic("new", 24, 3), balance=balance)
        assert placed.verdict == "fine" and not any(1 in row for row in placed.topics["new"].replicas)
    assert {id for row in cluster.generate().proposed.partitions for id in row.replicas} == set(range(2, 10))


def test_a_rebalance_uses_new_brokers_without_asking():
    grown = Healthy(9)
    grown.racks |= {10: "b", 11: "c", 12: "a"}
    # Each rack has its own range of ids.
    ranged = Healthy(3)
    ranged.replicas = {name: [[100 * id for id in row] for row in rows] for name, rows in ranged.replicas.items()}
    ranged.racks = {100 * id + at: rack for id, rack in ranged.racks.items() for at in (0, 1)}
    plans = [load(it.snapshot()).rebalance() for it in (grown, ranged)]
    for planned in (*plans, load(once_drained()).rebalance(new_brokers=[1])):
        assert planned.verdict == "fine"
        assert all(it.replicas > 0 for it in planned.load)


def test_a_drain_does_not_ask_if_only_empty_brokers_can_take_the_replicas():
    cluster = Healthy(3)
    cluster.racks |= {4: cluster.racks[1], 5: cluster.racks[1]}
    assert load(cluster.snapshot()).drain(1).verdict == "fine"


def test_a_plan_that_overflows_only_if_all_moves_run_at_once_is_saved_and_split_but_not_exported():
    cluster = load(Healthy(9, use=0.65).snapshot())
    generated = cluster.generate(seed=1)
    assert {it.code for it in generated.findings if it.severity != "info"} == {"DISK_PEAK"}
    for export in (generated.to_reassignment_json, generated.proposed.to_reassignment_json):
        with pytest.raises(PlacementError, match="all moves run at once"):
            export()
    assert cluster.save_plan(generated)
    assert all(it.plan.to_reassignment_json() for it in cluster.batches(generated).batches)


def test_a_plan_that_relieves_the_fullest_disk_is_exported_although_others_end_over_the_limit():
    cluster = Healthy(9, use=0.91)
    cluster.capacities[1] = int(cluster.held()[1] * GB / 0.99)
    planned = load(cluster.snapshot()).rebalance(bytes_only=True)
    assert "DISK_NEARLY_FULL" in {it.code for it in planned.findings} and planned.to_reassignment_json()


def test_a_planner_with_nothing_to_do_can_be_followed_by_any_call():
    cluster = load(healthy())
    planned = cluster.fix()
    assert not planned.moves
    assert cluster.validate(planned).verdict == podstripe.diff(cluster, planned).verdict == "fine"
    assert not cluster.rollback(planned).plan.partitions and not cluster.batches(planned).batches
    assert not cluster.elect(plan=planned).partitions


def test_the_bare_placer_keeps_the_rule_of_a_cluster_and_rejects_what_it_would_ignore(tmp_path):
    (tmp_path / "node_modules").symlink_to(PACKAGES)
    (tmp_path / "cluster.json").write_text(healthy())
    (tmp_path / "unread.json").write_text(with_unread_rule())
    (tmp_path / "one-unknown.json").write_text(with_one_unknown_rack())
    script = f"""
        import {{ readFileSync }} from "node:fs";
        import {{ load }} from "podstripe";
        import {{ place, toReplicaAssignment }} from "podstripe/place";
        const topics = [{{ name: "new", partitions: 20, replicationFactor: 3 }}];
        const outcome = (file, options) => {{
          try {{
            const {{ brokers }} = load(readFileSync(file, "utf8"), options);
            const rows = toReplicaAssignment(place({{ brokers, topics }})).split(",");
            return rows.flatMap((row, at) => (/[123]/.test(row) ? [at] : []));
          }} catch (error) {{
            return error.code;
          }}
        }};
        const pods = {json.dumps(PODS)};
        console.log(JSON.stringify([
          outcome("cluster.json", {{ pods, canary: {{ pod: "canary", interval: 10 }} }}),
          outcome("cluster.json", {{ pods }}),
          outcome("cluster.json", {{ retiring: [1] }}),
          outcome("unread.json"),
          outcome("cluster.json", {{ pods, canary: {{ interval: 0 }} }}).length > 2,
          Array.isArray(outcome("one-unknown.json", {{ rackAware: false }})),
        ]));
    """
    (tmp_path / "bare.mjs").write_text(script)
    done = subprocess.run(["node", "bare.mjs"], cwd=tmp_path, capture_output=True, text=True, check=False)
    expected = [[9, 19], "EXPORT_REFUSED", "INVALID_REQUEST", "INVALID_REQUEST", True, True]
    assert json.loads(done.stdout) == expected, done


def test_generate_lets_no_demoted_broker_lead():
    rows = load(healthy(), demoted=[5]).generate().proposed.partitions
    assert 5 not in {it.replicas[0] for it in rows} and any(5 in it.replicas for it in rows)


def test_the_rollback_of_a_stale_plan_is_not_exported():
    cluster = load(healthy())
    drained = cluster.drain(1)
    done = cluster.after(drained)
    assert done.rollback(drained).to_reassignment_json()
    later = done.after(done.change_replication_factor(4, topics=drained.moves[0].topic))
    with pytest.raises(PlacementError, match="but the plan starts from"):
        later.rollback(drained).to_reassignment_json()


def test_a_plan_of_another_tool_is_checked_before_it_is_saved():
    cluster = load(healthy())
    for replicas in ([1, 4, 7], [1, 2, 99], [1]):
        plan = json.dumps({"version": 1, "partitions": [{"topic": "t0", "partition": 0, "replicas": replicas}]})
        with pytest.raises(PlacementError, match="not exported"):
            cluster.save_plan(plan)
        assert cluster.save_plan(plan, allow_errors=True)


def test_the_next_step_of_a_plan_with_an_error_is_not_to_save_it(command):
    def next_step(snapshot, broker):
        Path("now.json").write_text(snapshot)
        report = command("drain", "--snapshot", "now.json", "--broker-list", broker)[1]
        return " ".join(report.partition("next: ")[2].split())

    assert next_step(with_lost_rule(), 4) == "resolve LEAVES_POD and plan again"
    assert "save it with --allow-errors, and give apply --allow-fewer-racks" in next_step(with_a_lone_rack(), 2)


def test_a_job_that_excludes_a_topic_still_moves_the_internal_ones():
    cluster = load(healthy())
    for job in (cluster.drain, cluster.balance_leaders):
        moved = {move.topic for move in job([1], exclude_topics=["t0"]).moves}
        assert "__consumer_offsets" in moved and "t0" not in moved
        assert "__consumer_offsets" not in {it.topic for it in job([1], exclude_topics=["__consumer_offsets"]).moves}


def test_every_placer_names_the_drained_broker_that_it_leaves_out():
    cluster, topic = load(once_drained()), Topic("new", 24, 3)
    for result in (cluster.place(topic), cluster.place(topic, balance=True), cluster.generate()):
        assert [it.brokers for it in (*result.findings, *result.notes) if it.code == "UNUSABLE_BROKERS"] == [(1,)]


def test_generate_blames_the_retiring_broker_that_it_cannot_do_without():
    cluster = Healthy(4)
    cluster.run(json.loads(load(cluster.snapshot()).drain(1).to_reassignment_json()))
    generated = load(cluster.snapshot(), retiring=[1]).generate(replication_factor=4)
    assert {it.code for it in generated.findings if it.severity == "error"} == {"DRAINED_BROKER"}


def test_the_json_of_a_planner_converts_like_its_plan():
    planned = load(healthy()).drain(1)
    converted = podstripe.convert(planned.to_json(), "reassignment")
    assert json.loads(converted)["partitions"] == json.loads(planned.to_reassignment_json())["partitions"]


def test_a_fill_by_rack_leaves_a_retiring_broker_empty():
    cluster = load(once_drained(), retiring=[1]).add_brokers([10], rack="b")
    assert {broker for move in cluster.fill(rack="b").moves for broker in move.added} <= {4, 7, 10}
    assert 1 in {broker for move in cluster.fill([1]).moves for broker in move.added}


def test_recommend_avoids_a_drained_broker():
    choices = load(once_drained()).recommend().choices
    assert choices and not any(1 in it.pod_brokers for it in choices)


def test_the_exemptions_of_settings_without_a_rule_apply_to_a_later_rule():
    settings = 'exempt-topic = ["t0"]\n'
    loaded = load(healthy(), settings)
    for cluster in (loaded, load(loaded.to_json()), pickle.loads(pickle.dumps(loaded))):
        assert "t0" in cluster.recommend().choices[0].rule.exempt.topics
    [rule] = load(healthy(), settings, pods=PODS, canary=Canary("canary", 10)).rules
    assert list(rule.exempt.topics) == ["t0"]
    assert '"t0"' not in loaded.to_json(redact=True)
