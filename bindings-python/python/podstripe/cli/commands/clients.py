"""`podstripe partition-for` and `podstripe assign`."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated, Literal

import typer

from ... import assign_partitions, key_growth, partition_for as partitions_of
from ...typing import KeyHash
from ..errors import CommandError
from ..framework.command import Result, command
from ..framework.options import TOPICS, integer
from ..framework.request import Given
from ..io.files import name_of, read_text

Keys = Annotated[list[str] | None, typer.Argument(metavar="KEY", help="Keys of records.", show_default=False)]
Partitions = Annotated[
    int, typer.Option("--partitions", metavar="N", parser=integer, help="How many partitions the topic has.")
]
Traffic = Annotated[
    Literal["canary", "other"] | None,
    typer.Option("--traffic", help="Whose records: those of canary clients, or of all others. Default: other."),
]
GrowTo = Annotated[
    int | None,
    typer.Option(
        "--grow-to",
        metavar="N",
        parser=integer,
        help="Instead of keys: show how many keys move if the topic grows to N partitions.",
    ),
]
Hash = Annotated[
    KeyHash | None,
    typer.Option(
        "--hash",
        metavar="HASH",
        help="The client's key hash: murmur2 (Java; default), crc32 (librdkafka) or murmur2-unsigned (Platformatic).",
    ),
]
PreserveKeys = Annotated[
    bool, typer.Option("--preserve-keys", help="Redirect only the keys whose partition belongs to the other traffic.")
]


@command(takes=("canary_interval",), ending=("as_json", "everything"))
def partition_for(
    given: Given,
    *,
    key: Keys = None,
    partitions: Partitions,
    traffic: Traffic = None,
    grow_to: GrowTo = None,
    hash: Hash = None,
    preserve_keys: PreserveKeys = False,
) -> Result:
    """Show which partitions keys go to.

    Producers that keep to the canary's split send canary traffic to canary partitions only, and all other traffic to
    the others. Also shows the share of all keys that change partition when a producer adopts the partitioner.

    \b
    Examples:
      podstripe partition-for --partitions 20 --canary-interval 10 \\
          --preserve-keys order-1 order-2
      podstripe partition-for --partitions 20 --canary-interval 10 --grow-to 30
    """
    from ..reports.clients import write_growth, write_keys

    if grow_to is not None:
        if key or traffic:
            raise CommandError("--grow-to speaks of all keys and all traffic; leave out keys and --traffic")
        if preserve_keys:
            raise CommandError("--grow-to and --preserve-keys cannot be used together")
        growth = key_growth(partitions, grow_to, **given.request)
        return Result(growth, lambda page: write_growth(page, growth))
    if not key:
        raise CommandError("Missing argument 'KEY' or option '--grow-to'; see podstripe partition-for --help")
    answer = partitions_of(key, partitions, traffic=traffic, hash=hash, preserve_keys=preserve_keys, **given.request)
    return Result(answer, lambda page: write_keys(page, answer, key, traffic or "other"))


Members = Annotated[
    Path,
    typer.Option(
        "--members",
        metavar="FILE",
        help="The members of the group: what kafka-consumer-groups --describe --members --verbose prints, or JSON: "
        '[{"id": "a", "clientId": "app-1", "partitions": {"orders": [0]}}].',
    ),
]
Assignor = Annotated[
    Literal["uniform", "range"] | None,
    typer.Option("--assignor", help="The group's assignor: group.remote.assignor. Default: uniform."),
]
ClientIds = Annotated[
    list[str] | None,
    typer.Option("--canary-client-id", metavar="PREFIX", help="What client ids of canary members begin with."),
]
InstanceIds = Annotated[
    list[str] | None,
    typer.Option("--canary-instance-id", metavar="ID", help="The group.instance.id of a canary member."),
]


@command(
    needs=("current",),
    takes=("canary_interval", *TOPICS),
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
    """Show which partitions a group's members get.

    As the group coordinator assigns them (KIP-848), with canary members kept to canary partitions and all other members
    to the rest. Also what a bad build of the canary clients reaches. A FILE may be - for standard input.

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
