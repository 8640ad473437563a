"""The options that each command's help lists first. A command with only a few options needs no entry."""

from __future__ import annotations

_SOURCE = ("--bootstrap-server", "--snapshot")
_RULE = ("--pods", "--canary-name", "--canary-interval")
_TOPIC = ("--topic", "--partitions", "--replication-factor")
_SELECTION = ("--broker-list", "--pod", "--rack")

COMMON_OPTIONS: dict[str, tuple[str, ...]] = {
    "snapshot": (*_SOURCE, "--output", "--redact", *_RULE),
    "audit": (*_SOURCE, *_RULE, "--fail-on", "--ignore"),
    "blast-radius": (*_SELECTION, *_SOURCE, "--pods"),
    "can-restart": (*_SOURCE, "--wait", "--allow-downtime"),
    "strays": (*_SOURCE, "--current", "--log-dirs"),
    "topic-hash": (*_SOURCE, "--topic", "--groups"),
    "place": (*_TOPIC, "--total-partitions", "--topics-file", "--balance", "--bootstrap-server", "--save"),
    "explain": (*_TOPIC, "--seed", "--bootstrap-server", *_RULE),
    "recommend": (*_SOURCE, "--max-exposure", "--write"),
    "preflight": (*_SOURCE, *_RULE),
    "fleet": ("--intervals", "--pod-sizes", "--output"),
    "rollout": (*_SOURCE, *_RULE, "--at-once"),
    "isolate": (*_SOURCE, *_RULE, "--max-bytes", "--save"),
    "drain": (*_SELECTION, "--to", *_SOURCE, "--save"),
    "fill": (*_SELECTION, *_SOURCE, "--max-bytes", "--save"),
    "rebalance": (*_SOURCE, "--max-bytes", "--max-moves", "--save"),
    "fix": (*_SOURCE, "--internal-topics", "--save"),
    "change-replication-factor": ("--replication-factor", "--topic", *_SOURCE, "--save"),
    "balance-leaders": (*_SOURCE, "--measure-writes", "--broker-list", "--internal-topics", "--save"),
    "generate": (*_SOURCE, "--topic", "--broker-list", "--seed", "--save"),
    "validate": (*_SOURCE, *_RULE, "--fail-on"),
    "diff": ("--half", "--brokers", "--topic"),
    "impact": (*_SOURCE, "--throttle", *_RULE),
    "publish": ("--bootstrap-server", *_RULE, "--retiring", "--withdraw", "--dry-run", "--yes"),
    "apply": ("--bootstrap-server", "--throttle", "--measure-writes", "--dry-run", "--yes", "--cancel"),
    "enforce": ("--bootstrap-server", "--yes", "--throttle", "--max-bytes", "--once"),
    "deploy": ("--bootstrap-server", "--exec", "--undo", "--soak", "--canary-only", "--dry-run", "--yes", "--cancel"),
    "probe": ("--bootstrap-server", "--duration", "--broker-list", "--save-baseline", "--baseline"),
    "batches": (*_SOURCE, "--max-moves-per-broker", "--max-bytes", "--output-dir"),
    "rollback": (*_SOURCE, "--current", "--output"),
    "elect": (*_SOURCE, "--plan", "--output"),
    "partition-for": ("--partitions", "--canary-interval", "--traffic", "--preserve-keys"),
    "assign": ("--members", *_SOURCE, "--canary-interval", "--canary-client-id"),
    "show": (*_SOURCE, "--topic", "--half"),
}
