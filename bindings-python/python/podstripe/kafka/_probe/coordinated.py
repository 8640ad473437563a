"""The tests that need a coordinator: a transaction, and a consumer group of the classic protocol."""

from __future__ import annotations

import os
import time
from collections.abc import Callable
from contextlib import suppress
from operator import attrgetter
from typing import Any

from kafka import errors
from kafka.protocol.admin import DeleteGroupsRequest
from kafka.protocol.consumer import (
    JoinGroupRequest,
    LeaveGroupRequest,
    OffsetCommitRequest,
    OffsetFetchRequest,
    SyncGroupRequest,
)
from kafka.protocol.consumer.metadata import ConsumerProtocolAssignment, ConsumerProtocolSubscription
from kafka.protocol.producer import AddPartitionsToTxnRequest, EndTxnRequest, InitProducerIdRequest

from .._requests import check
from .connection import Connection, Failure, during
from .session import RECORD_BYTES, Session, batch_of, verify

SECONDS = 15
"""The time limit of a test. By default, a coordinator delays a group's first rebalance by 3 seconds."""
SESSION_MILLIS = 45_000
"""The default of Kafka's consumer."""
LOADING = errors.CoordinatorLoadInProgressError.errno
BUSY = (LOADING, errors.ConcurrentTransactionsError.errno)
GONE_OR_DENIED = (0, errors.GroupIdNotFoundError.errno, errors.GroupAuthorizationFailedError.errno)


class Loading(Failure):
    """A new coordinator is still reading its state, which says nothing about its build."""


async def _ask(connection: Connection, request: Any, code_of: Callable[[Any], int] = attrgetter("error_code")) -> Any:
    """Repeats a request while the coordinator is busy. Returns the response, unless it is another error."""
    while (code := code_of(response := await connection.ask(request))) in BUSY and connection.has_time:
        await connection.loop.sleep(0.1)
    if code == LOADING:
        raise Loading("timeout", "the coordinator is loading")
    check(0 if code == errors.MemberIdRequiredError.errno else code)
    return response


async def transaction(session: Session, coordinator: Connection, id: str, partition: int) -> None:
    """Commits a record, and checks that it can be read with `read_committed`."""
    session.allow(SECONDS)
    coordinator.allow(SECONDS)
    with during("begin"):
        begun = await _ask(
            coordinator, InitProducerIdRequest(transactional_id=id, transaction_timeout_ms=SECONDS * 1000)
        )
        producer, epoch = begun.producer_id, begun.producer_epoch
        topics = [AddPartitionsToTxnRequest.AddPartitionsToTxnTopic(name=session.topic, partitions=[partition])]
        request = AddPartitionsToTxnRequest(
            v3_and_below_transactional_id=id,
            v3_and_below_producer_id=producer,
            v3_and_below_producer_epoch=epoch,
            v3_and_below_topics=topics,
            max_version=3,
        )
        await _ask(
            coordinator,
            request,
            lambda it: it.results_by_topic_v3_and_below[0].results_by_partition[0].partition_error_code,
        )
    batch = batch_of(os.urandom(RECORD_BYTES), 0, (producer, epoch), 0, transactional=True)
    with during("write"):
        offset = await session.write(partition, batch, id)
    with during("commit"):
        end = EndTxnRequest(
            transactional_id=id, producer_id=producer, producer_epoch=epoch, committed=True, max_version=4
        )
        await _ask(coordinator, end)
    with during("read"):
        # The coordinator writes the marker after it has answered.
        while not (result := await session.read(partition, offset, committed=True)).records:
            await session.loop.sleep(0.05)
    if any(aborted.first_offset == offset for aborted in result.aborted_transactions or ()):
        raise Failure("lost", f"the committed transaction at offset {offset} is aborted")
    verify(result.records, offset, batch)


async def group(session: Session, id: str, partition: int, undeleted: set[str]) -> None:
    """Joins a group, commits an offset and reads it back. Then it leaves the group and deletes it.

    The id stays in `undeleted` if that fails, as when the coordinator restarts.
    """
    session.allow(SECONDS)
    undeleted.add(id)
    member = ""
    try:
        with during("join"):
            joined = await _join(session, id, member)
            member = joined.member_id
            if joined.error_code:
                joined = await _join(session, id, member)
            await _assign(session, id, joined, partition)
        with during("commit"):
            await _commit(session, id, joined, partition)
    finally:
        with suppress(Failure), during("leave"):
            session.allow()
            members = [LeaveGroupRequest.MemberIdentity(member_id=member, group_instance_id=None)]
            await session.ask(LeaveGroupRequest(group_id=id, member_id=member, members=members))
            (result,) = (await session.ask(DeleteGroupsRequest(groups_names=[id]))).results
            if result.error_code in GONE_OR_DENIED:
                undeleted.discard(id)


async def _join(session: Session, id: str, member: str) -> Any:
    subscription = ConsumerProtocolSubscription(version=0, topics=[session.topic], user_data=b"").encode()
    request = JoinGroupRequest(
        group_id=id,
        session_timeout_ms=SESSION_MILLIS,
        rebalance_timeout_ms=4_000,
        member_id=member,
        group_instance_id=None,
        protocol_type="consumer",
        protocols=[JoinGroupRequest.JoinGroupRequestProtocol(name="range", metadata=bytes(subscription))],
    )
    return await _ask(session, request)


async def _assign(session: Session, id: str, joined: Any, partition: int) -> None:
    owned = ConsumerProtocolAssignment(version=0, assigned_partitions=[(session.topic, [partition])], user_data=b"")
    assignment = SyncGroupRequest.SyncGroupRequestAssignment(
        member_id=joined.member_id, assignment=bytes(owned.encode())
    )
    request = SyncGroupRequest(
        group_id=id,
        generation_id=joined.generation_id,
        member_id=joined.member_id,
        group_instance_id=None,
        protocol_type="consumer",
        protocol_name="range",
        assignments=[assignment],
    )
    await _ask(session, request)


async def _commit(session: Session, id: str, joined: Any, partition: int) -> None:
    offset, topic = int(time.time()), OffsetCommitRequest.OffsetCommitRequestTopic
    row = topic.OffsetCommitRequestPartition(partition_index=partition, committed_offset=offset, committed_metadata="")
    request = OffsetCommitRequest(
        group_id=id,
        generation_id_or_member_epoch=joined.generation_id,
        member_id=joined.member_id,
        topics=[topic(name=session.topic, partitions=[row])],
        max_version=9,
    )
    await _ask(session, request, lambda it: it.topics[0].partitions[0].error_code)
    wanted = [OffsetFetchRequest.OffsetFetchRequestTopic(name=session.topic, partition_indexes=[partition])]
    response = await _ask(session, OffsetFetchRequest(group_id=id, topics=wanted, max_version=7))
    (stored,) = response.topics[0].partitions
    check(stored.error_code)
    if stored.committed_offset != offset:
        raise Failure("lost", f"the group committed offset {offset}, and has {stored.committed_offset}")
