"""`podstripe partition-for` and `podstripe assign`."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated, Literal

import typer

from ... import assign_partitions, key_growth, partition_for as partitions_of
from ...typing import KeyHash
from ..errors import CommandError
from ..framework.command import Result, command
from ..framework.options import EXEMPT, TOPICS, integer
from ..framework.request import Given
from ..io.files import name_of, read_text

Keys = Annotated[list[str] | None, typer.Argument(metavar="KEY", help="Record keys.", show_default=False)]
Partitions = Annotated[
    int, typer.Option("--partitions", metavar="N", parser=integer, help="Number of partitions in the topic.")
]
Traffic = Annotated[
    Literal["canary", "other"] | None,
    typer.Option("--traffic", help="Type of traffic that the keys belong to. [default: other]"),
]
GrowTo = Annotated[
    int | None,
    typer.Option(
        "--grow-to",
        metavar="N",
        parser=integer,
        help="Show the share of keys that move if the topic grows to N partitions. Takes no KEY.",
    ),
]
Hash = Annotated[
    KeyHash | None,
    typer.Option(
        "--hash",
        metavar="HASH",
        help="Key hash: murmur2 (Java), crc32 (librdkafka) or murmur2-unsigned (Platformatic). [default: murmur2]",
    ),
]
Topic = Annotated[str | None, typer.Option("--topic", metavar="NAME", help="Topic name, to check for an exemption.")]
PreserveKeys = Annotated[
    bool, typer.Option("--preserve-keys", help="Redirect only the keys whose partition belongs to the other traffic.")
]


@command(takes=("canary_interval", *EXEMPT), ending=("as_json", "everything"))
def partition_for(
    given: Given,
    *,
    key: Keys = None,
    partitions: Partitions,
    traffic: Traffic = None,
    grow_to: GrowTo = None,
    hash: Hash = None,
    preserve_keys: PreserveKeys = False,
    topic: Topic = None,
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
        growth = key_growth(partitions, grow_to, topic=topic, **given.request)
        return Result(growth, lambda page: write_growth(page, growth))
    if not key:
        raise CommandError("Missing argument 'KEY' or option '--grow-to'; see podstripe partition-for --help")
    answer = partitions_of(
        key, partitions, traffic=traffic, hash=hash, preserve_keys=preserve_keys, topic=topic, **given.request
    )
    return Result(answer, lambda page: write_keys(page, answer, key, traffic or "other"))


Members = Annotated[
    Path,
    typer.Option(
        "--members",
        metavar="FILE",
        help="Group members: the output of kafka-consumer-groups --describe --members --verbose, or JSON: "
        '[{"id": "a", "clientId": "app-1", "partitions": {"orders": [0]}}].',
    ),
]
Assignor = Annotated[
    Literal["uniform", "range"] | None,
    typer.Option("--assignor", help="Server-side assignor (group.remote.assignor). [default: uniform]"),
]
ClientIds = Annotated[
    list[str] | None,
    typer.Option("--canary-client-id", metavar="PREFIX", help="Client id prefix of canary members. Can be repeated."),
]
InstanceIds = Annotated[
    list[str] | None,
    typer.Option(
        "--canary-instance-id", metavar="ID", help="The group.instance.id of a canary member. Can be repeated."
    ),
]


@command(
    needs=("current",),
    takes=("canary_interval", *EXEMPT, *TOPICS),
    cluster=("current",),
    ending=("as_json", "everything"),
)
def assign(
    given: Given,
    *,
    members: Members,
    assignor: Assignor = None,
    canary_client_id: ClientIds = None,
    canary_instance_id: InstanceIds = None,
) -> Result:
    """Assign partitions to consumer group members.

    Computes the assignment as the group coordinator does (KIP-848), but gives canary partitions to canary members and
    all other partitions to the remaining members. Also shows the blast radius of a bad canary client build. Use - as a
    FILE to read standard input.

    \b
    Examples:
      podstripe assign --current describe.txt --members members.txt \\
          --canary-interval 10 --canary-client-id canary-
    """
    from ..reports.clients import write_assigned

    given.names["members"] = name_of(members)
    assigned = assign_partitions(
        read_text("--members", members),
        **given.request,
        assignor=assignor,
        canary_client_ids=canary_client_id,
        canary_instance_ids=canary_instance_id,
    )
    return Result(assigned, lambda page: write_assigned(page, assigned))
