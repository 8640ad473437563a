"""The reports of `podstripe apply`, `deploy` and `probe`, written step by step."""

from __future__ import annotations

import json
import sys
import time
from collections.abc import Collection, Iterator
from pathlib import Path
from typing import Generic, TypeVar

from ... import ApplyStep, DeployStep, Impact, ProbeStep
from ..layout.byte_counts import size_text
from ..layout.listing import ids
from ..layout.page import BLANK, Tone, open_page, say, write_bytes
from ..layout.summary import Fact, write_summary
from .impact import cost_facts, timed
from .rollout import write_restart_steps
from .sections.disks import write_disks
from .sections.evidence import TONES as VERDICT_TONES, hold_options, write_differences, write_evidence, write_warnings
from .sections.findings import verdict_line, write_findings, write_not_checked

Step = TypeVar("Step", ApplyStep, DeployStep, ProbeStep)
ProbedStep = TypeVar("ProbedStep", DeployStep, ProbeStep)
CheckedStep = ApplyStep | DeployStep

HEARTBEAT_SECONDS = 15
INDENT = " " * len("00:00:00  ")
TONES = {"done": Tone.GOOD, "waiting": Tone.WARNING, "stopped": Tone.BAD, "rejected": Tone.BAD}
DRIVER_FIELDS = ("memory", "watching", "baseline", "inspecting")
CONSENT = {
    "REPLICATION_FACTOR_CHANGE": "--allow-replication-factor-change if the change is intended",
    "ISOLATION_BROKEN": "--allow-isolation-violations if that is intended",
    "MOVE_BLOCKS_WRITES": "--allow-blocked-writes if these writes may fail during the copy",
    "DISK_FULL": "--max-disk-percent to raise the limit",
    "RESTART_NEEDS_DOWNTIME": "--allow-downtime to restart them anyway",
    "NO_ISOLATED_PARTITION": "--allow-uncontained to deploy anyway",
    "QUORUM_IN_POD": "--allow-uncontained to deploy anyway",
    "CANARY_NOT_DEPLOYED": "--allow-uncontained, without --soak, --check or --canary-only, to restart without a canary",
    "RULE_CONFLICT": "--ignore-cluster-rule to use your own settings; or remove them, or publish them",
    "RUN_UNFINISHED": "--cancel to end it",
}
"""The option that lifts each error."""


class _Log(Generic[Step]):
    """Writes a line when the state changes, and now and then while it does not."""

    def __init__(self, as_json: bool) -> None:
        self.last: Step | None = None
        """The latest step of the run, once it has begun."""
        self._as_json, self._page = as_json, open_page(False)
        self._shown: tuple[object, float] = (None, 0)

    def _describe(self, step: Step) -> tuple[object, str]:
        """Returns what counts as a change of state, and the line."""
        raise NotImplementedError

    def write_progress(self, step: Step) -> None:
        """Writes a step of a run in progress."""
        self.last = step
        (state, line), now = self._describe(step), time.monotonic()
        has_actions = self._as_json and not isinstance(step, ProbeStep) and bool(step.actions)
        if state != self._shown[0] or now - self._shown[1] >= HEARTBEAT_SECONDS or has_actions:
            self._shown = state, now
            if not self._wrote_json(step):
                self._page.paragraph(f"{time.strftime('%H:%M:%S')}  {line}", TONES.get(step.status, Tone.NORMAL))
                self._write_details(step)
                sys.stdout.flush()
        self._write_news(step)

    def _write_news(self, step: Step) -> None:
        """Writes what a step in progress is the first to show, even if its line is not written."""

    def _write_details(self, step: Step) -> None:
        """Writes what follows the line of a step in progress."""

    def _wrote_json(self, step: Step) -> bool:
        if self._as_json:
            fields = json.loads(step.to_json())
            fields |= {"journal": None} if "journal" in fields else {}
            fields = {name: value for name, value in fields.items() if name not in DRIVER_FIELDS}
            write_bytes(json.dumps(fields, ensure_ascii=False, separators=(",", ":")))
        return self._as_json

    def _write_findings(self, step: CheckedStep) -> None:
        if step.findings:
            self._page.lines([BLANK, (verdict_line(step),), BLANK])
            write_findings(self._page, step)
        # With brokers, that code means that the canary pod is down, which no option lifts.
        errors = (row for row in step.findings if not (row.code == "CANARY_NOT_DEPLOYED" and row.brokers))
        # A new placement follows the rule at no cost.
        liftable = CONSENT.keys() - ({"ISOLATION_BROKEN"} if getattr(step, "is_creation", False) else set())
        for code in dict.fromkeys(row.code for row in errors if row.severity == "error" and row.code in liftable):
            self._page.paragraph(f"{code}: pass {CONSENT[code]}", Tone.QUIET)

    def write_end(self, step: Step) -> None:
        """Writes the last step."""
        if not self._wrote_json(step):
            # Only a dry run ends on a step in progress.
            status = "would resume" if step.status in ("running", "waiting") else step.status
            self._page.paragraph(f"{status}: {step.message}", TONES.get(step.status, Tone.TITLE))
            if not isinstance(step, ProbeStep):
                self._write_findings(step)


class ApplyLog(_Log[ApplyStep]):
    """The report of `apply`."""

    def write_review(self, step: ApplyStep, costs: Impact | None, throttle: int | None, rollback: Path) -> None:
        """Writes what the plan will do."""
        if self._wrote_json(step):
            return
        page = self._page
        page.paragraph(f"plan: {step.message}", Tone.TITLE)
        if costs is not None:
            facts = [*cost_facts(page, costs, throttle), Fact("rollback", f"will be saved as {rollback}")]
            if throttle is None and costs.moves.replica_adds:
                facts.append(Fact("throttle", "none, so copying competes with clients; see --throttle", Tone.WARNING))
            page.lines([BLANK])
            write_summary(page, facts)
        write_not_checked(page, step.not_checked)
        if costs is not None:
            write_disks(page, step.disks)
        self._write_findings(step)
        page.lines([BLANK])

    def _describe(self, step: ApplyStep) -> tuple[object, str]:
        return (step.progress.done, step.message), f"{', '.join(self._figures(step))}: {step.message}"

    def _figures(self, step: ApplyStep) -> Iterator[str]:
        progress = step.progress
        yield f"{progress.done} of {progress.partitions} done"
        if progress.bytes_left:
            yield f"{size_text(self._page, progress.bytes_left)} left"
            if progress.bytes_per_second:
                yield f"{size_text(self._page, progress.bytes_per_second)}/s"
        if progress.seconds_left and step.status == "running":
            yield f"about {timed(progress.seconds_left)}"

    def _write_details(self, step: ApplyStep) -> None:
        sizes = []
        for move in step.progress.slowest:
            name = f"{move.topic}-{move.partition}"
            if move.problem is not None and not step.message.endswith(f"{name}: {move.problem}"):
                self._page.paragraph(f"{INDENT}{name}: {move.problem}", Tone.WARNING)
            elif move.problem is None and move.bytes_left:
                sizes.append(f"{name} ({size_text(self._page, move.bytes_left)} left)")
        if sizes:
            self._page.paragraph(f"{INDENT}slowest: {', '.join(sizes)}", Tone.QUIET)


class _ProbedLog(_Log[ProbedStep]):
    """A log with the probe's table."""

    _table_at = 0.0
    _warned: Collection[str] = ()
    _changed: frozenset[str] = frozenset()
    _cautioned: frozenset[str] = frozenset()

    def _write_news(self, step: ProbedStep) -> None:
        self._write_comparison(step)

    def _write_comparison(self, step: ProbedStep, *, is_final: bool = False) -> None:
        if (comparison := step.comparison) is None or self._as_json:
            return
        differences = [it for it in comparison.differences if is_final or not self._changed.issuperset(it.names)]
        write_differences(self._page, differences)
        write_warnings(self._page, [it for it in comparison.warnings if is_final or it not in self._cautioned])
        if is_final:
            write_not_checked(self._page, comparison.not_checked)
        self._changed = self._changed.union(*(it.names for it in differences))
        self._cautioned = frozenset(comparison.warnings)
        sys.stdout.flush()

    def _write_details(self, step: ProbedStep) -> None:
        # The commands write to the same terminal, so the table is repeated rather than redrawn.
        rows = () if step.evidence is None else step.evidence.brokers
        has_figures = any(row.figures.samples for row in rows) if step.probing else bool(rows and step.watching)
        if has_figures and time.monotonic() - self._table_at >= HEARTBEAT_SECONDS - 1:
            self._write_table(step)

    def _write_table(self, step: ProbedStep, *, is_final: bool = False) -> None:
        if step.evidence is not None and not self._as_json:
            self._table_at = time.monotonic()
            write_evidence(self._page, step.evidence)
            # A warning is shown when it appears, and again before a decision.
            write_warnings(
                self._page, [it for it in step.evidence.warnings or () if is_final or it not in self._warned]
            )
            self._warned = step.evidence.warnings or ()

    def _describe(self, step: ProbedStep) -> tuple[object, str]:
        return step.message, step.message + (f", {timed(step.seconds_left)} left" if step.seconds_left else "")


class ProbeLog(_ProbedLog[ProbeStep]):
    """The report of `probe`."""

    def write_end(self, step: ProbeStep, saved: Path | None = None) -> None:
        """Writes the figures and the verdict, or that the baseline is `saved`."""
        if self._wrote_json(step):
            return
        if step.baseline is not None:
            self._write_comparison(step)
            return self._page.paragraph(f"saved {saved}: {step.message}", Tone.GOOD)
        if step.evidence.brokers:
            self._write_table(step, is_final=True)
        self._write_comparison(step, is_final=True)
        verdict = "good" if step.status == "done" else "bad" if step.evidence.status == "bad" else "inconclusive"
        self._page.paragraph(f"{verdict}: {step.message}", VERDICT_TONES[verdict])
        if verdict == "inconclusive" and (options := hold_options(step.evidence, step.comparison)):
            say(f"if {_excuse(options)}, run the same command with {options}")


class DeployLog(_ProbedLog[DeployStep]):
    """The report of `deploy`."""

    _held = ""
    _handed_back: str | None = None

    def _describe(self, step: DeployStep) -> tuple[object, str]:
        state, line = super()._describe(step)
        # A JSON reader gets the step on which a comparison or a hand-back has changed.
        return (state, step.comparison, step.hand_back) if self._as_json else state, line

    def _write_hand_back(self, step: DeployStep, *, is_final: bool = False) -> None:
        # An undo changes the report with each broker.
        is_repeated = step.is_undoing and self._handed_back is not None
        if step.hand_back is None or self._as_json or (is_repeated and not is_final):
            return
        if is_final or step.hand_back.message != self._handed_back:
            self._handed_back = step.hand_back.message
            self._page.paragraph(f"leadership: {step.hand_back.message}", Tone.WARNING)
            sys.stdout.flush()

    def write_progress(self, step: DeployStep) -> None:
        """Also says how to end a hold, when it begins."""
        super().write_progress(step)
        self._write_hand_back(step)
        if step.hand_back is None and not step.actions and not step.is_undoing:
            self._handed_back = None
        held = hold_options(step.evidence, step.comparison) if step.status == "waiting" else ""
        if held and held != self._held:
            _say_choices(held, "press Ctrl-C and ")
        self._held = held

    def write_review(self, step: DeployStep, *, canary_only: bool = False) -> None:
        """Writes what the deployment will do next."""
        if self._wrote_json(step):
            return
        self._write_table(step, is_final=True)
        self._write_comparison(step, is_final=True)
        self._write_hand_back(step, is_final=True)
        self._page.paragraph(step.message if step.awaits_promotion else f"plan: {step.message}", Tone.TITLE)
        if not step.awaits_promotion:
            if canary_only:
                self._page.paragraph("--canary-only: this run ends after the soak, before the other brokers")
            write_restart_steps(self._page, step.steps)
            self._write_findings(step)
            self._page.lines([BLANK])

    def write_end(self, step: DeployStep) -> None:
        """Also writes the evidence, and lists the brokers by build unless all have the new one."""
        self._write_table(step, is_final=True)
        self._write_comparison(step, is_final=step.status != "done")
        self._write_hand_back(step, is_final=True)
        super().write_end(step)
        if step.deployed and step.status != "done" and not self._as_json:
            builds = {
                "new build": [id for id in step.deployed if id not in step.unconfirmed],
                "unknown build": step.unconfirmed,
                "old build": step.remaining,
            }
            write_summary(self._page, [Fact(label, ids(brokers)) for label, brokers in builds.items() if brokers])
        if step.status == "stopped" and self._held:
            _say_choices(self._held)
        elif step.hand_back is not None and step.hand_back.reordered:
            first = f"repair broker {ids(step.hand_back.brokers)}, and then " if step.hand_back.brokers else ""
            say(f"to restore the replica order, {first}run deploy --cancel with the same journal")


def _excuse(options: str) -> str:
    return "the change is intended" if "--accept-change=" in options else "the build is not the cause"


def _say_choices(options: str, first: str = "") -> None:
    say(f"to undo the deployment, {first}run the same command with --cancel, and with --undo COMMAND if it has none")
    say(f"to go on, if {_excuse(options)}, {first}run the same command with {options}")
