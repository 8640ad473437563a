"""Fails if the current interfaces or exit codes break programs written for a release in tests/compat/releases."""

from __future__ import annotations

import argparse
import json
import sys
from collections.abc import Collection, Iterator
from pathlib import Path

import scripts
import surfaces

RECORDS = Path(__file__).parents[2] / "tests/compat/releases"
ORDER = RECORDS.with_suffix(".txt")
"""Lists the releases, oldest first."""
READERS = (surfaces.rust, surfaces.python, surfaces.command, surfaces.typescript, surfaces.results, scripts.scripts)


def breaks(released: dict[str, list[str]], current: dict[str, list[str]]) -> Iterator[str]:
    """Yields one line for each incompatible change."""
    for item, facts in released.items():
        if item not in current:
            yield f"{item}: removed"
            continue
        for fact in facts:
            if fact not in current[item] and not fact.startswith(surfaces.REQUIRES):
                yield f"{item}: lost `{fact}`"
        for fact in current[item]:
            if fact not in facts and fact.startswith(surfaces.REQUIRES):
                yield f"{item}: now {fact}"


def is_accepted(line: str, accepted: Collection[str], current: dict[str, list[str]]) -> bool:
    """Returns whether `accepted.txt` allows a change. A lost fact is allowed only while its new form exists."""
    item, _, change = line.partition(": ")
    if change.startswith("now "):
        return line in accepted
    return any(f"{line}, now `{fact}`" in accepted for fact in current.get(item, ()))


def record(release: Path) -> None:
    """Saves the current interfaces, one item per line."""
    release.mkdir(parents=True)
    for read in READERS:
        items = surfaces.collect(read(Path.cwd()))
        lines = ",\n".join(f"{json.dumps(item)}: {json.dumps(facts)}" for item, facts in items.items())
        (release / f"{read.__name__}.json").write_text(f"{{\n{lines}\n}}\n", encoding="utf-8")
    with ORDER.open("a", encoding="utf-8") as order:
        print(release.name, file=order)


def check() -> bool:
    """Prints the incompatible changes, and returns whether there are none."""
    accepted = (RECORDS.parent / "accepted.txt").read_text(encoding="utf-8").splitlines()
    is_compatible = True
    for read in READERS:
        current = surfaces.collect(read(Path.cwd()))
        for release in sorted(filter(Path.is_dir, RECORDS.iterdir())):
            released = json.loads((release / f"{read.__name__}.json").read_bytes())
            found = [line for line in breaks(released, current) if not is_accepted(line, accepted, current)]
            print(f"{read.__name__}: {len(released)} items of {release.name}, {len(found)} broken", *found, sep="\n  ")
            is_compatible &= not found
    return is_compatible


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--record", metavar="RELEASE", help="save the current interfaces under a commit or tag")
    if name := parser.parse_args().record:
        record(RECORDS / name)
    elif not check():
        sys.exit("Released programs would break. See 'Compatibility' in CONTRIBUTING.md.")
