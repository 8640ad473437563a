"""Prints how the time of each report grows with the cluster, from Criterion's estimates: report.py FOLDER"""

from __future__ import annotations

import json
import sys
from pathlib import Path

from rich.console import Console
from rich.table import Table

TARGET_REPORT_MS = 150.0
# A plan with the fewest moves, where a fifth of all partitions moves.
TARGET_PLAN_MS = 5000.0


def growth(folder: Path) -> Table:
    """How the whole call of each report grows with the cluster: request read, answer written."""
    times: dict[str, dict[int, float]] = {}
    for file in sorted(folder.glob("reports/*/*/new/estimates.json")):
        name, partitions = file.parts[-4], int(file.parts[-3])
        times.setdefault(name, {})[partitions] = json.loads(file.read_text())["median"]["point_estimate"] / 1e6
    sizes = sorted({size for each in times.values() for size in each})
    table = Table(title="Reports over partitions x RF 3 on 1,000 brokers, ms a call (medians, the same run)")
    for column in ("call", *(f"{size:,}" for size in sizes), "ns a partition, first -> last", "target"):
        table.add_column(column, justify="left" if column in ("call", "target") else "right")
    for name, each in times.items():
        first, last = (each[size] * 1e6 / size for size in (sizes[0], sizes[-1]))
        most = TARGET_PLAN_MS if name == "isolate" else TARGET_REPORT_MS
        target = "met" if each[sizes[-1]] < most else f"missed: < {most:.0f} ms"
        table.add_row(name, *(f"{each[size]:.1f}" for size in sizes), f"{first:.0f} -> {last:.0f}", target)
    return table


if __name__ == "__main__":
    Console(width=110).print(growth(Path(sys.argv[1])))
