"""Decides whether a run has done its job, for the library and the command alike."""

from __future__ import annotations

from ... import ApplyStep, DeployStep, PublishStep
from ..._consent import consents
from .error import RunFailedError

Step = ApplyStep | DeployStep | PublishStep
MAX_REASONS = 3


def has_succeeded(step: Step, *, cancel: bool = False, canary_only: bool = False) -> bool:
    """Returns whether the last step of a run is the end that was asked for."""
    if isinstance(step, DeployStep) and step.awaits_promotion:
        return canary_only and not step.counts["error"]
    return step.status == ("cancelled" if cancel else "done")


def failure(step: Step) -> RunFailedError:
    """Returns the error for the last step of a run that has not succeeded."""
    if isinstance(step, DeployStep) and step.awaits_promotion:
        lines = [f"the deployment has not gone past the canary: {step.message}"]
        lines.append("pass promote=True to deploy to the other brokers, or canary_only=True to stop here")
    else:
        lines = [f"{'declined' if step.status == 'confirm' else step.status}: {step.message}"]
    errors = [it for it in step.findings if it.severity == "error" and it.message not in step.message]
    lines += [f"{it.code}: {it.message}" for it in errors[:MAX_REASONS]]
    if len(errors) > MAX_REASONS:
        lines.append(f"and {len(errors) - MAX_REASONS} more in result.findings")
    if not isinstance(step, PublishStep):
        lines += [f"{code}: pass {it.for_library}" for code, it in consents(step).items()]
    return RunFailedError("\n".join(lines), step)
