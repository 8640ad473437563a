"""Notices a deployment in the working directory whose leader canary has not got its leaders back."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from ... import PlacementError, deploy_step
from ..layout.page import say

DEPLOY_JOURNAL = Path("deploy.journal")
UNREAD_CLUSTER = '{"podstripeSnapshot": 1, "unknown": [{"what": "brokers", "why": "not read"}]}'


def warn_of_leader_canary() -> None:
    """Warns that the leaders are uneven on purpose. A journal that cannot be read is left for `deploy` to report."""
    with suppress(OSError, UnicodeError, PlacementError):
        journal = DEPLOY_JOURNAL.read_text(encoding="utf-8")
        if deploy_step(UNREAD_CLUSTER, 0, "", journal=journal, inspects_brokers=True).is_restricted:
            say(
                f"warning: {DEPLOY_JOURNAL} has an unfinished deployment whose leader canary must lead only a few "
                "partitions; finish or cancel it before you balance leaders"
            )
