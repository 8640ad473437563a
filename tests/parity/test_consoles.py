"""The responses of web consoles give the results of a snapshot with the same facts, and no gap in them looks fine."""

import json
import random
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest
from consoles import OFFSETS, Akhq, Json, KafkaUi, Redpanda, generate, snapshot

from podstripe import Cluster, PlacementError, RacksUnknownError, load, parse

CLUSTER = generate(1)
UI, REDPANDA, AKHQ = KafkaUi(CLUSTER), Redpanda(CLUSTER), Akhq(CLUSTER)
CONSOLES = [KafkaUi, Redpanda, Akhq]
REPLICAS = sum(len(row.replicas) for rows in CLUSTER.topics.values() for row in rows)
Console = type[KafkaUi | Redpanda | Akhq]


def arrangements(console: KafkaUi | Redpanda | Akhq, seed: int) -> list[list[Json]]:
    """Returns the same responses in every way that a program may pass them."""
    rest, pages = console.beside_topics(), console.pages()
    details = [console.topic(name) for name in console.cluster.topics]
    shuffled = random.Random(seed).sample([*rest, *pages], len(rest) + len(pages))
    return [
        [*rest, *pages],
        shuffled,
        [json.dumps(response) for response in shuffled],
        [*rest, pages],
        [*rest, json.dumps(pages, indent=2)],
        [*rest, *pages, pages[0]],
        [*rest, *details],
        [*rest, details],
        [*rest, *map(json.dumps, details)],
    ]


def essence(result: Json) -> Json:
    """Returns a result without the fields that describe its source. Only a snapshot states that it is complete."""
    # The origin of a plan has the ids of the cluster and its topics.
    plans = {key: result[key]["partitions"] for key in ("plan", "rollback") if key in result}
    of_source = ("notes", "notChecked", "overview", "clusterId")
    return {key: value for key, value in result.items() if key not in of_source} | plans


def plans(cluster: Cluster) -> Json:
    return [essence(json.loads(it.to_json())) for it in (cluster.drain(3), cluster.rebalance(), cluster.fix())]


def without_broker_errors(result: Json) -> Json:
    """Returns a result as it would be without these warnings, which it must have."""
    rest = {key: [it for it in result[key] if it["code"] != "BROKER_ERRORS"] for key in ("findings", "causes")}
    count = len(result["findings"]) - len(rest["findings"])
    assert count and result["verdict"] == "findings"
    counts = result["counts"] | {"warning": result["counts"]["warning"] - count}
    return result | rest | {"counts": counts, "verdict": "findings" if counts["error"] or counts["warning"] else "fine"}


def in_javascript(package: str, calls: Json, inputs: list[list[Json]]) -> Json:
    command = ["node", Path(__file__).with_name("consoles.mjs"), package, json.dumps(calls)]
    ran = subprocess.run(command, input=json.dumps(inputs), capture_output=True, text=True, timeout=300)
    assert ran.returncode == 0, ran.stderr
    return [[essence(result) for result in results] for results in json.loads(ran.stdout)]


def gaps(*inputs: Json) -> str:
    """Returns why a drain is partial. A saved copy of the cluster must agree."""
    cluster = load(*inputs)
    own, saved = (
        [finding.message for finding in loaded.drain(3, require_racks=False).findings if finding.code == "PARTIAL_VIEW"]
        for loaded in (cluster, load(cluster.to_json()))
    )
    assert bool(own) == bool(saved)
    return " | ".join(own)


def notes(*inputs: Json) -> str:
    return " | ".join(note.message for note in load(*inputs).notes)


@pytest.mark.parametrize("console", CONSOLES)
@pytest.mark.parametrize(("seed", "down"), [(1, None), (2, 5), (3, None)])
def test_plans_are_those_of_a_snapshot(console: Console, seed: int, down: int | None) -> None:
    cluster = generate(seed, down)
    expected = plans(load(snapshot(cluster)))
    assert expected[0]["moves"] and all(move["bytes"] for move in expected[0]["moves"])
    for inputs in arrangements(console(cluster), seed):
        results = plans(load(*inputs))
        if console is Redpanda and down:
            # Only this console reports that the stopped broker did not answer.
            results = [without_broker_errors(it) for it in results]
        assert results == expected


@pytest.mark.parametrize("package", ["podstripe", "podstripe-node", "podstripe/create"])
def test_javascript_gets_the_results_of_a_snapshot(package: str) -> None:
    calls = [["place", {"name": "new", "partitions": 12, "replicationFactor": 3}, {"seed": 1, "balance": True}]]
    if package != "podstripe/create":
        calls.append(["drain", 3])
    inputs = [each for console in CONSOLES for each in arrangements(console(CLUSTER), 1)]
    expected, *results = in_javascript(package, calls, [[snapshot(CLUSTER)], *inputs])
    assert results == [expected] * len(inputs)
    assert expected[1:] in ([], plans(load(snapshot(CLUSTER)))[:1])


@pytest.mark.parametrize("console", [UI, REDPANDA, AKHQ], ids=type)
def test_the_command_reads_files_of_responses(console: KafkaUi | Redpanda | Akhq, tmp_path: Path) -> None:
    files = {"brokers": console.brokers(), "current": console.pages()}
    if console is UI:
        files |= {"log-dirs": UI.log_dirs(), "racks": CLUSTER.racks}
    command = [str(Path(sys.executable).with_name("podstripe")), "drain", "--broker-list", "3", "--json"]
    for option, response in files.items():
        (tmp_path / option).write_text(json.dumps(response), encoding="utf-8")
        command += [f"--{option}", str(tmp_path / option)]
    ran = subprocess.run(command, capture_output=True, text=True, timeout=60)
    assert ran.stdout and "PARTIAL_VIEW" not in ran.stdout, ran.stderr
    assert json.loads(ran.stdout)["moves"] == plans(load(snapshot(CLUSTER)))[0]["moves"]


def test_a_missing_or_repeated_page_is_named() -> None:
    for console, expected in ((UI, "got 2 of 3 pages"), (AKHQ, "got 6 of 8 topics")):
        first, second, third = console.pages()
        assert gaps(console.brokers(), third, first, second) == ""
        for pages in ([first, second], [second, first, first]):
            assert expected in gaps(console.brokers(), *pages)
            assert expected in gaps(console.brokers(), json.dumps(pages))
        assert "more pages" in gaps(console.brokers(), parse(json.dumps(first)))


def test_empty_and_overlapping_pages_fill_no_gap() -> None:
    first, second, third = UI.pages()
    assert "got 2 of 3 pages" in gaps(UI.brokers(), first, second, {"pageCount": 3, "topics": []})
    shifted = {**third, "topics": [second["topics"][-1], third["topics"][0]]}
    assert "got 2 of 3 pages" in gaps(UI.brokers(), first, second, shifted)
    first, second, third = AKHQ.pages()
    assert "got 8 of 9 topics" in gaps(AKHQ.brokers(), {**first, "total": 9}, second, third)


def test_a_listing_without_internal_topics_is_partial() -> None:
    for console, advice in ((UI, "showInternal=true"), (AKHQ, "show=ALL")):
        for size in (3, 25):
            assert advice in gaps(console.brokers(), *console.pages(size, internal=False))
        assert advice in gaps(console.brokers(), console.topic("topic-1"), console.topic("topic-2"))
        assert gaps(console.brokers(), *console.pages(internal=False), console.topic(OFFSETS)) == ""
        assert gaps(snapshot(CLUSTER), console.topic("topic-1")) == ""
    # ACLs hide the same topics from the list of names.
    hidden = Redpanda(replace(CLUSTER, topics={"topic-1": CLUSTER.topics["topic-1"]}))
    for names in ([], [hidden.names()]):
        assert "lacks __consumer_offsets" in gaps(hidden.brokers(), hidden.details(), *names)


def test_a_topic_that_only_the_logs_show_is_a_gap() -> None:
    visible = KafkaUi(replace(CLUSTER, topics={name: it for name, it in CLUSTER.topics.items() if name != "topic-4"}))
    assert "lacks topic-4" in gaps(UI.brokers(), visible.pages(), UI.log_dirs())
    assert gaps(UI.brokers(), visible.pages(), [UI.log_dirs()[0], *visible.log_dirs()[1:]]) == ""


@pytest.mark.parametrize("console", [UI, REDPANDA, AKHQ], ids=type)
def test_reassignments_in_progress_are_not_checked(console: KafkaUi | Redpanda | Akhq) -> None:
    cluster = load(console.brokers(), *console.pages())
    for loaded, is_skipped in ((cluster, True), (load(cluster.to_json()), True), (load(snapshot(CLUSTER)), False)):
        assert (
            "reassignments in progress" in [it.what for it in loaded.drain(3, require_racks=False).not_checked]
        ) == is_skipped


def test_the_reassignments_of_redpanda_console_are_not_taken_for_replicas() -> None:
    for replicas in ([1], None):
        moving = {"partitionId": 0, "addingReplicas": [4], "removingReplicas": replicas, "replicas": replicas}
        listing = {"topics": [{"topicName": "topic-0", "partitions": [moving]}]}
        for given in (listing, json.dumps(listing)):
            with pytest.raises(PlacementError, match="list of reassignments lacks the replicas"):
                load(REDPANDA.brokers(), REDPANDA.details(), given)


def test_denied_configs_do_not_get_the_default_of_the_brokers() -> None:
    of_topics = {name: UI.configs(CLUSTER.configs(name)) for name in CLUSTER.topics} | {"topic-0": []}
    defaults = [UI.configs(CLUSTER.broker_configs(id) | {"min.insync.replicas": "2"}) for id in CLUSTER.racks]
    cluster = load(UI.brokers(), *UI.pages(), *defaults, {"topic": of_topics})
    for loaded in (cluster, load(cluster.to_json())):
        for result in (loaded.rollout(), loaded.audit()):
            assert any("may be higher than assumed" in finding.message for finding in result.findings)


@pytest.mark.parametrize(
    ("body", "kind"),
    [
        ([], "an empty list"),
        ({"message": "Not Found", "code": 404}, "an error response"),
        ("<!DOCTYPE html>\n<p>", "HTML"),
    ],
)
def test_the_body_of_a_failed_request_is_named(body: Json, kind: str) -> None:
    with pytest.raises(PlacementError, match=rf"inputs\[1\].*{kind}"):
        load(UI.brokers(), body)


@pytest.mark.parametrize("query", ["show=ALL&search=o", "show=HIDE_STREAM"])
def test_the_links_of_akhq_show_a_filter(query: str) -> None:
    assert "with a filter" in gaps(AKHQ.brokers(), *AKHQ.pages(query=query))


def test_topics_that_are_only_named_need_their_details() -> None:
    for names in (REDPANDA.names(), json.dumps(REDPANDA.names())):
        with pytest.raises(PlacementError, match=r"partitions of 8 topics.*/api/operations/topic-details"):
            load(REDPANDA.brokers(), names).drain(3)
        found = gaps(REDPANDA.brokers(), names, REDPANDA.topic(OFFSETS), REDPANDA.topic("topic-1"))
        assert "6 topics" in found and "/api/operations/topic-details" in found


def test_a_topic_or_partition_with_an_error_is_a_gap() -> None:
    details = REDPANDA.details()
    details["topics"][0] = {"topicName": OFFSETS, "error": "not authorized", "partitions": None}
    assert OFFSETS in gaps(REDPANDA.brokers(), details)
    details = REDPANDA.details()
    rows = details["topics"][1]["partitions"]
    rows[-1] = {"id": rows[-1]["id"], "partitionError": "no leader", "replicas": None, "partitionLogDirs": None}
    assert f"may be offline: topic-0-{rows[-1]['id']}" in gaps(REDPANDA.brokers(), details)
    assert "PARTIAL_VIEW" in [finding.code for finding in load(REDPANDA.brokers(), details).audit().findings]


def test_a_size_with_an_error_is_unknown() -> None:
    details = REDPANDA.details()
    for log in details["topics"][1]["partitions"][0]["partitionLogDirs"]:
        log.update(size=-1, error="timed out")
    cluster = load(REDPANDA.brokers(), details)
    assert cluster.summary.sizes == REPLICAS - 3
    moves = cluster.drain(CLUSTER.topics["topic-0"][0].replicas[0]).moves
    assert [(move.topic, move.partition) for move in moves if move.bytes is None] == [("topic-0", 0)]
    assert "3 errors; first: timed out" in notes(REDPANDA.brokers(), details)
    assert "disk failed" in notes(UI.brokers(), [{"name": "/other", "error": "disk failed", "topics": []}])


def test_a_replica_in_two_directories_counts_once() -> None:
    dirs = UI.log_dirs()
    topic = dirs[0]["topics"][0]
    copy = {"name": "/new", "error": None, "topics": [{**topic, "partitions": [{**topic["partitions"][0], "size": 1}]}]}
    cluster = load(UI.brokers(), UI.pages(), [copy, *dirs])
    assert list(cluster.replicas) == list(load(UI.brokers(), UI.pages(), dirs).replicas)
    assert load(cluster.to_json()).summary.sizes == REPLICAS
    assert "listed twice" in notes([copy, *dirs])


def test_sizes_without_directories_do_not_replace_those_of_known_disks() -> None:
    expected = json.loads(load(snapshot(CLUSTER)).to_json())["logDirs"]
    for inputs in ([snapshot(CLUSTER), REDPANDA.details()], [REDPANDA.details(), snapshot(CLUSTER)]):
        saved = json.loads(load(*inputs).to_json())["logDirs"]
        assert saved == expected


def test_an_unusable_fact_is_noted_until_another_response_has_it() -> None:
    for request in ("/brokers/logdirs", "/topics/NAME/config", "no rack"):
        assert request in notes(UI.brokers(), UI.pages())
        assert request not in notes(*UI.beside_topics(), UI.pages())
    assert "sums of sizes" in notes(REDPANDA.brokers())
    assert "/api/topics-configs" in notes(REDPANDA.names(), REDPANDA.details())
    assert "not used" not in notes(*REDPANDA.beside_topics(), REDPANDA.details())


def test_missing_racks_and_configs_stay_unknown() -> None:
    cluster = load(UI.brokers(), UI.pages())
    with pytest.raises(RacksUnknownError):
        cluster.drain(3)
    assert "RACKS_UNKNOWN" in cluster.drain(3, require_racks=False).findings
    configs = REDPANDA.topic_configs()
    configs["topicDescriptions"][1].update(configEntries=[], error={"code": 29})
    inputs = (REDPANDA.cluster_info(), REDPANDA.details(), configs)
    assert "could not read the configs of topic-0" in notes(*inputs)
    assert [topic.name for topic in load(*inputs).topics if topic.configs is None] == ["topic-0"]
    with pytest.raises(PlacementError, match="do not name their topic or broker"):
        load(UI.brokers(), UI.configs(CLUSTER.configs("topic-0")))


@pytest.mark.parametrize("name", ["results", "topics", "partitions", "id"])
def test_configs_by_topic_may_have_any_name_and_an_empty_list_is_unknown(name: str) -> None:
    rows = CLUSTER.topics[OFFSETS]
    ui = KafkaUi(replace(CLUSTER, topics={"denied": rows, name: rows}))
    configs = {"topic": {"denied": [], name: ui.configs({"min.insync.replicas": "3"})}}
    for given in (configs, json.dumps(configs)):
        topics = load(ui.brokers(), ui.pages(), given).topics
        assert {topic.name: topic.configs for topic in topics} == {"denied": None, name: {"min.insync.replicas": "3"}}


def test_other_responses_have_the_same_facts() -> None:
    expected = plans(load(snapshot(CLUSTER)))
    partitions = [AKHQ.topic(name)["partitions"] for name in CLUSTER.topics]
    logs = [[AKHQ.log(name, row, id) for name, row in CLUSTER.logs(id)] for id in CLUSTER.racks]
    configs = [{"topicDescription": each} for each in REDPANDA.topic_configs()["topicDescriptions"]]
    of_brokers = [{"brokerConfigs": UI.configs(CLUSTER.broker_configs(id))} for id in CLUSTER.racks]
    with_racks = [{**broker, "rack": CLUSTER.racks[broker["id"]]} for broker in UI.brokers()]
    for inputs in (
        [*AKHQ.beside_topics(), *partitions],
        [UI.brokers(), AKHQ.pages(), *configs],
        [UI.brokers(), UI.pages(), *logs, *configs, *of_brokers],
        [{"brokers": with_racks, "topics": REDPANDA.details()["topics"]}, *configs],
        [{"brokers": REDPANDA.brokers()}, parse(json.dumps(REDPANDA.details())), *configs],
    ):
        assert plans(load(*inputs)) == expected
        assert plans(load(*(json.dumps(it) if isinstance(it, list | dict) else it for it in inputs))) == expected
