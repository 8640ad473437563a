"""The report of `podstripe validate`."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ... import Broker, Validation
from ..layout.page import Page
from .sections.disks import write_disks
from .sections.findings import write_verdict
from .sections.load import write_load


def write_validation(page: Page, checked: Validation, brokers: Sequence[Broker], isolated: Collection[str]) -> None:
    """Write what was found, and the load of each broker."""
    write_verdict(page, checked, checked.not_checked)
    write_load(page, checked.load, brokers, isolated, "per broker, from the plan only")
    write_disks(page, checked.disks)
