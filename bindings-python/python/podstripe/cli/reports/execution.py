"""The log of `podstripe apply`, and what it shares with those of `deploy` and `probe`."""

from __future__ import annotations

import json
import sys
import time
from collections.abc import Iterator
from typing import Generic, TypeVar

from ... import ApplyStep, Cluster, DeployStep, Impact, ProbeStep
from ..._consent import consents
from ..layout.byte_counts import size_text
from ..layout.durations import timed
from ..layout.page import BLANK, Tone, open_log, write_bytes
from ..layout.summary import Fact, write_summary
from .sections.broker_table import write_brokers
from .sections.findings import write_not_checked, write_problems
from .sections.overview import facts

Step = TypeVar("Step", ApplyStep, DeployStep, ProbeStep)
CheckedStep = ApplyStep | DeployStep

JSON_HEARTBEAT_SECONDS = 15
FIGURES_SECONDS = 60
"""The time after which a line is written again for its new figures."""
SILENCE_SECONDS = 300
"""The longest silence. Some CI systems end a job that writes nothing."""
PROGRESS_STEPS = 20
"""The number of lines in which `apply` reports the partitions that are done."""
INDENT = " " * len("00:00:00  ")
TONES = {"done": Tone.GOOD, "waiting": Tone.WARNING, "stopped": Tone.BAD, "rejected": Tone.BAD}
DRIVER_FIELDS = ("memory", "watching", "baseline", "inspecting", "demotions")


class Log(Generic[Step]):
    """Writes a line when the state changes, and rarely while it does not."""

    def __init__(self, as_json: bool) -> None:
        self.last: Step | None = None
        """The latest step of the run, once it has begun."""
        self._as_json = as_json
        self._page = open_log()
        self._state: object = None
        self._line = ""
        self._written_at = 0.0

    def _describe(self, step: Step) -> tuple[object, str]:
        """Returns what counts as a change of state, and the line."""
        raise NotImplementedError

    def write_progress(self, step: Step) -> None:
        """Writes a step of a run in progress."""
        self.last = step
        state, line = self._describe(step)
        silence = time.monotonic() - self._written_at
        is_new = state != self._state
        if self._as_json:
            has_actions = not isinstance(step, ProbeStep) and bool(step.actions)
            is_due = has_actions or silence >= JSON_HEARTBEAT_SECONDS
        else:
            is_due = silence >= (SILENCE_SECONDS if line == self._line else FIGURES_SECONDS)
        if is_new or is_due:
            if not self._wrote_json(step):
                self._write_line(line if is_new or line != self._line else "no change", TONES.get(step.status))
            self._state, self._line, self._written_at = state, line, time.monotonic()
        if not self._as_json:
            self._write_news(step, is_slow=is_due and not is_new)
        sys.stdout.flush()

    def _write_line(self, line: str, tone: Tone | None) -> None:
        self._page.paragraph(f"{time.strftime('%H:%M:%S')}  {line}", tone or Tone.NORMAL)

    def _write_news(self, step: Step, *, is_slow: bool) -> None:
        """Writes what a step in progress is the first to show. `is_slow` is whether the state has lasted long."""

    def _wrote_json(self, step: Step) -> bool:
        if self._as_json:
            fields = json.loads(step.to_json())
            fields |= {"journal": None} if "journal" in fields else {}
            fields = {name: value for name, value in fields.items() if name not in DRIVER_FIELDS}
            write_bytes(json.dumps(fields, ensure_ascii=False, separators=(",", ":")))
        return self._as_json

    def _write_findings(self, step: CheckedStep) -> None:
        write_problems(self._page, step, ())
        for code, consent in consents(step).items():
            self._page.paragraph(f"{code}: pass {consent.for_command}", Tone.QUIET)

    def _message(self, step: Step) -> str:
        """Returns the message of the last step."""
        return step.message

    def write_end(self, step: Step) -> None:
        """Writes the last step."""
        if not self._wrote_json(step):
            # Only a dry run ends on a step in progress.
            status = "would resume" if step.status in ("running", "waiting") else step.status
            self._page.paragraph(f"{status}: {self._message(step)}", TONES.get(step.status, Tone.TITLE))
            if not isinstance(step, ProbeStep):
                self._write_findings(step)


class ApplyLog(Log[ApplyStep]):
    """The log of `apply`."""

    _problems: frozenset[str] = frozenset()

    def write_review(self, step: ApplyStep, cluster: Cluster, costs: Impact | None, rollback: str) -> None:
        """Writes what the plan or the placement will do. `rollback` says where the rollback goes."""
        if self._wrote_json(step):
            return
        page = self._page
        page.paragraph(f"{'placement' if step.is_creation else 'plan'}: {step.message}", Tone.TITLE)
        if costs is not None:
            lines = [*facts(page, costs.overview.lines), Fact("rollback", f"will be saved as {rollback}")]
            if step.throttle is None and costs.moves.replica_adds:
                lines.append(Fact("throttle", "none, so copying competes with clients", Tone.WARNING))
            elif step.throttle is not None and costs.moves.replica_adds:
                lines.append(Fact("throttle", f"{size_text(page, step.throttle)}/s for each broker"))
            page.lines([BLANK])
            write_summary(page, lines, is_marked=True)
        self._write_findings(step)
        write_not_checked(page, step.not_checked)
        if costs is not None:
            write_brokers(page, cluster, disks=step.disks, lines_below=2)
        page.lines([BLANK])

    def _describe(self, step: ApplyStep) -> tuple[object, str]:
        progress = step.progress
        line = f"{', '.join(self._figures(step))}: {step.message}"
        if self._as_json:
            return (progress.done, step.message), line
        # While moves run, the message changes with every one that starts or ends.
        is_moving = step.status == "running" and progress.done < progress.partitions
        part = progress.done * PROGRESS_STEPS // max(progress.partitions, 1)
        return (part, None if is_moving else step.message), line

    def _figures(self, step: ApplyStep) -> Iterator[str]:
        progress = step.progress
        yield f"{progress.done} of {progress.partitions} done"
        if progress.bytes_left:
            yield f"{size_text(self._page, progress.bytes_left)} left"
            if progress.bytes_per_second:
                yield f"{size_text(self._page, progress.bytes_per_second)}/s"
        if progress.seconds_left and step.status == "running":
            yield f"about {timed(progress.seconds_left)}"

    def _write_news(self, step: ApplyStep, *, is_slow: bool) -> None:
        moves = {f"{move.topic}-{move.partition}": move for move in step.progress.slowest}
        problems = [f"{name}: {move.problem}" for name, move in moves.items() if move.problem is not None]
        for problem in problems:
            if problem not in self._problems and not self._line.endswith(problem):
                self._page.paragraph(f"{INDENT}{problem}", Tone.WARNING)
        self._problems = frozenset(problems)
        sizes = [
            f"{name} ({size_text(self._page, move.bytes_left)} left)"
            for name, move in moves.items()
            if move.problem is None and move.bytes_left
        ]
        if sizes and is_slow:
            self._page.paragraph(f"{INDENT}slowest: {', '.join(sizes)}", Tone.QUIET)
