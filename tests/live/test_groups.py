"""When the epoch of a consumer group moves: KIP-1101, as `impact` predicts it."""

from __future__ import annotations

import json
from typing import Any

import records
from cluster import until
from shell import Shell


def epoch(shell: Shell) -> int:
    lines: list[str] = []

    def is_shown() -> bool:
        """A coordinator that is busy gives a sentence in place of the table."""
        state = shell("kafka-consumer-groups.sh --describe --group billing --state --verbose --bootstrap-server $KAFKA")
        lines[:] = state.strip().splitlines()
        return len(lines) == 2

    until("the group's state is shown", is_shown)
    heading, row = (line.split() for line in lines)
    # From the right: the coordinator's address and id are two words under one heading.
    return int(row[heading.index("GROUP-EPOCH") - len(heading)])


def predicted(shell: Shell, options: str = "") -> dict[str, Any]:
    """What `impact` says of plan.json and the group."""
    shell.describe()
    inputs = "--brokers brokers.txt --current describe.txt --log-dirs log-dirs.txt --groups groups.json"
    # With two replicas and min ISR 2, every plan for the topic has a warning.
    [group] = shell.json(f"podstripe impact plan.json {inputs} {options} --fail-on error")["groups"]
    assert isinstance(group, dict)
    return group


def test_a_group_s_epoch_moves_when_impact_says_so(shell: Shell) -> None:
    (shell.folder / "groups.json").write_text(json.dumps([{"id": "billing", "type": "consumer", "topics": ["events"]}]))
    shell("kafka-topics.sh --create --topic events --replica-assignment 1:2,2:1 --bootstrap-server $KAFKA")
    records.write(shell.cluster.bootstrap, "events", partitions=2, each=400)

    with records.Member(shell.cluster.bootstrap, "billing", "events"):
        listing = "kafka-consumer-groups.sh --list --state Stable --bootstrap-server $KAFKA"
        until("the group is stable", lambda: "billing" in shell(listing))
        at = epoch(shell)

        def reaches(bumps: int) -> None:
            nonlocal at
            at += bumps
            until(f"the group's epoch is {at}", lambda: epoch(shell) >= at)
            assert epoch(shell) == at

        # Brokers 1 and 4 are in one rack.
        for what, replicas, starts, finishes in (
            ("to another rack", [1, 3], 1, 1),
            ("within the rack", [4, 3], 1, 1),
            ("reordered", [3, 4], 0, 0),
        ):
            shell.plan(events={0: replicas})
            group = predicted(shell)
            assert (group["onStart"], group["onFinish"], group["maxBumps"]) == (starts, finishes, starts + finishes), (
                what
            )
            shell.start_slowly()
            reaches(starts)
            shell.complete_quickly()
            reaches(finishes)

        shell.plan(events={0: [3, 2]})
        shell.start_slowly()
        reaches(1)
        group = predicted(shell, "--cancel")
        assert group["maxBumps"] == 1
        shell.reassign("--cancel")
        reaches(1)

        group = predicted(shell, "--partitions-added events")
        assert group["otherBumps"] == 1
        shell("kafka-topics.sh --alter --topic events --partitions 3 --bootstrap-server $KAFKA")
        reaches(1)
