"""`podstripe enforce`."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Annotated

from ...kafka._admin import Admin, Connect
from ..errors import FOUND, CommandError, naming
from ..framework.completion import topic_names
from ..framework.groups import Without
from ..framework.options import FILTERS, LIMITS, OUTPUT, bytes_of, file, number, option, seconds
from ..framework.run import Run
from ..framework.session import (
    AcceptLosses,
    AllowFewerRacks,
    IgnoreClusterRule,
    Session,
    changing,
    interruptible,
    message_of,
)
from ..framework.shared import RunThrottle, Yes, throttle_arguments
from ..io.files import read_document
from ..io.live import DEFAULT_SECONDS, connected


@dataclass(frozen=True)
class Limits:
    """The limits of the moves, by the names of the library's arguments."""

    max_bytes: Annotated[
        int | None,
        option(
            "--max-bytes",
            "Byte budget for copying, which refills within an hour. [default: 1GB]",
            LIMITS,
            metavar="BYTES",
            parser=bytes_of,
        ),
    ] = None
    max_moves_per_broker: Annotated[
        int | None, number("--max-moves-per-broker", "Replicas that a broker sends, and receives, at a time.", LIMITS)
    ] = None
    max_disk_percent: Annotated[
        int | None, number("--max-disk-percent", "Highest allowed disk use. [default: 90]", LIMITS)
    ] = None
    max_wait_seconds: Annotated[
        int | None, seconds("--max-wait", "End a run when no move can progress for this long. [default: 15m]", LIMITS)
    ] = None


@changing
def enforce(
    *,
    yes: Annotated[bool, option("--yes", "Move partitions. Without it, only report.", short="-y")] = False,
    once: Annotated[bool, option("--once", "Apply at most one plan, then exit.")] = False,
    poll_seconds: Annotated[int | None, seconds("--poll-interval", "Time between two polls. [default: 2s]")] = None,
    journal: Annotated[Path | None, file("--journal", "State of the current run. [default: enforce.journal]")] = None,
    exclude_topics: Annotated[
        list[str] | None, topic_names("--exclude-topic", "Neither move nor count this topic. Can be repeated.", FILTERS)
    ] = None,
    internal_topics: Annotated[
        bool, option("--internal-topics", "Also move Kafka's internal topics.", FILTERS)
    ] = False,
    metrics_port: Annotated[
        int | None,
        number("--metrics-port", "Serve Prometheus metrics. Needs prometheus-client.", OUTPUT, metavar="PORT"),
    ] = None,
    metrics_host: Annotated[
        str | None, option("--metrics-host", "Address for the metrics. [default: 127.0.0.1]", OUTPUT, metavar="HOST")
    ] = None,
    ignore_cluster_rule: IgnoreClusterRule = False,
    accept_changes: AcceptLosses = None,
    allow_fewer_racks: AllowFewerRacks = False,
    throttle: RunThrottle = None,
    limits: Limits,
    session: Annotated[Session, Without(Yes)],
) -> int:
    """Keep new topics under the rules.

    Changes the cluster, but only with --yes. Watches for new topics and added partitions, plans as isolate does and
    moves them as apply does, within a byte budget. Waits while the cluster is unhealthy, and leaves other reassignments
    alone. Follows the rule that the cluster has published, if there is one. Logs lines of JSON.

    \b
    Examples:
      podstripe enforce --bootstrap-server b:9092
      podstripe enforce --bootstrap-server b:9092 --pods pods.json \\
          --canary-name canary --canary-interval 10 --yes
      podstripe enforce --bootstrap-server b:9092 ... --once --yes
    \b
    Exit codes: 0 compliant, 1 not compliant (both with --once),
    2 bad input, no permission or no connection, 130 interrupted.
    """
    from ..reports.enforce import EnforceLog

    if metrics_host is not None and metrics_port is None:
        raise CommandError("--metrics-host needs --metrics-port")
    if limits.max_bytes == 0:
        raise CommandError("--max-bytes: expected at least 1 byte")
    if poll_seconds is not None and not 1 <= poll_seconds <= 3600:
        raise CommandError(f"--poll-interval: expected 1s to 1h, got {poll_seconds}s")
    run, cluster, journal = Run("enforce"), session.cluster, journal or Path("enforce.journal")
    rules = cluster.rules.arguments(run)
    optional = vars(limits) | {
        "pods": run.read("pods", "--pods", cluster.pods, read_document),
        "racks": run.read("racks", "--racks", cluster.racks, read_document),
        "kafka_version": cluster.kafka_version,
        "cluster_id": cluster.source.cluster_id,
        "exclude_topics": exclude_topics,
        "accept_changes": accept_changes,
        "poll_seconds": poll_seconds,
        "metrics_port": metrics_port,
        "metrics_host": metrics_host,
    }
    log, names = EnforceLog(), run.names | {"journal": str(journal)}
    with interruptible(log.advice), naming(names), _connecting(session) as connect:
        from ...kafka import ExecutionError, enforce as watch

        try:
            event = watch(
                connect,
                journal,
                yes=yes and not session.dry_run,
                once=once,
                internal_topics=internal_topics,
                ignore_cluster_rule=ignore_cluster_rule,
                allow_fewer_racks=allow_fewer_racks,
                raise_errors=False,
                progress=log.write,
                timeout=session.timeout or DEFAULT_SECONDS,
                **throttle_arguments(throttle),
                **rules,
                **cluster.marks.arguments(),
                **{name: value for name, value in optional.items() if value is not None},
            )
        except ExecutionError as error:
            message = f"{message_of(error)}; {log.advice()}" if log.is_unfinished else message_of(error)
            raise CommandError(message, code="EXECUTION_FAILED") from error
    return 0 if event.status == "compliant" else FOUND


@contextmanager
def _connecting(session: Session) -> Iterator[Connect]:
    """Connects, and yields a function that returns that client at its first call and a new one at each later call."""
    connection = partial(connected, session.server, session.command_config, session.timeout)
    with connection() as first, ExitStack() as later:
        unused = [first.admin]

        def connect() -> Admin:
            later.close()
            return unused.pop() if unused else later.enter_context(connection()).admin

        yield connect
