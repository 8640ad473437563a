"""On clusters in trouble, advice leads somewhere, and `fine` means that `apply` accepts a plan, by every route."""

import json
import re
import shlex
import subprocess
import sys
from pathlib import Path

import pytest
from troubled import TROUBLES, Troubled

from podstripe import RacksUnknownError, Topic, apply_step, load
from podstripe.cli.app import application, run

ROOT = Path(__file__).parents[2]
QUICK = range(2 * len(TROUBLES))
SEEDS = [*QUICK, *(pytest.param(seed, marks=pytest.mark.exhaustive) for seed in range(len(QUICK), 400))]
MOST_STEPS = 12
OBSTACLE = re.compile(
    r"\bracks?\b|\bpod\b|min\.insync\.replicas|disk|deployment|start the broker|comes first|in.sync|drain"
)


@pytest.fixture
def command(tmp_path, monkeypatch, capfd):
    """Runs the command in this process, and returns its exit code and its output."""
    monkeypatch.chdir(tmp_path)

    def call(*arguments):
        monkeypatch.setattr(sys, "argv", ["podstripe", *map(str, arguments)])
        return run(application(sys.argv[1:])), capfd.readouterr().out

    return call


def first_step(cluster, plan):
    return apply_step(cluster.snapshot(), 0, plan=plan, first=True)


@pytest.mark.parametrize("seed", SEEDS)
def test_following_the_advice_ends_and_what_remains_names_its_obstacle(seed, command):
    cluster = Troubled(seed)
    for _ in range(MOST_STEPS):
        Path("now.json").write_text(cluster.snapshot())
        _, report = command("audit", "--snapshot", "now.json")
        advised = re.search(r"podstripe ((?!elect)\S+ --snapshot now\.json .*--save plan\.json)", report)
        if advised is None:
            break
        code, planned = command(*shlex.split(advised[1]))
        if asked := re.search(
            r"\bbrokers? ([\d, ]+) (?:is|are) empty, and may be new or already drained; list", planned
        ):
            # Only the operator knows that these brokers were not drained.
            new = asked[1].split(", ")
            assert code == 1 and not set(map(int, new)) & cluster.retiring.union(*cluster.replicas.values())
            code, planned = command(*shlex.split(advised[1]), "--new-brokers", ",".join(new))
        assert code in (0, 1) and planned.startswith("plan to"), (advised[1], planned)
        saved = Path("plan.json").read_text()
        assert first_step(cluster, saved).status == "confirm", (advised[1], planned)
        before = dict(cluster.replicas)
        cluster.run(json.loads(saved))
        assert cluster.replicas != before
        for key, replicas in cluster.replicas.items():
            assert not (set(replicas) - set(before[key])) & (cluster.suspects | cluster.silent | cluster.retiring)
    else:
        pytest.fail(f"the advice does not end: {report}")
    for cause in load(cluster.snapshot()).audit().causes:
        if cause.severity != "info" or "cannot help" in cause.message:
            # The message begins with the finding, which may itself name a rack or a disk.
            assert OBSTACLE.search(f"{cause.message.partition('; ')[2]} {cause.advice}"), cause


def jobs(cluster):
    """Returns each job as a call and its arguments, in the spelling of JavaScript."""
    one, other = cluster.dice.sample(sorted(cluster.brokers), 2)
    return [
        *([("isolate", {})] if cluster.has_rule else []),
        ("drain", {"brokerIds": [one]}),
        ("fill", {"brokerIds": [other]}),
        ("fix", {}),
        ("rebalance", {}),
        ("rebalance", {"bytesOnly": True}),
        ("balanceLeaders", {}),
        ("changeReplicationFactor", {"replicationFactor": cluster.dice.choice([2, 4]), "topics": ["t1", "t2"]}),
    ]


def words(name, separator):
    return re.sub("[A-Z]", lambda capital: separator + capital[0].lower(), name)


def in_python(loaded, call, arguments):
    return getattr(loaded, words(call, "_"))(**{words(name, "_"): it for name, it in arguments.items()})


def on_command_line(call, arguments):
    line = [words(call, "-"), *(["--bytes-only"] if "bytesOnly" in arguments else [])]
    line += [word for id in arguments.get("brokerIds", ()) for word in ("--broker-list", id)]
    line += [word for name in arguments.get("topics", ()) for word in ("--topic", name)]
    return line + (["--replication-factor", arguments["replicationFactor"]] if "topics" in arguments else [])


@pytest.mark.parametrize("seed", SEEDS)
def test_apply_accepts_what_is_fine_and_no_doubtful_broker_is_chosen_needlessly(seed):
    cluster = Troubled(seed)
    loaded = load(cluster.snapshot())
    doubtful = cluster.suspects | cluster.silent
    for call, arguments in jobs(cluster):
        planned = in_python(loaded, call, arguments)
        if planned.moves and "fine" in (planned.verdict, loaded.validate(planned).verdict):
            assert first_step(cluster, loaded.save_plan(planned)).status == "confirm", planned
        percents = {it.broker: it.percent_after_number for it in planned.disks}
        for move in planned.moves if call != "fill" else ():
            for id in doubtful.intersection(move.added):
                alike = {other for other, it in cluster.brokers.items() if it == cluster.brokers[id]}
                unusable = {*move.before, *move.after, *arguments.get("brokerIds", ())} | cluster.fenced
                others = alike - doubtful - unusable - cluster.retiring
                assert planned.verdict != "fine" and all(percents.get(it, 100) > 85 for it in others), (call, move)
    placed = loaded.place(Topic("new", 12, 3), balance=True, seed=seed, errors="report")
    assert placed.verdict != "fine" or first_step(cluster, placed).status == "confirm"


NODE = """
const [text, jobs] = JSON.parse(fs.readFileSync(0));
const cluster = require("podstripe").load(text);
function run([call, { brokerIds, replicationFactor, ...options }]) {
  try {
    return cluster[call](...[brokerIds ?? replicationFactor].filter(Boolean), options);
  } catch (error) {
    return { refusal: error.code };
  }
}
console.log(JSON.stringify(jobs.map(run)));
"""


@pytest.mark.parametrize("has_racks", [True, False])
@pytest.mark.parametrize("seed", [0, 4, 8])
def test_every_route_has_the_same_verdict_and_chooses_no_broker_without_racks(seed, has_racks, command):
    cluster = Troubled(seed)
    text, work = cluster.snapshot(has_racks=has_racks), jobs(cluster)
    Path("now.json").write_text(text)
    printed = subprocess.check_output(
        ["node", "-e", NODE], input=json.dumps([text, work]).encode(), cwd=ROOT / "target/npm"
    )
    for (call, arguments), of_node in zip(work, json.loads(printed), strict=True):
        code, output = command(*on_command_line(call, arguments), "--snapshot", "now.json", "--json")
        if not has_racks and call != "balanceLeaders":
            with pytest.raises(RacksUnknownError):
                in_python(load(text), call, arguments)
            assert (of_node, code, output) == ({"refusal": "RACKS_UNKNOWN"}, 2, "")
            continue
        of_python = json.loads(in_python(load(text), call, arguments).to_json())
        for other in (of_node, json.loads(output)):
            assert [other[it] for it in ("verdict", "findings", "plan")] == [
                of_python[it] for it in ("verdict", "findings", "plan")
            ]
        assert code == (of_python["verdict"] != "fine")
        assert has_racks or not any(it["added"] for it in of_python["moves"])
