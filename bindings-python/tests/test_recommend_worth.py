"""`recommend` says whether isolation is worth it, and its advice works."""

import re

import pytest
from sized_clusters import cluster_of, stock
from test_balance import GB, brokers_in, snapshot

from podstripe import Topic, load

OFFSETS = [([1 + at % 3, 1 + (at + 1) % 3, 1 + (at + 2) % 3], 1000) for at in range(50)]


def short(racks, counts, **options):
    return cluster_of(racks, stock(racks, counts, **options) | {"__consumer_offsets": OFFSETS})


def finding(choice, code):
    return next((it for it in choice.findings if it.code == code), None)


def test_a_pod_for_one_partition_loses_to_one_that_is_barely_over_the_limit():
    best = short("abcabc", [1] * 20 + [3] * 19 + [6] * 21 + [12]).recommend().choices[0]
    assert (best.interval, best.coverage.topics.part) == (6, 22)
    assert "10.7% of the partitions" in finding(best, "EXPOSURE_TOO_HIGH").message


def test_few_canaries_come_first_with_a_limit_that_does_better():
    cluster = short("abcabc", [1, 3, 3] * 15 + [12, 12])
    first = cluster.recommend().choices[0].findings[0]
    assert (first.code, first.severity) == ("LITTLE_BENEFIT", "warning") and "only 2 of 47 topics" in first.message
    assert "grow topics such as t1, t10, t11 to 10 partitions" in first.message and "moves no data" in first.message
    limit, interval, topics = map(
        int, re.search(r"to (\d+)% and use interval (\d+), which covers (\d+)", first.message).groups()
    )
    better = cluster.recommend(max_exposure_percent=limit).choices[0]
    assert (better.interval, better.coverage.topics.part) == (interval, topics)
    assert not finding(better, "LITTLE_BENEFIT") and not finding(better, "EXPOSURE_TOO_HIGH")


def test_a_few_long_topics_that_use_the_pod_are_only_an_info():
    best = short("abcabc", [1] * 40 + [100, 100]).recommend().choices[0]
    assert finding(best, "LITTLE_BENEFIT").severity == "info"


def test_a_pod_that_raises_the_exposure_says_so_and_names_a_limit_that_lowers_it():
    # The oldest brokers are so full that a small pod does not raise the fullest disk.
    old = {f"old-{name}": rows for name, rows in stock("abc" * 10, [3] * 200).items()}
    cluster = cluster_of("abc" * 70, old | stock("abc" * 70, [12] * 100 + [120] * 10))
    best = cluster.recommend(pod_size=3).choices[0]
    assert best.after.partitions.part > best.before.partitions.part
    assert (best.findings[0].code, best.findings[0].severity) == ("LITTLE_BENEFIT", "warning")
    (limit,) = re.search(r"lower the limit to (\d+)%", best.findings[0].message).groups()
    better = cluster.recommend(pod_size=3, max_exposure_percent=int(limit)).choices[0]
    assert better.after.partitions.part < 0.75 * better.before.partitions.part


def test_new_brokers_that_hold_nothing_are_no_reason_against_isolation():
    best = cluster_of("abc" * 3, stock("abcabc", [12] * 20)).recommend().choices[0]
    assert best.pod_brokers == (7, 8, 9) and not finding(best, "LITTLE_BENEFIT")


@pytest.mark.parametrize("size", [1000, GB])
def test_the_longest_of_the_intervals_that_cover_the_same_topics_wins(size):
    for seed in range(5):
        assert (
            short("abc" * 3, [1] * 24 + [3] * 24 + [6] * 12, size=size, seed=seed).recommend().choices[0].interval == 6
        )


def test_each_alternative_names_the_figure_that_decided():
    best, *others = short("abc" * 3, [1, 1, 3, 3, 3, 6, 6, 12] * 6).recommend().choices
    wider, spare = (next(it for it in others if it.tradeoff == name) for name in ("mostTopics", "spareBroker"))
    assert best.drawback is None and "11.4% of the partitions" in wider.drawback
    assert spare.drawback == "it puts more load on the fullest broker" and spare.score > best.score
    assert spare.score > best.score


@pytest.mark.parametrize(
    ("counts", "verdict"),
    [([12] * 60, None), ([1, 3, 3] * 20, "are not enough"), ([1, 3, 3] * 15 + [12], "allow a pod, but only 1 of 46")],
)
def test_advice_to_add_brokers_is_checked(counts, verdict):
    topics = stock("abc", counts)
    (advice,) = cluster_of("abc", topics).recommend().findings
    assert "Add 1 broker in rack a and 1 broker in rack b and 1 broker in rack c" in advice.message
    assert verdict in advice.message if verdict else advice.message.endswith("rack c")
    assert bool(cluster_of("abcabc", topics).recommend().choices) == (verdict != "are not enough")


def test_the_brokers_that_full_disks_call_for_are_enough():
    topics = stock("abcabc", [12] * 14, size=10 * GB)
    (advice,) = cluster_of("abcabc", topics).recommend().findings
    (each,) = re.search(r"add (\d+) brokers? in each rack", advice.message).groups()
    assert "not enough" not in advice.message and cluster_of("abc" * (2 + int(each)), topics).recommend().choices


@pytest.mark.parametrize("topics", [{}, {"__consumer_offsets": OFFSETS}])
@pytest.mark.parametrize(("brokers", "size"), [(6, 3), (9, 3), (30, 4), (120, 12)])
def test_a_cluster_without_topics_gets_a_pod_that_later_topics_fit(topics, brokers, size):
    cluster = cluster_of("abc" * (brokers // 3), topics)
    best = cluster.recommend().choices[0]
    assert (len(best.pod_brokers), best.pod_racks, best.interval) == (size, 3, 10)
    assert "assumes a replication factor of 3" in best.findings[0].message
    rows = cluster.adopt(best).place([Topic("first", 10, 3)], balance=True).topics["first"].replicas
    assert [set(row) <= set(best.pod_brokers) for row in rows] == [False] * 9 + [True]


@pytest.mark.parametrize(("size", "warns"), [(1000, False), (GB, True)])
def test_the_growth_of_tiny_data_is_no_finding(size, warns):
    best = short("abcabc", [12] * 20, size=size).recommend().choices[0]
    assert bool(finding(best, "DISK_GROWTH")) == warns


def test_a_stopped_broker_that_new_ones_cannot_replace_is_named():
    text = snapshot(brokers_in("aabbcc", fenced=[1]), stock("aabbcc", [1, 3, 3] * 20))
    stopped, advice = load(text, voters=[1000]).recommend().findings
    assert (stopped.code, stopped.severity) == ("OFFLINE_BROKER", "warning")
    assert advice.message.endswith("In any case, broker 1 must be running") and "accept" not in advice.message


def test_three_replicas_are_never_blamed():
    topics = stock("aaabbc", [12] * 10) | {f"two{at}": [([1, 4], GB)] * 12 for at in range(11)}
    assert cluster_of("aaabbc", topics).recommend().findings[0].message.endswith("Add 1 broker in rack c")
