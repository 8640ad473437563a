"""The report of `podstripe audit`: the health check, the findings, and the brokers."""

from __future__ import annotations

from dataclasses import replace

from ... import Audit, Cluster
from ..layout.page import Page
from .sections.broker_table import load_changes, write_brokers
from .sections.findings import write_problems
from .sections.overview import write_overview


def write_audit(page: Page, audit: Audit, cluster: Cluster) -> None:
    """Writes the report."""
    write_overview(page, audit.overview, audit.counts)
    write_problems(page, audit, audit.overview.not_checked)
    # A health check is about who leads now. A finding reports where that is not the preferred leader.
    load = [it if it.current_leaders is None else replace(it, leaders=it.current_leaders) for it in audit.load]
    named = [figure.broker for figure in (audit.fullest_disk, audit.busiest_leader) if figure]
    write_brokers(page, cluster, load_changes(load, load), audit.disks, named=named)
