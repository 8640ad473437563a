"""`--plot` of `explain`, `blast-radius` and `rollout`, read as a program reads it; docs/commands.md shows one."""

import json
import xml.etree.ElementTree as ElementTree
from collections import Counter
from pathlib import Path

import pytest
from test_cli import CANARY, DATA, FLEET, FLEET_PODS, KAFKA, KIP, overriding, podstripe
from test_cli_errors import assert_one_line

SVG = "{http://www.w3.org/2000/svg}"
BROKERS, DESCRIBE = KAFKA / "list-endpoints.txt", KAFKA / "describe.txt"
TOPIC = ("--topic", "orders", "--partitions", 20, "--replication-factor", 3, "--seed", 42)
EXPLAIN = ("explain", *TOPIC, "--resonance", 0)
ROLLOUT = ("rollout", "--brokers", KIP, "--current", "-", "--min-insync-replicas", 2)


class Drawn:
    """What a picture shows: its texts in order, and how many cells of each kind and strength there are."""

    def __init__(self, path: Path, *job: object, stdin: str = "") -> None:
        ended = podstripe(*job, "--plot", path, stdin=stdin)
        assert ended.out, ended.err
        self.svg = path.read_text(encoding="utf-8")
        root = ElementTree.fromstring(self.svg)
        assert root.tag == f"{SVG}svg"
        self.texts = [text.text or "" for text in root.iter(f"{SVG}text")]
        cells = [cell for cell in root.iter(f"{SVG}rect") if cell.find(f"{SVG}title") is not None]
        self.cells = Counter((cell.get("class"), float(cell.get("fill-opacity", 1))) for cell in cells)
        self.hints = [cell.findtext(f"{SVG}title") for cell in cells]


@pytest.fixture
def path(tmp_path: Path) -> Path:
    return tmp_path / "picture.svg"


class TestExplain:
    def test_leaders_and_followers_by_pod_rack_and_broker(self, path: Path) -> None:
        job = (*EXPLAIN, "--brokers", BROKERS, "--pods", DATA / "plan-costs/pods.json", *CANARY)
        drawn = Drawn(path, *job)
        assert drawn.texts[:2] == [
            "orders: replica placement",
            "20 partitions (2 isolated), 6 brokers, replication factor 3, seed 42",
        ]
        assert {"pod", "rack", "broker", "partition", "canary", "stable", "a", "b", "c", "18"} <= set(drawn.texts)
        assert "state" not in drawn.texts
        assert drawn.cells == {("replica", 1): 18, ("replica", 0.45): 36, ("isolated", 1): 2, ("isolated", 0.45): 4}
        rows = json.loads(podstripe(*job, "--json").out)["topics"][0]["partitions"]
        assert f"partition 9: broker {rows[9]['replicas'][0]['broker']} leads" in drawn.hints

    def test_a_fenced_broker_and_one_without_a_pod(self, path: Path) -> None:
        texts = Drawn(path, *EXPLAIN, "--brokers", FLEET, "--pods", FLEET_PODS, *CANARY).texts
        assert {"state", "fenced", "use1-az2", "-"} <= set(texts)

    def test_a_thousand_brokers_share_rows_by_rack(self, path: Path, tmp_path: Path) -> None:
        brokers = tmp_path / "brokers.json"
        rows = [{"id": id, "rack": f"r{id % 3}", "pod": "canary" if id < 100 else "stable"} for id in range(1000)]
        brokers.write_text(json.dumps(rows))
        job = overriding(*EXPLAIN, "--partitions", 10_000, "--brokers", brokers, *CANARY)
        drawn = Drawn(path, *job)
        assert "Only the first 400 of 10000 partitions are drawn; use --json for the full data." in drawn.texts
        assert drawn.texts.count("300 brokers") == 3
        # Every replica of those partitions has its cell: a rack holds one of each.
        assert drawn.cells.total() == 400 * 3
        assert len(drawn.svg) < 250_000

    def test_more_racks_than_rows(self, path: Path, tmp_path: Path) -> None:
        brokers = tmp_path / "brokers.json"
        brokers.write_text(json.dumps([{"id": id, "rack": f"r{id}", "pod": f"p{id % 2}"} for id in range(121)]))
        texts = Drawn(path, *EXPLAIN, "--brokers", brokers).texts
        assert {"p0", "61 brokers", "p1", "60 brokers"} <= set(texts) and "r1" not in texts

    def test_names_that_are_markup(self, path: Path, tmp_path: Path) -> None:
        brokers = tmp_path / "brokers.json"
        brokers.write_text(json.dumps([{"id": id, "rack": "<a&b>", "pod": "\"'\u0007"} for id in range(3)]))
        assert {"<a&b>", "\"'\\x07"} <= set(Drawn(path, *EXPLAIN, "--brokers", brokers).texts)


class TestBlastRadius:
    def test_it_is_the_one_in_the_docs(self, path: Path) -> None:
        topic = ("--topic", "orders", "--partitions", 200, "--replication-factor", 3, "--seed", 42)
        plan = podstripe("place", "--brokers", FLEET, *topic, "--reassignment-json").out
        job = ("blast-radius", "--brokers", FLEET, "--current", "-", "--intervals", "5,10,20,50", "--pod-sizes")
        drawn = Drawn(path, *job, "2,3,6,9", stdin=plan)
        assert drawn.texts[:2] == [
            "Exposure by canary interval and pod size",
            "30 brokers, 200 partitions, 600 replicas",
        ]
        # For each of four sizes.
        assert [drawn.texts.count(share) for share in ("20%", "10%", "5%", "2%")] == [4, 4, 4, 4]
        # The two that are the most even, 10 with 3 brokers and 5 with 6.
        assert drawn.texts.count("pod 20.0") == drawn.texts.count("most even") == 2
        assert drawn.texts.count("does not fit") == 4
        assert drawn.svg == (DATA.parents[1] / "docs/exposure.svg").read_text(encoding="utf-8")

    def test_topics_too_small_for_the_interval(self, path: Path) -> None:
        job = ("blast-radius", "--brokers", BROKERS, "--current", DESCRIBE, "--intervals", 100, "--pod-sizes", 3)
        assert "0%" in Drawn(path, *job).texts


class TestRollout:
    def test_each_broker_has_its_step(self, path: Path) -> None:
        plan = podstripe("place", "--brokers", KIP, *TOPIC, *CANARY, "--reassignment-json").out
        drawn = Drawn(path, *ROLLOUT, *CANARY, stdin=plan)
        assert drawn.texts[:2] == ["Broker restart order", "6 brokers, 6 steps, 0 must wait"]
        assert drawn.texts.index("canary") < drawn.texts.index("stable")
        # Each restarts alone: the canary partitions are two of twenty.
        assert (drawn.texts.count("10%"), drawn.texts.count("90%")) == (3, 3)

    def test_all_must_wait(self, path: Path) -> None:
        partition = {"partition": 0, "replicas": [1, 2, 3, 4, 5, 6], "leader": 1, "isr": [1, 2]}
        drawn = Drawn(path, *ROLLOUT, stdin=json.dumps({"topics": [{"name": "t", "partitions": [partition]}]}))
        assert drawn.texts[1] == "6 brokers, 4 steps, 2 must wait"
        assert drawn.texts.count("must wait") == 2


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("x.png", "expected a file whose name ends in .svg, got 'x.png'"),
        ("-", "expected a file whose name ends in .svg, got '-'"),
        ("missing/x.svg", "--plot missing/x.svg: No such file or directory"),
    ],
)
def test_files_that_cannot_be_written(name: str, message: str) -> None:
    for job in ((*EXPLAIN, "--brokers", KIP), ("blast-radius", "--brokers", BROKERS, "--current", DESCRIBE)):
        ended = podstripe(*job, "--plot", name)
        assert_one_line(ended.code, ended.out, ended.err)
        assert message in ended.err
    assert not Path(name).exists()
