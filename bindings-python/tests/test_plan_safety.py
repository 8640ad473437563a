"""What a plan must report about racks, pods, special topics and single volumes."""

import json
import random
from collections import Counter

import pytest

import podstripe

GB = 10**9
CANARY = podstripe.Canary("canary", 2)
TIERED = {"remote.storage.enable": "true"}


def brokers(racks, pods=None):
    """Returns brokers 1, 2, ... with one letter per rack, and c, s, o, t or - per pod."""
    names = {"c": "canary", "s": "stable", "o": "other", "t": "third", "-": None}
    rows = zip(racks, pods or "-" * len(racks), strict=True)
    return [{"id": id, "rack": rack, "pod": names[pod]} for id, (rack, pod) in enumerate(rows, 1)]


def topic(*lists, name="t", configs=None):
    partitions = [{"partition": at, "replicas": ids} for at, ids in enumerate(lists)]
    return [{"name": name, "configs": configs or {}, "partitions": partitions}]


def plan(*lists, **fields):
    return {"partitions": [{"topic": "t", "partition": at, "replicas": ids, **fields} for at, ids in enumerate(lists)]}


def messages(result):
    return {finding.code: finding.message for finding in result.findings}


def test_a_pod_that_is_a_whole_rack_reduces_redundancy():
    cluster, current = brokers("aaabbcc", "cccssss"), topic([1, 4, 6], [2, 5, 7], configs={"min.insync.replicas": "2"})
    planned = podstripe.isolate(cluster, current, canary=CANARY)
    assert messages(planned)["REDUNDANCY_REDUCED"] == (
        "2 partitions would span fewer racks, and 1 partition could now go offline if one rack fails, "
        "and 2 partitions could now fall below min.insync.replicas if one rack fails: t-0, t-1"
    )
    assert planned.verdict == "findings"
    checked = podstripe.validate(planned.plan, brokers=cluster, current=current, canary=CANARY)
    assert "REDUNDANCY_REDUCED" in messages(checked)


@pytest.mark.parametrize("seed", range(40))
def test_no_plan_loses_a_rack_silently(seed):
    draw = random.Random(seed)
    racks = "".join(draw.choices("abc", k=9))
    cluster = brokers(racks, "cccssssss")
    lists = [draw.sample(range(1, 10), 3) for _ in range(4)]
    request = {"brokers": cluster, "current": topic(*lists), "canary": CANARY}

    def spread(ids):
        return len({racks[id - 1] for id in ids})

    for planned in (
        podstripe.isolate(**request),
        podstripe.drain(**request, broker_ids=[4, 5]),
        podstripe.rebalance(**request),
        podstripe.change_replication_factor(**request, replication_factor=2),
    ):
        named = " ".join(
            each.message for each in planned.findings if each.code in ("REDUNDANCY_REDUCED", "RACKS_NARROW")
        )
        lost = {row.partition for row in planned.moves if spread(row.after) < min(spread(row.before), len(row.after))}
        assert all(f"t-{partition}" in named for partition in lost)
        assert lost or "REDUNDANCY_REDUCED" not in messages(planned)


def test_a_correct_isolation_counts_the_partitions_that_fail_with_each_pod():
    current = topic([1, 2, 6], [1, 5, 6], [1, 2, 3], configs={"min.insync.replicas": "2"})
    planned = podstripe.isolate(brokers("abcabc", "sssccc"), current, canary=CANARY)
    assert (planned.verdict, planned.counts["info"]) == ("fine", 1)
    assert messages(planned)["POD_DEPENDENCY"] == (
        "a failure of pod canary would then take 1 partition offline instead of 0; "
        "a failure of pod stable would then take 2 partitions offline instead of 1"
    )


def test_the_pod_counts_are_those_of_impact_when_replicas_are_out_of_sync():
    members = brokers("abcabcab", "ssscccss")
    members[6]["fenced"] = True
    current = topic([7, 5, 6], [1, 5, 6], [1, 2, 3], [1, 2, 3], [1, 2, 3], [1, 2, 3])
    current[0]["partitions"][1]["isr"] = [5, 6]
    cluster = podstripe.load(brokers=members, current=current, canary=CANARY)
    planned = cluster.isolate()
    exposure = cluster.impact(planned, exposed_brokers=[4, 5, 6]).exposure
    assert (exposure.before.offline, exposure.after.offline) == (2, 3)
    assert "pod canary would then take 3 partitions offline instead of 2" in messages(planned)["POD_DEPENDENCY"]


@pytest.mark.parametrize(
    ("pods", "before", "after", "severity"),
    [
        ("sssooocc", [1, 2, 4], [1, 2, 3], "warning"),
        ("ssootcc-", [1, 3, 5], [1, 2, 5], "warning"),
        # With two pods for three replicas, one must hold two.
        ("sssooocc", [1, 4, 7], [1, 2, 4], "info"),
        ("sssooocc", [1, 2, 4], [1, 4, 5], "info"),
        ("ssssssc-", [1, 2, 7], [1, 2, 3], "info"),
        ("ssssssc-", [1, 2, 8], [1, 2, 3], "info"),
        ("sssooocc", [1, 2, 4], [5, 2, 3], None),
        ("sssooocc", [1, 2, 3], [1, 2, 4], None),
    ],
)
def test_depending_on_one_pod_is_a_warning_if_the_rules_allow_better(pods, before, after, severity):
    request = {"brokers": brokers("a" * 8, pods), "current": topic(before), "canary": CANARY}
    checked = podstripe.validate(plan(after), **request, min_insync_replicas=2)
    found = [finding for finding in checked.findings if finding.code == "POD_DEPENDENCY"]
    assert [finding.severity for finding in found] == [severity] * bool(severity)
    assert any("which no rule requires: t-0" in finding.message for finding in found) == (severity == "warning")


@pytest.mark.parametrize(
    ("pods", "partition", "before", "severity"),
    [
        ("sssccc--", 1, [4, 5, 6], "error"),
        ("sssccc--", 0, [1, 2, 3], "error"),
        # The replica had no pod before either.
        ("sssccc--", 1, [4, 5, 7], "warning"),
        # The pod is too small without such brokers.
        ("ss-ccc--", 0, [1, 2, 4], "warning"),
        ("ssscc---", 1, [4, 5, 1], "warning"),
    ],
)
def test_a_broker_without_a_pod_is_an_error_only_if_the_pod_has_enough(pods, partition, before, severity):
    row = {"topic": "t", "partition": partition, "replicas": [*before[:2], 8]}
    request = {"brokers": brokers("abcabccc", pods), "current": topic(before, before), "canary": CANARY}
    findings = podstripe.validate({"partitions": [row]}, **request).findings
    assert [it.severity for it in findings if it.code == "PODLESS_BROKER"] == [severity]


def test_isolation_onto_brokers_without_a_pod_is_incomplete():
    planned = podstripe.isolate(brokers("abcabc", "---ccc"), topic([1, 2, 3], [1, 2, 3]), canary=CANARY)
    [finding] = planned.findings
    assert (finding.code, finding.brokers, planned.verdict) == ("PODLESS_BROKERS", (1, 2, 3), "findings")
    assert podstripe.isolate(brokers("abcabc", "---ccc"), topic([1, 2, 3], [4, 5, 6]), canary=CANARY).verdict == "fine"


@pytest.mark.parametrize(
    ("name", "is_shared"),
    [
        ("__remote_log_metadata", True),
        ("connect-offsets", True),
        ("mm2-offsets.east.internal", True),
        ("_schemas", True),
        ("connection-status", False),
    ],
)
def test_a_shared_topic_is_named_when_it_enters_a_pod(name, is_shared):
    request = {"brokers": brokers("aa", "sc"), "current": topic([1], [1], name=name)}
    assert ("SHARED_TOPIC_ISOLATED" in messages(podstripe.isolate(**request, canary=CANARY))) == is_shared
    exempt = {"pod": "canary", "interval": 2, "exempt": {"topics": [name]}}
    assert not podstripe.isolate(**request, canary=exempt).findings


@pytest.mark.parametrize(("target", "is_reported"), [([1, 3], False), ([2, 1], False), ([1, 4], True), ([1], True)])
def test_a_constrained_topic_must_keep_its_racks(target, is_reported):
    current = topic([1, 2], configs={"confluent.placement.constraints": '{"version":1}'})
    checked = podstripe.validate(plan(target), brokers=brokers("abbc"), current=current)
    assert ("PLACEMENT_CONSTRAINT" in messages(checked)) == is_reported


def test_a_tiered_partition_is_not_given_to_a_leader_that_is_down():
    cluster = brokers("abca")
    cluster[1]["fenced"] = True
    planned = podstripe.drain(cluster, topic([1, 2, 3], configs=TIERED), broker_ids=[1], kafka_version="4.4")
    assert planned.plan.partitions[0].replicas == (3, 4, 2)


def test_fill_moves_followers_of_tiered_topics_and_says_so():
    current = topic(*[[1, 2, 3], [2, 3, 1], [3, 1, 2]] * 4, configs=TIERED)
    planned = podstripe.fill(brokers("aaaa"), current, broker_ids=[4])
    assert (planned.summary.replicas_added, planned.summary.preferred_leader_changes) == (9, 0)
    assert "TIERED_FOLLOWERS" in messages(planned)


def two_volumes(moving, first, second):
    """Returns a cluster in which broker 1 has the `moving` sizes, and broker 2 has two volumes of 1,000 GB."""
    dirs, lists = {1: [], 2: []}, []
    for id, path, sizes in ((1, "/d", moving), (2, "/d1", first), (2, "/d2", second)):
        logs = [{"partition": f"t-{at}", "size": size * GB} for at, size in enumerate(sizes, len(lists))]
        lists += [[id]] * len(sizes)
        dirs[id].append(
            {"logDir": path, "totalBytes": 1000 * GB, "usableBytes": (1000 - sum(sizes)) * GB, "logs": logs}
        )
    log_dirs = json.dumps([{"broker": id, "logDirs": own} for id, own in dirs.items()])
    return {"brokers": brokers("aa"), "current": topic(*lists), "log_dirs": log_dirs}


def test_new_replicas_go_to_the_directory_with_the_fewest_logs():
    request = two_volumes([100] * 4, [800], [1] * 8)
    planned = podstripe.drain(**request, broker_ids=[1])
    for result in (planned, podstripe.batches(**request, plan=planned.plan, max_partitions=1)):
        assert "/d1 of broker 2 would reach 120%" in messages(result)["DISK_FULL"]
    assert "DISK_FULL" not in messages(podstripe.validate(plan(*[[2]] * 4, log_dirs=["/d2"]), **request))


@pytest.mark.parametrize("seed", range(40))
def test_no_plan_overfills_a_volume_silently(seed):
    draw = random.Random(seed)
    moving, *volumes = ([draw.randint(1, 990 // count) for _ in range(count)] for count in draw.sample(range(1, 9), 3))
    planned = podstripe.drain(**two_volumes(moving, *volumes), broker_ids=[1])
    volumes.sort(key=sum, reverse=True)
    for size in moving:
        min(volumes, key=len).append(size)
    counts = Counter(finding.code for finding in planned.findings)
    assert counts["DISK_FULL"] == (max(map(sum, volumes)) > 1000)


def test_rebalance_names_a_full_directory_that_it_cannot_relieve():
    planned = podstripe.rebalance(**two_volumes([500], [950], [50]))
    assert messages(planned)["DIRECTORY_SKEW"] == "on broker 2, log directory /d1 is 95% full while /d2 is 5% full"


@pytest.mark.parametrize(
    ("sizes", "expected"),
    [
        ((900, 900, 50), {}),
        ((500, 950, 50), {"DIRECTORY_SKEW": "on broker 2, log directory /d1 is 95% full while /d2 is 5% full"}),
        ((500, 950, 910), {"DIRECTORY_NEARLY_FULL": "on broker 2, log directory /d1 is 95% full, /d2 is 91% full"}),
        ((950, 50, 60), {"DIRECTORY_NEARLY_FULL": "on broker 1, log directory /d is 95% full"}),
    ],
)
def test_audit_checks_each_volume(sizes, expected):
    audit = podstripe.audit(**two_volumes(*([size] for size in sizes)))
    warnings = {it.code: it.message for it in audit.findings if it.severity != "info"}
    assert ("DISK_USE_HIGH" in messages(audit)) == (not expected)
    assert (warnings, audit.verdict) == (expected, "findings" if expected else "fine")
    assert "disk capacity" not in [check.what for check in audit.not_checked]
    remedies = [cause.advice for cause in audit.causes if "between the directories" in cause.advice]
    assert len(remedies) == ("DIRECTORY_SKEW" in expected) and all("no planner does" in each for each in remedies)


def test_audit_says_when_a_capacity_is_unknown():
    request = two_volumes([500], [50], [60])
    for unknown in ({"log_dirs": None}, {"brokers": brokers("aaa")}):
        assert "disk capacity" in [check.what for check in podstripe.audit(**request | unknown).not_checked]
