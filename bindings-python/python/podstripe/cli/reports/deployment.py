"""The logs of `podstripe deploy` and `podstripe probe`. The probe's table appears only before a decision."""

from __future__ import annotations

import shlex
import sys
import time
from typing import TYPE_CHECKING, TypeVar

from ... import ConfigDifference, DeployStep, ProbeStep
from ..layout.durations import timed
from ..layout.listing import ids
from ..layout.page import BLANK, Span, Tone, printable, say
from ..layout.summary import Fact, write_summary
from .execution import Log
from .rollout import write_restart_steps
from .sections.evidence import TONES, hold_options, write_differences, write_evidence, write_warnings
from .sections.findings import write_not_checked
from .sections.overview import write_overview

if TYPE_CHECKING:
    from collections.abc import Sequence
    from pathlib import Path

ProbedStep = TypeVar("ProbedStep", DeployStep, ProbeStep)

HOLD_ADVICE = "; to undo the deployment"
"""The start of the advice in the message of a hold. The log gives the commands in its place."""


def without_advice(message: str) -> str:
    """Returns the part of a step's message that says what happened."""
    return message.partition(HOLD_ADVICE)[0]


class _ProbedLog(Log[ProbedStep]):
    """A log that writes each warning and each difference between the builds once."""

    _warnings: frozenset[str] = frozenset()
    _changed: frozenset[str] = frozenset()

    def _describe(self, step: ProbedStep) -> tuple[object, str]:
        left = f", {timed(step.seconds_left)} left" if step.seconds_left else ""
        return step.message, without_advice(step.message) + left

    def _is_undo(self, step: ProbedStep) -> bool:
        """Returns whether a step belongs to an undo, where the evidence against the new build would only mislead."""
        return False

    def _differences_of(self, step: ProbedStep) -> Sequence[ConfigDifference]:
        return step.comparison.differences if step.comparison and not self._is_undo(step) else ()

    def _warnings_of(self, step: ProbedStep) -> list[str]:
        sources = (step.comparison,) if self._is_undo(step) else (step.evidence, step.comparison)
        return [warning for source in sources if source for warning in source.warnings or ()]

    def _write_news(self, step: ProbedStep, *, is_slow: bool = False) -> None:
        new = [it for it in self._differences_of(step) if not self._changed.issuperset(it.names)]
        # A difference that holds a deployment waits for the message of the hold, which states the first one.
        if step.comparison and step.comparison.held and isinstance(step, DeployStep) and not _hold(step):
            new = [it for it in new if not it.is_dangerous]
        write_differences(self._page, [it for it in new if it.message not in step.message])
        self._changed = self._changed.union(*(it.names for it in new))
        warnings = [it for it in self._warnings_of(step) if it not in self._warnings]
        write_warnings(self._page, warnings)
        self._warnings = self._warnings.union(warnings)

    def _write_evidence(self, step: ProbedStep, *, has_figures: bool = True) -> None:
        """Writes all that a decision rests on, including what has scrolled away."""
        if has_figures and step.evidence is not None and step.evidence.brokers:
            write_evidence(self._page, step.evidence)
        write_differences(self._page, self._differences_of(step))
        write_warnings(self._page, self._warnings_of(step))
        write_not_checked(self._page, step.comparison.not_checked if step.comparison else ())


class ProbeLog(_ProbedLog[ProbeStep]):
    """The log of `probe`."""

    def write_end(self, step: ProbeStep, saved: Path | None = None) -> None:
        """Writes the figures and the verdict, or that the baseline is `saved`."""
        if self._wrote_json(step):
            return
        if step.baseline is not None:
            self._write_news(step)
            self._page.paragraph(f"saved {saved}: {step.message}", Tone.GOOD)
            return
        self._write_evidence(step)
        verdict = "good" if step.status == "done" else "bad" if step.evidence.status == "bad" else "inconclusive"
        self._page.paragraph(f"{verdict}: {step.message}", TONES[verdict])
        if verdict == "inconclusive" and (options := hold_options(step.evidence, step.comparison)):
            say(f"if {_excuse(options)}, run the same command with {shlex.join(options)}")


class DeployLog(_ProbedLog[DeployStep]):
    """The log of `deploy`. `has_undo` and `has_retry` say whether the command line has those options."""

    def __init__(self, as_json: bool, *, has_undo: bool = False, has_retry: bool = False) -> None:
        super().__init__(as_json)
        self._cancel = ["--cancel"] if has_undo else ["--cancel", "--undo", "COMMAND"]
        self._same_options = "the same options" + (" without --retry" if has_retry else "")
        self._started_at = time.monotonic()
        self._held: list[str] = []
        """The options that would end the current hold."""
        self._holds: list[tuple[list[str], tuple[int, ...]]] = []
        """Those of every hold so far, with the brokers that had the new build."""
        self._handed_back: str | None = None
        self._passed: set[int] = set()
        """The brokers that have had a good verdict. A later restart interrupts the measurement of all."""

    def _describe(self, step: DeployStep) -> tuple[object, str]:
        state, line = super()._describe(step)
        if self._as_json:
            # A JSON reader gets the step on which a comparison or a hand-back has changed.
            return (state, step.comparison, step.hand_back), line
        if held := _hold(step):
            # The figures in its message change while a hold lasts.
            return held, self._line if held == self._held else line
        return state, line

    def write_progress(self, step: DeployStep) -> None:
        """Also says how to end a hold, when it begins."""
        super().write_progress(step)
        self._note_passed(step)
        self._held = held = _hold(step)
        # A hold is interrupted whenever leadership moves.
        if held and (held, step.deployed) not in self._holds:
            self._holds.append((held, step.deployed))
            running = f"the new build still runs on broker{'s' * (len(step.deployed) > 1)} {ids(step.deployed)}"
            self._write_choices(held, f"{running}, so decide soon. Press Ctrl-C, and run one of these")

    def _is_undo(self, step: DeployStep) -> bool:
        return step.is_undoing or (step.status == "cancelled" and not step.deployed)

    def _note_passed(self, step: DeployStep) -> None:
        brokers = step.evidence.brokers if step.evidence else ()
        self._passed |= {it.broker for it in brokers if it.status == "good" and it.figures.samples}

    def _write_news(self, step: DeployStep, *, is_slow: bool = False) -> None:
        super()._write_news(step)
        # An undo changes the report with each broker.
        if not (step.is_undoing and self._handed_back is not None):
            self._write_hand_back(step)
        if step.hand_back is None and not step.actions and not step.is_undoing:
            self._handed_back = None

    def _write_hand_back(self, step: DeployStep) -> None:
        if step.hand_back is not None and step.hand_back.message != self._handed_back:
            self._handed_back = step.hand_back.message
            self._page.paragraph(f"leadership: {step.hand_back.message}", Tone.WARNING)

    def _write_choices(self, options: Sequence[str], title: str) -> None:
        # The user's options are not repeated, because a command in them may contain a secret.
        lines = [f"{title}, where ... stands for {self._same_options}:"]
        choices = {"to undo it and restore the old build": self._cancel, f"to go on, if {_excuse(options)}": options}
        for purpose, added in choices.items():
            lines += [f"  {purpose}:", f"    podstripe deploy ... {printable(shlex.join(added))}"]
        if self._as_json:
            for line in lines:
                say(line)
            return
        self._page.paragraph(lines[0])
        self._page.lines((Span(line),) for line in lines[1:])
        sys.stdout.flush()

    def write_review(self, step: DeployStep, *, canary_only: bool = False) -> None:
        """Writes what the deployment will do next."""
        if self._wrote_json(step):
            return
        self._note_passed(step)
        self._write_evidence(step)
        self._write_hand_back(step)
        self._page.paragraph(step.message if step.awaits_promotion else f"plan: {step.message}", Tone.TITLE)
        if not step.awaits_promotion:
            if canary_only:
                self._page.paragraph("--canary-only: this run ends after the soak, before the other brokers")
            if step.leader_canary is not None:
                self._page.lines([BLANK])
                write_overview(self._page, step.leader_canary.overview, {"error": 0, "warning": 0})
            write_restart_steps(self._page, step.steps)
            self._write_findings(step)
            self._page.lines([BLANK])

    def _message(self, step: DeployStep) -> str:
        if self._held and HOLD_ADVICE in step.message:
            return "the hold has outlasted the deadline. The deployment stays open; run one of the two commands above"
        return without_advice(step.message)

    def write_end(self, step: DeployStep) -> None:
        """Also sums up the run, and says what is left to do."""
        is_held = step.status == "stopped" and HOLD_ADVICE in step.message
        if self._as_json:
            super().write_end(step)
        elif step.status == "done":
            self._write_hand_back(step)
            self._page.lines([BLANK])
            write_summary(self._page, [*_builds(step), *self._summary(step)], is_marked=True)
            super().write_end(step)
        else:
            if not (is_held and self._held):
                # After `--cancel`, the probe's figures describe a build that may be gone.
                self._write_evidence(step, has_figures=step.status != "cancelled")
            self._write_hand_back(step)
            super().write_end(step)
            if step.deployed:
                write_summary(self._page, _builds(step), is_marked=True)
        if is_held and not self._held and (options := hold_options(step.evidence, step.comparison)):
            self._write_choices(options, "run one of these")
        was_undoing = self.last is not None and self.last.is_undoing
        if was_undoing and step.status == "stopped" and step.deployed and not step.is_undoing:
            say("to finish the undo, run the command with --cancel; without that, it deploys the new build again")
        elif not is_held and step.status == "stopped" and step.deployed and step.hand_back is not None:
            say(f"to restore the old build and the replica order, run the same command with {shlex.join(self._cancel)}")
            say("until then, apply no other plan unless the rule is published: it could let the new build lead again")
        elif not is_held and step.hand_back is not None and step.hand_back.reordered:
            first = f"repair broker {ids(step.hand_back.brokers)}, and then " if step.hand_back.brokers else ""
            say(f"to restore the replica order, {first}run deploy --cancel with the same journal")

    def _summary(self, step: DeployStep) -> list[Fact]:
        """Returns what a finished deployment has seen on its way."""
        self._note_passed(step)
        summary = [Fact("time", f"{timed(int(time.monotonic() - self._started_at))} in this call")]
        probed = [it.broker for it in step.evidence.brokers if it.figures.samples] if step.evidence else []
        if self._passed:
            summary.append(Fact("probe", f"passed on {ids(sorted(self._passed))}"))
        if rest := [id for id in probed if id not in self._passed]:
            text = f"{ids(rest)} served requests; only the canary waits for a comparison of latency"
            summary.append(Fact("" if self._passed else "probe", text))
        if (traffic := step.evidence and step.evidence.traffic) and (traffic.topics or traffic.groups):
            summary.append(Fact("traffic", traffic.message))
        if self._holds:
            summary.append(Fact("holds", f"{len(self._holds)}, now ended"))
        differences = step.comparison.differences if step.comparison else ()
        summary += [Fact("changed", f"{it.message} (on {ids(it.brokers)})") for it in differences]
        return [*summary, *(Fact("warning", warning, Tone.WARNING) for warning in self._warnings_of(step))]


def _builds(step: DeployStep) -> list[Fact]:
    builds = {
        "new build": [id for id in step.deployed if id not in step.unconfirmed],
        "unknown build": step.unconfirmed,
        "old build": step.remaining,
    }
    return [Fact(label, ids(brokers)) for label, brokers in builds.items() if brokers]


def _hold(step: DeployStep) -> list[str]:
    """Returns the options that would end the step's hold, if it is one."""
    return hold_options(step.evidence, step.comparison) if step.status == "waiting" else []


def _excuse(options: Sequence[str]) -> str:
    return "the change is intended" if options[0].startswith("--accept-change=") else "the build is not the cause"
