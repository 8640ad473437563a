"""The options that lift the errors of `apply` and `deploy`, as the command and the library spell them."""

from __future__ import annotations

from dataclasses import dataclass

from . import ApplyStep, DeployStep


@dataclass(frozen=True)
class Consent:
    """The way to go on despite an error. Each text completes the sentence "pass ..."."""

    for_command: str
    for_library: str


def _switch(name: str, when: str) -> Consent:
    return Consent(f"--{name.replace('_', '-')} {when}", f"{name}=True {when}")


_UNCONTAINED = _switch("allow_uncontained", "to deploy anyway")
_FEWER_RACKS = _switch("allow_fewer_racks", "if partitions may be in fewer racks than before")
_OF_ANY_RUN = {
    "RULE_CONFLICT": _switch("ignore_cluster_rule", "to use your own settings; or remove them, or publish them"),
    "RUN_UNFINISHED": _switch("cancel", "to end it"),
}

FOR_APPLY = _OF_ANY_RUN | {
    "REPLICATION_FACTOR_CHANGE": _switch("allow_replication_factor_change", "if the change is intended"),
    "ISOLATION_BROKEN": _switch("allow_isolation_violations", "if that is intended"),
    "MOVE_BLOCKS_WRITES": _switch("allow_blocked_writes", "if these writes may fail during the copy"),
    "DISK_FULL": Consent("--max-disk-percent to raise the limit", "max_disk_percent to raise the limit"),
    "RACKS_NARROW": _FEWER_RACKS,
    "REDUNDANCY_REDUCED": _FEWER_RACKS,
    "SUSPECT_BROKER": _switch("allow_suspect_leaders", "if its build is known to be good"),
    "DRAINED_BROKER": _switch("allow_retiring_brokers", "if that broker is to stay in the cluster"),
    "LEASE_UNAVAILABLE": _switch("allow_uncoordinated", "if nobody makes another plan before that broker is removed"),
}
FOR_DEPLOY = _OF_ANY_RUN | {
    "RESTART_NEEDS_DOWNTIME": _switch("allow_downtime", "to restart them anyway"),
    "ISOLATION_BROKEN": Consent(
        "--internal-topics to isolate if it has skipped those; or --allow-uncontained to deploy anyway",
        "internal_topics=True to isolate if it has skipped those; or allow_uncontained=True to deploy anyway",
    ),
    "NO_ISOLATED_PARTITION": _UNCONTAINED,
    "QUORUM_IN_POD": _UNCONTAINED,
    "HAND_BACK_UNAVAILABLE": _UNCONTAINED,
    "CANARY_NOT_DEPLOYED": Consent(
        "--leader-canary, or --pod NAME to choose the first pod, or --allow-uncontained, without --soak, --check or "
        "--canary-only, to restart without a canary",
        "leader_canary=True, or pod_order to choose the first pod, or allow_uncontained=True to restart without one",
    ),
    "PROBE_UNAVAILABLE": Consent(
        "--no-probe to deploy without testing the brokers as a client",
        "probe=False to deploy without testing the brokers as a client",
    ),
    "LEASE_UNAVAILABLE": _switch("allow_uncoordinated", "if nobody else changes this cluster meanwhile"),
    "SUSPECT_BROKER": _switch("retry", "if the fault is gone and that journal is lost"),
}


def consents(step: ApplyStep | DeployStep) -> dict[str, Consent]:
    """Returns the options that lift the errors of a step, by code."""
    known = FOR_APPLY if isinstance(step, ApplyStep) else FOR_DEPLOY
    is_creation = isinstance(step, ApplyStep) and step.is_creation
    return {
        it.code: known[it.code]
        for it in step.findings
        if it.severity == "error" and it.code in known
        # With brokers, this code means that the canary pod is down.
        if not (it.code == "CANARY_NOT_DEPLOYED" and it.brokers)
        # A new placement follows the rule at no cost.
        if not (it.code == "ISOLATION_BROKEN" and is_creation)
    }
