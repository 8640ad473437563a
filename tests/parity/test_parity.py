"""Every route to a report or planner gives the same result, from one snapshot or from separate files."""

import inspect
import json
import re
import subprocess
import sys
from pathlib import Path

import clusters
import pytest

import podstripe

CANARY = {"pod": "canary", "interval": 4}
RULE = ("--pods", "pods.json", "--canary-name", "canary", "--canary-interval", "4")
FILES = {"brokers": "brokers.json", "current": "describe.txt", "log_dirs": "log-dirs.txt"}
NEW = {"topics": [{"name": "new", "partitions": 9, "replicationFactor": 2}], "seed": 7}
# By call: the argument that a method takes first, the options, and the command with its own arguments.
CALLS = {
    "place": ("topics", NEW, None),
    "explain": ("topics", NEW, None),
    "audit": (None, {}, ["audit"]),
    "preflight": (None, {}, ["preflight"]),
    "blastRadius": (None, {"pod": "canary"}, ["blast-radius", "--pod", "canary"]),
    "rollout": (None, {}, ["rollout"]),
    "canRestart": ("broker", {"broker": 2}, ["can-restart", "2"]),
    "compare": ("choices", {"choices": [{"interval": 2}, {"interval": 6}], "pod": "canary"}, None),
    "recommend": (None, {"maxExposurePercent": 30, "interval": 4}, ["recommend", "--max-exposure", "30"]),
    "findStrays": (None, {}, ["strays"]),
    "topicHashes": (None, {}, None),
    "isolate": (None, {}, ["isolate"]),
    "drain": (None, {"brokerIds": [7]}, ["drain", "--broker-list", "7"]),
    "fill": (None, {"brokerIds": [8]}, ["fill", "--broker-list", "8"]),
    "fix": (None, {}, ["fix"]),
    "changeReplicationFactor": (
        "replicationFactor",
        {"replicationFactor": 2, "allowFewerReplicas": True},
        ["change-replication-factor", "--replication-factor", "2", "--allow-fewer-replicas"],
    ),
    "rebalance": (None, {}, ["rebalance"]),
    "balanceLeaders": (None, {}, ["balance-leaders"]),
    "generate": (None, {"seed": 7}, ["generate", "--seed", "7"]),
    "validate": ("plan", {}, ["validate", "plan.json"]),
    "impact": ("plan", {}, ["impact", "plan.json"]),
    "batches": ("plan", {}, ["batches", "plan.json"]),
    "rollback": ("plan", {}, ["rollback", "plan.json"]),
    "elect": ("plan", {}, ["elect", "--plan", "plan.json"]),
}


def snake(name):
    return re.sub("[A-Z]", lambda letter: f"_{letter[0].lower()}", name)


def parameters(call):
    return inspect.signature(getattr(podstripe, snake(call))).parameters


@pytest.fixture(scope="module", params=[1, pytest.param(2, marks=pytest.mark.slow)])
def folder(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("cluster")
    clusters.write(folder, request.param)
    return folder


@pytest.fixture(scope="module")
def javascript(folder):
    calls = {
        call: {
            "first": first,
            "options": options,
            "takes": [
                field for field in ("brokers", "current", "logDirs", "canary") if snake(field) in parameters(call)
            ],
        }
        for call, (first, options, _) in CALLS.items()
    }
    script = Path(__file__).with_name("routes.mjs")
    return [
        json.loads(subprocess.check_output(["node", script, package, folder, json.dumps(calls)]))
        for package in ("podstripe", "podstripe-node")
    ]


def in_python(folder, call):
    first, options, _ = CALLS[call]
    options = {snake(name): value for name, value in options.items()}
    options |= {"plan": folder / "plan.json"} if first == "plan" else {}
    files, snapshot = {part: folder / name for part, name in FILES.items()}, folder / "snapshot.json"
    settings = {"pods": folder / "pods.json", "canary": CANARY}
    brokers = podstripe.read_brokers(files["brokers"], pods=settings["pods"]).brokers

    def function(**facts):
        own = {name: value for name, value in facts.items() if name in parameters(call)}
        if call == "findStrays":
            own.setdefault("log_dirs", snapshot)
        return getattr(podstripe, snake(call))(**own, **options)

    results = {
        "object, snapshot": getattr(podstripe.load(snapshot, **settings), snake(call))(**options),
        "object, files": getattr(podstripe.load(*files.values(), **settings), snake(call))(**options),
        "object, parts": getattr(podstripe.load(**files, **settings), snake(call))(**options),
        "function, snapshot": function(brokers=brokers, current=snapshot, canary=CANARY),
        "function, files": function(**files | {"brokers": brokers}, canary=CANARY),
    }
    return {f"Python, {route}": json.loads(result.to_json()) for route, result in results.items()}


def by_command(folder, call):
    if (command := CALLS[call][2]) is None:
        return {}
    takes = parameters(call)
    files = [word for part, name in FILES.items() if part in takes for word in (f"--{part.replace('_', '-')}", name)]
    rule = RULE if ("canary" in takes or call == "recommend") and call != "elect" else ()
    results = {}
    for route, inputs in {"snapshot": ["--snapshot", "snapshot.json"], "files": files}.items():
        arguments = [sys.executable, "-m", "podstripe", *command, *inputs, *rule, "--json"]
        ended = subprocess.run(arguments, cwd=folder, capture_output=True, text=True, check=False)
        assert ended.returncode in (0, 1), ended.stderr
        results[f"command, {route}"] = json.loads(ended.stdout)
    return results


def comparable(call, result):
    """Returns a result without what depends on the form of the input."""
    # Only a snapshot states that it has all topics.
    skipped = [it for it in result.get("notChecked", ()) if it["needs"] != "a snapshot with all topics"]
    if "overview" in result:
        # Its text and its own list repeat the skipped checks.
        text = re.sub(r"\nnot checked: .*a snapshot with all topics\)", "", result["overview"]["text"])
        result = result | {"overview": result["overview"] | {"text": text, "notChecked": None}}
    result = result | {"notChecked": skipped, "clusterId": None}
    # `generate` shows log directories in the current assignment only if they are given separately.
    return {key: value for key, value in result.items() if key != "notes" and (call, key) != ("generate", "current")}


@pytest.mark.parametrize(
    "call",
    [pytest.param(it, marks=() if it in ("place", "audit", "drain") else pytest.mark.exhaustive) for it in CALLS],
)
def test_all_routes_agree(folder, javascript, call):
    results = in_python(folder, call) | by_command(folder, call) | javascript[0][call] | javascript[1][call]
    expected = comparable(call, results["Python, object, snapshot"])
    for route, result in results.items():
        if call in ("place", "explain") and route.endswith("function, files"):
            # The function takes disks only as part of a snapshot, so it cannot leave out a broker that is full.
            files = {part: folder / FILES[part] for part in ("brokers", "current")}
            without_disks = podstripe.load(**files, pods=folder / "pods.json", canary=CANARY)
            placed = getattr(without_disks, call)(**{snake(name): value for name, value in CALLS[call][1].items()})
            assert comparable(call, result) == comparable(call, json.loads(placed.to_json())), route
            assert call == "explain" or "disk space" in [it["what"] for it in result["notChecked"]]
        else:
            assert comparable(call, result) == expected, route


def test_the_clusters_exercise_disks_and_health(folder):
    cluster = podstripe.load(folder / "snapshot.json", pods=folder / "pods.json", canary=CANARY)
    assert "UNDER_REPLICATED" in {finding.code for finding in cluster.audit().findings}
    assert "DISK_FULL" in {finding.code for finding in cluster.validate(folder / "plan.json").findings}


def test_every_report_and_planner_is_covered():
    methods = {name for name, _ in inspect.getmembers(podstripe.Cluster, inspect.isfunction) if name[0] != "_"}
    # No function takes the same pieces as the first four.
    others = {"add_partitions", "adopt", "after", "diff", "generate_text", "save_plan", "to_json"}
    others |= {"add_brokers", "create_step", "publish_step", "take_down"}
    assert methods - set(map(snake, CALLS)) == others
