"""Regenerates the files that are derived from the core's types."""

from __future__ import annotations

import argparse
import sys
from dataclasses import replace

import python
import schemas
import signatures
import typescript
from declared import SETTINGS
from schemas import ROOT, Core

NOT_GENERATED = ("addPartitions", *SETTINGS["hand-written"])
"""The calls that have no generated function in Python."""


def codes_page(core: Core) -> str:
    """Returns docs/codes.md with the table after each `<!-- generated: Type -->` line replaced."""
    extra = {
        "FindingCode": ("Severity", {code: ", ".join(each) or "cause only" for code, each in core.severities.items()}),
        "ErrorCode": ("Kafka code", {code: str(number or "") for code, number in core.kafka_codes.items()}),
    }
    blocks = (ROOT / "docs/codes.md").read_text(encoding="utf-8").rstrip().split("\n\n")
    for name in ("FindingCode", "ErrorCode"):
        title, cells = extra.get(name, (None, {}))
        rows = [["Code", title, "Meaning"], ["---", title and "---", "---"]]
        rows += [
            [f"`{each['const']}`", cells.get(each["const"]), each["description"]] for each in core.types[name]["oneOf"]
        ]
        table = "\n".join(f"| {' | '.join(cell for cell in row if cell is not None)} |" for row in rows)
        blocks[blocks.index(f"<!-- generated: {name} -->") + 1] = table
    return "\n\n".join(blocks) + "\n"


def reads_module(core: Core) -> dict[str, str]:
    """Returns the Python module with the constants of core/src/api/reads.rs."""
    parts = f"tuple[Literal{core.reads['PARTS']}, ...]"
    types = {"PARTS": parts, "READS": f"dict[str, dict[str, list[Literal{core.reads['PARTS']}]]]"}
    lines = ['"""What to read from a live cluster."""', "from typing import Final, Literal"]
    for name, value in (core.reads | {"PARTS": tuple(core.reads["PARTS"])}).items():
        lines.append(f"{name}: {types.get(name, 'Final')} = {value!r}")
    path = f"{python.PACKAGE}/_reads.py"
    return {path: python.formatted(path, "\n".join(lines).replace("logDirs", "log_dirs"))}


def main(check: bool) -> None:
    """Writes the files that have changed, or with `check`, fails if there are any."""
    core = schemas.load()
    functions = {call: fields for call, fields in core.requests.items() if call not in NOT_GENERATED}
    texts = schemas.published(core) | typescript.files(core) | python.files(replace(core, requests=functions))
    texts |= signatures.files(core, functions) | reads_module(core) | {"docs/codes.md": codes_page(core)}
    files = {ROOT / path: text.encode() for path, text in texts.items()}
    stale = [path for path, data in files.items() if not path.exists() or path.read_bytes() != data]
    stale += [path for path in (ROOT / python.PACKAGE / "_results").glob("*.py") if path not in files]
    if check and stale:
        sys.exit(f"Run `make generate`. Out of date: {', '.join(str(path.relative_to(ROOT)) for path in stale)}")
    for path in stale:
        path.parent.mkdir(exist_ok=True)
        if path in files:
            path.write_bytes(files[path])
        else:
            path.unlink()


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", action="store_true", help="fail if a file is out of date, and write nothing")
    main(parser.parse_args().check)
