"""`podstripe partition-for` and `podstripe assign`."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated, Literal

import podstripe

from ...typing import KeyHash
from ..errors import CommandError
from ..framework.cluster import ClusterOptions, CurrentFile, Source
from ..framework.command import REPORT, Result, command
from ..framework.groups import Only
from ..framework.options import argument, file, number, option
from ..framework.rules import CanaryInterval, ExemptOptions, RuleOptions
from ..framework.run import Run
from ..framework.topic_filter import TopicFilter

ClientRule = Annotated[RuleOptions, Only(CanaryInterval, ExemptOptions)]


@command(*REPORT)
def partition_for(
    run: Run,
    *,
    rule: ClientRule,
    key: Annotated[list[str] | None, argument("Record keys.", metavar="KEY")] = None,
    partitions: Annotated[int, number("--partitions", "Number of partitions in the topic.")],
    traffic: Annotated[
        Literal["canary", "other"] | None,
        option("--traffic", "Type of traffic that the keys belong to. [default: other]"),
    ] = None,
    grow_to: Annotated[
        int | None,
        number("--grow-to", "Show the share of keys that move if the topic grows to N partitions. Takes no KEY."),
    ] = None,
    hash: Annotated[
        KeyHash | None,
        option(
            "--hash",
            "Key hash: murmur2 (Java), crc32 (librdkafka) or murmur2-unsigned (Platformatic). [default: murmur2]",
            metavar="HASH",
        ),
    ] = None,
    preserve_keys: Annotated[
        bool | None,
        option(
            "--preserve-keys/--no-preserve-keys",
            "Redirect only the keys whose partition belongs to the other traffic, or hash all keys again. One is "
            "required if the rule splits the topic.",
        ),
    ] = None,
    topic: Annotated[str | None, option("--topic", "Topic name, to check for an exemption.", metavar="NAME")] = None,
) -> Result:
    """Show the partition for each key.

    The canary partitioner sends canary traffic to canary partitions and all other traffic to the remaining partitions.
    Also shows the share of keys that change partition when a producer adopts it.

    \b
    Examples:
      podstripe partition-for --partitions 20 --canary-interval 10 \\
          --preserve-keys order-1 order-2
      podstripe partition-for --partitions 20 --canary-interval 10 --grow-to 30
    """
    from ..reports.clients import write_growth, write_keys

    if grow_to is not None:
        if key or traffic:
            raise CommandError("--grow-to covers all keys and all traffic; omit the keys and --traffic")
        if preserve_keys:
            raise CommandError("--grow-to and --preserve-keys cannot be used together")
        growth = podstripe.key_growth(partitions, grow_to, topic=topic, **rule.arguments(run))
        return Result(growth, lambda page: write_growth(page, growth))
    if not key:
        raise run.missing("argument 'KEY' or option '--grow-to'")
    answer = podstripe.partition_for(
        key, partitions, traffic=traffic, hash=hash, preserve_keys=preserve_keys, topic=topic, **rule.arguments(run)
    )
    return Result(answer, lambda page: write_keys(page, answer, key, traffic or "other"))


@command(*REPORT)
def assign(
    run: Run,
    options: Annotated[ClusterOptions, Only(CurrentFile, Source, TopicFilter)],
    rule: ClientRule,
    members: Annotated[
        Path,
        file(
            "--members",
            "Group members: the output of kafka-consumer-groups --describe --members --verbose, or JSON: "
            '[{"id": "a", "clientId": "app-1", "partitions": {"orders": [0]}}].',
        ),
    ],
    assignor: Annotated[
        Literal["uniform", "range"] | None,
        option("--assignor", "Assignment strategy. [default: range, or uniform if --members shows a KIP-848 group]"),
    ] = None,
    canary_client_ids: Annotated[
        list[str] | None,
        option("--canary-client-id", "Client id prefix of canary members. Can be repeated.", metavar="PREFIX"),
    ] = None,
    canary_instance_ids: Annotated[
        list[str] | None,
        option("--canary-instance-id", "The group.instance.id of a canary member. Can be repeated.", metavar="ID"),
    ] = None,
) -> Result:
    """Assign partitions to consumer group members.

    Computes the assignment as Kafka's assignors do, but gives canary partitions to canary members and all other
    partitions to the remaining members. Also shows the blast radius of a bad canary client build. Use - as a FILE to
    read standard input.

    \b
    Examples:
      podstripe assign --current describe.txt --members members.txt \\
          --canary-interval 10 --canary-client-id canary-
    """
    from ..reports.clients import write_assigned

    cluster = options.load(run, "assignPartitions")
    assigned = podstripe.assign_partitions(
        run.read("members", "--members", members),
        current=cluster,
        **rule.arguments(run),
        assignor=assignor,
        canary_client_ids=canary_client_ids,
        canary_instance_ids=canary_instance_ids,
    )
    return Result(assigned, lambda page: write_assigned(page, assigned))
