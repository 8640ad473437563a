"""Which groups the watch on the traffic follows, and what it says of the others."""

import asyncio
from types import SimpleNamespace

import pytest
from kafka.protocol.admin import DescribeClusterRequest, DescribeClusterResponse, ListGroupsRequest, ListGroupsResponse
from kafka.protocol.consumer import OffsetFetchResponse

from podstripe import _native, probe_step
from podstripe._reads import PROBES
from podstripe.kafka._execute.observer import _hidden_facts
from podstripe.kafka._probe.commits import Commits

DENIED = 30


def decoded(response, version):
    return type(response).decode(response.encode(version=version), version=version)


def watched(groups, *, preferred=(), sees_any_group=True, operations=()):
    """Returns the groups of the last round and the warning. `groups` has the protocol types of each of two brokers."""

    async def ask(broker, request):
        if isinstance(request, ListGroupsRequest):
            return decoded(ListGroupsResponse(groups=[(*it, "Stable") for it in groups[broker].items()]), 4)
        if isinstance(request, DescribeClusterRequest):
            return decoded(DescribeClusterResponse(authorized_operations=set(operations)), 0)
        if request.group_id in PROBES:
            return OffsetFetchResponse(error_code=0 if sees_any_group else DENIED)
        topic = OffsetFetchResponse.OffsetFetchResponseTopic
        row = topic.OffsetFetchResponsePartition(partition_index=9, committed_offset=5, metadata="")
        return OffsetFetchResponse(topics=[topic(name="orders", partitions=[row])])

    commits = Commits(ask)
    commits.preferred = preferred
    for _ in range(6):
        found = {}
        for broker in commits.plan(range(len(groups))):
            asyncio.run(commits.read(broker, {"orders": [9]}, found))
    return {it["group"] for it in found["orders"]}, commits.problem


def test_streams_groups_are_watched_and_share_groups_are_mentioned():
    groups = {"plain": "consumer", "wordcount": "streams", "manual": "", "workers": "connect"}
    assert watched([groups]) == ({"plain", "wordcount", "manual"}, None)
    assert watched([groups | {"queue": "share"}])[1] == "share groups are not watched"


def test_the_groups_of_the_baseline_replace_others_at_the_limit():
    groups = [{f"group-{number}": "consumer" for number in range(200)}, {"billing": "consumer"}]
    assert "billing" not in watched(groups)[0]
    found, problem = watched(groups, preferred={"billing", "group-199"})
    assert (len(found), {"billing", "group-199"} <= found) == (100, True)
    assert problem == "only 100 groups are watched, which is the limit"


@pytest.mark.parametrize(("operations", "is_hidden"), [((), True), ((7,), True), ((7, 8), False)])
def test_a_user_who_may_not_list_all_groups_is_warned(operations, is_hidden):
    _, problem = watched([{"plain": "consumer"}], sees_any_group=False, operations=operations)
    assert str(problem).startswith("Kafka hides the groups") == is_hidden


def test_a_user_who_may_not_see_all_topics_is_warned():
    reader = SimpleNamespace(_hidden_topics=lambda _: {"secret"}, unknown=[])
    rows = [{"partition": id, "leader": 1 + id, "replicas": [1 + id], "isr": [1 + id]} for id in range(2)]
    cluster = {"brokers": [{"id": 1}, {"id": 2}], "topics": [{"name": "orders", "partitions": rows}]}
    snapshot, step = _native.call("snapshot", cluster | _hidden_facts(reader, {"orders"})), None
    for second in range(0, 63, 3):
        ends = [{"partition": id, "leader": 1 + id, "end": 20 * second} for id in range(2)]
        offsets = step and [{"at_millis": second * 1000, "topics": [{"topic": "orders", "partitions": ends}]}]
        options = {"started": 0, "canaries": [2], "watches_traffic": True, "memory": step and step.memory}
        step = probe_step(snapshot, second, offsets=offsets, **options)
    assert step.evidence.traffic.message.endswith(", but some traffic may not be watched")
    assert step.evidence.warnings[0].startswith("Kafka hides the topics that this user may not describe")
