"""What `audit`, `rollout` and a drain say about the controller quorum."""

import json

import pytest
from test_balance import brokers_in, snapshot

from podstripe import apply_step, load

TOPICS = {"t": [([1, 2], 5), ([2, 3], 5), ([3, 4], 5), ([4, 1], 5)]}


def cluster(voters, lagging=(), racks="abab"):
    """Returns a cluster whose partitions survive the failure of any one rack."""
    parts = json.loads(snapshot(brokers_in(racks), TOPICS))
    return load(parts | {"quorum": {"voters": voters, "lagging": list(lagging)}})


def severities(result):
    return [it.severity for it in result.findings if it.code == "QUORUM_AT_RISK"]


@pytest.mark.parametrize(
    ("voters", "racks", "vital"),
    [
        ([1, 2, 3], "abab", "rack a"),
        ([1, 2, 4], "abab", "rack b"),
        ([1, 2, 3], "abcd", None),
        ([2], "abab", "broker 2"),
        ([3, 101], "abab", "broker 3"),
        ([1, 101, 102], "abab", None),
        ([], "abab", None),
    ],
)
def test_audit_names_the_failure_that_takes_the_majority(voters, racks, vital):
    audit = cluster(voters, racks=racks).audit()
    assert severities(audit) == (["info"] if vital else [])
    assert (f"if {vital} fails, the controller quorum loses" in str(audit)) == bool(vital)
    assert audit.overview.headline.startswith("fine, but needs attention: controller quorum" if vital else "fine")


@pytest.mark.parametrize("lagging", [[], [103]])
def test_audit_warns_of_voters_that_are_behind(lagging):
    assert severities(cluster([101, 102, 103], lagging).audit()) == (["warning"] if lagging else [])


@pytest.mark.parametrize(
    ("facts", "is_checked"),
    [
        ({}, False),
        ({"quorum": {"voters": [101]}}, False),
        ({"quorum": {"voters": [101], "lagging": []}}, True),
        ({"quorum": {"voters": []}}, True),
    ],
)
def test_audit_says_if_it_cannot_check_the_quorum(facts, is_checked):
    audit = load(json.loads(snapshot(brokers_in("abab"), TOPICS)) | facts).audit()
    assert any("controller" in it.what for it in audit.overview.not_checked) != is_checked


@pytest.mark.parametrize(
    ("voters", "is_checked"), [([101, 102, 103], False), ([1, 101, 102], False), ([1, 2, 3], True), ([101], True)]
)
def test_audit_says_that_the_racks_of_dedicated_controllers_are_unknown(voters, is_checked):
    text = str(cluster(voters).audit())
    assert ("not checked: whether the controller quorum survives a rack failure" in text) != is_checked


@pytest.mark.parametrize(("broker", "topics", "expected"), [(3, None, ["info"]), (4, None, []), (3, ["t"], [])])
def test_retiring_a_voter_says_to_keep_it_running(broker, topics, expected):
    before = cluster([1, 2, 3])
    planned = before.drain([broker], topics=topics)
    assert severities(planned) == expected
    assert severities(apply_step(before.to_json(), 0, plan=planned, first=True)) == expected


@pytest.mark.parametrize(
    ("voters", "lagging", "restarted"),
    [
        ([101, 102, 103], [103], {1, 2, 3, 4}),
        ([101, 102, 103], [102, 103], set()),
        # The output of --status marks both followers, although only one of them may be behind.
        ([1, 2, 3], [2, 3], set()),
    ],
)
def test_no_broker_restarts_without_a_known_majority(voters, lagging, restarted):
    order = cluster(voters, lagging).rollout()
    assert {id for step in order.steps for id in step.brokers} == restarted
    assert severities(order) == ([] if restarted else ["warning"])


@pytest.mark.parametrize(
    ("voters", "lagging"), [([1, 2, 3], (3,)), ([1, 2], ()), ([1, 3, 4], (3,)), ([1, 2, 4], None), ([], None)]
)
def test_naming_the_voters_keeps_what_is_known_of_their_lag(voters, lagging):
    named = load(cluster([1, 2, 3], [3]), voters=voters)
    assert json.loads(named.to_json())["quorum"]["lagging"] == (None if lagging is None else list(lagging))
    assert ("warning" in severities(named.audit())) == bool(lagging)
