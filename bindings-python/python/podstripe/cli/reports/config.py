"""The report of `podstripe config`."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import asdict

from ... import Exemptions, Published
from ..io.settings import DEFAULT, config_file, from_file, is_typed, variable
from ..layout.grid import Column, write_table
from ..layout.listing import ids
from ..layout.page import BLANK, Page, Span, Tone, printable

SOURCES = {"topic": "the cluster (topic __podstripe_rule)", "brokers": "the cluster (broker configs)"}


def published_settings(published: Published) -> dict[str, str]:
    """Returns what a cluster declares, by the names of the options."""
    if published.problem is not None:
        return {"problem": published.problem}
    values = {"pods": "; ".join(f"{pod}: {ids(brokers)}" for pod, brokers in published.pods.items())}
    values |= {"retiring": ids(published.drained), "demoted": ids(published.demoted)}
    if len(published.rules) == 1 and (rule := published.rules[0]).interval is not None:
        values |= {"canary-name": rule.pod, "canary-interval": str(rule.interval)}
        if isinstance(exempt := rule.exempt, Exemptions):
            values |= {"exempt-topic": ",".join(exempt.topics or ()), "exempt-prefix": ",".join(exempt.prefixes or ())}
            values["exempt-internal-topics"] = "true" if exempt.internal else ""
    elif published.rules:
        rules = [{name: it for name, it in asdict(rule).items() if it is not None} for rule in published.rules]
        values["rules"] = json.dumps(rules, ensure_ascii=False)
    return {name: value for name, value in values.items() if value}


def write_settings(page: Page, local: Mapping[str, str | None], published: Published | None) -> None:
    """Writes each value with its source. One that is set both here and in the cluster has two rows."""
    path = config_file()
    page.paragraph(f"settings from {path}" if path else f"no {DEFAULT} in the working directory")
    of_cluster = published_settings(published) if published and published.problem is None else {}
    rows: list[tuple[str, str, str]] = []
    for name in {**local, **of_cluster}:
        if local.get(name):
            source = "the command line" if is_typed(f"--{name}") else path if name in from_file else variable(name)
            rows.append((name, str(local[name]), str(source)))
        if published and name in of_cluster:
            rows.append((name, of_cluster[name], SOURCES[published.source]))
    columns = [
        Column("option", [Span(f"--{name}") for name, _, _ in rows]),
        Column("value", [Span(printable(value)) for _, value, _ in rows]),
        Column("read from", [Span(printable(source), Tone.QUIET) for _, _, source in rows]),
    ]
    if rows:
        write_table(page, columns)
    if published is None:
        return
    page.lines([BLANK])
    if published.problem is not None:
        page.paragraph(f"the cluster's rule is unknown: {published.problem}", Tone.WARNING)
    if published.by is not None:
        what = "published" if published.rules else "the cluster has no rule; last published"
        page.paragraph(f"{what} by {published.by} at {published.at}")
