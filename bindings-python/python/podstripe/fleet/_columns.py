"""The columns of the table, in their order. A value that is not known is null."""

from __future__ import annotations

from typing import Literal, NamedTuple

Kind = Literal["text", "integer", "number", "flag"]
Value = str | int | float | bool | None


class Column(NamedTuple):
    """The name, type and description of a column."""

    name: str
    kind: Kind
    says: str


COLUMNS = (
    Column("cluster", "text", "snapshot file name without its extension"),
    Column("brokers", "integer", "number of brokers"),
    Column("racks", "integer", "number of racks"),
    Column("topics", "integer", "number of topics"),
    Column("partitions", "integer", "number of partitions"),
    Column("replicas", "integer", "number of replicas"),
    Column("interval", "integer", "choice: canary interval"),
    Column("pod_size", "integer", "choice: number of brokers in the pod"),
    Column("replication_factor", "integer", "choice: target replication factor, if any"),
    Column("seed", "integer", "choice: seed (the first of several with best_of), if all topics are reassigned"),
    Column("best_of", "integer", "choice: number of seeds tried"),
    Column("spread", "text", "choice: controller or grouped, if set"),
    Column("plan", "flag", "choice: whether the row evaluates the cluster's own plan"),
    Column(
        "fits",
        "flag",
        "whether the cluster has enough brokers and disk space for the choice; null after any other error",
    ),
    Column("error_code", "text", "error code, if the row has no results"),
    Column("error", "text", "error message"),
    Column("pod_brokers", "text", "comma-separated ids of the pod's brokers"),
    Column("pod_racks", "integer", "number of racks in the pod"),
    Column("chosen_seed", "integer", "seed of the most balanced placement"),
    Column("verdict", "text", "fine or findings"),
    Column("findings", "text", "comma-separated finding codes"),
    Column("canary_partitions", "integer", "number of canary partitions"),
    Column("topics_without", "integer", "topics too small to have a canary partition"),
    Column("reached_now", "integer", "partitions with a replica in the pod before the plan"),
    Column("reached", "integer", "partitions with a replica in the pod after the plan (the blast radius)"),
    Column("reached_percent", "number", "reached, as a percentage of all partitions"),
    Column("led", "integer", "partitions that the pod leads after the plan"),
    Column("below_min_isr", "integer", "partitions that reject acks=all writes while the whole pod is down"),
    Column("misplaced", "integer", "partitions that still violate the rule after the plan, such as internal topics"),
    Column("partitions_moved", "integer", "partitions with a replica to copy"),
    Column("replicas_moved", "integer", "replicas to copy"),
    Column("bytes_moved", "integer", "bytes to copy; null if sizes are unknown"),
    Column("sizes_unknown", "integer", "moved partitions of unknown size, not counted in bytes_moved"),
    Column("preferred_leader_changes", "integer", "partitions whose preferred leader changes"),
    Column("most_replicas_in_pod", "integer", "maximum replicas per broker in the pod, after the plan"),
    Column("most_replicas_outside", "integer", "maximum replicas per broker outside the pod, after the plan"),
    Column("pod_bytes", "integer", "size of the pod's replicas under the rule; null if sizes are unknown"),
    Column("pod_disk_percent", "number", "disk use of the pod under the rule; null if capacities are unknown"),
    Column("other_disk_percent", "number", "the same for the brokers outside the pod"),
)

Row = dict[str, Value]
"""A row by the names of its columns; those that are missing are null."""

LARGEST = 2**63 - 1
"""The largest number that a table can hold."""
