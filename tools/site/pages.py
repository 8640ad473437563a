"""Puts the pages of the documentation into one folder: tools/site/pages.py FOLDER

They are those of docs/, the README as the first page, the pages for contributors, and a page for each part of the
Python library. A paragraph that only links to a program is replaced by the program. The guides for Go and the JVM use
that for their complete applications.
"""

from __future__ import annotations

import posixpath
import re
import shutil
import sys
from pathlib import Path

from library import python_library

ROOT = Path(__file__).parents[2]
DOCS = ROOT / "docs"
# The pages that are not in docs/, by the place they get.
OTHERS = {
    "README.md": "index.md",
    "CHANGELOG.md": "changelog.md",
    "CONTRIBUTING.md": "contributing.md",
    "ARCHITECTURE.md": "architecture.md",
    "SECURITY.md": "security.md",
    "tests/README.md": "tests.md",
    "tools/README.md": "tools.md",
    "tests/conformance/kafka/README.md": "oracle.md",
    "bindings-wasm/portable/README.md": "portable.md",
    "bindings-wasm/go/README.md": "go.md",
    "bindings-wasm/jvm/README.md": "jvm.md",
    "tests/bench/README.md": "bench/index.md",
    "tests/bench/planners.md": "bench/planners.md",
    "tests/bench/scorecard.md": "bench/scorecard.md",
    **{f"internals/{path.name}": f"internals/{path.name}" for path in ROOT.glob("internals/*.md")},
}
# In the site, the first picture of the calculator is the calculator.
PICTURE = re.compile(r"^!\[.*\]\(calculator/light\.png\)$", re.M)
CALCULATOR = """<iframe class="calculator" src="calculator/app/index.html" title="The placement calculator"></iframe>

[On a page of its own](calculator/app/index.html)"""
LANGUAGES = {".py": "python", ".mjs": "js", ".rs": "rust", ".go": "go", ".java": "java"}
PROGRAM = re.compile(r"^\[[^\]]+\]\(([^)]+\.(?:py|mjs|rs|go|java))\)$", re.M)
LINK = re.compile(r"(\]\()([^):#\s]+)([)#])")


def moved(source: str, place: str, text: str) -> str:
    """A page of the repository as it stands in the site: with its programs, and links to where the others stand."""

    def program(found: re.Match[str]) -> str:
        path = posixpath.normpath(posixpath.join(posixpath.dirname(source), found[1]))
        code = (ROOT / path).read_text(encoding="utf-8")
        return f'```{LANGUAGES[Path(path).suffix]} title="{path}"\n{code}```'

    def link(found: re.Match[str]) -> str:
        path = posixpath.normpath(posixpath.join(posixpath.dirname(source), found[2]))
        target = OTHERS.get(path, path.removeprefix("docs/"))
        if path not in OTHERS and target == path:
            sys.exit(f"{source} links to {path}, which is not a page of the site")
        return found[1] + posixpath.relpath(target, posixpath.dirname(place) or ".") + found[3]

    # Code is left as it is: what looks like a link there is none.
    parts = re.split(r"(^```.*?^```$)", PROGRAM.sub(program, text), flags=re.M | re.S)
    return "".join(part if part.startswith("```") else LINK.sub(link, part) for part in parts)


def main(folder: Path) -> None:
    """Write them all."""
    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(DOCS, folder)
    shutil.copy(Path(__file__).with_name("site.css"), folder)
    sources = {f"docs/{path.relative_to(DOCS)}": str(path.relative_to(DOCS)) for path in DOCS.rglob("*.md")} | OTHERS
    pages = {
        place: moved(source, place, (ROOT / source).read_text(encoding="utf-8")) for source, place in sources.items()
    }
    pages["calculator.md"] = PICTURE.sub(CALCULATOR, pages["calculator.md"])
    for place, text in (pages | python_library()).items():
        (folder / place).parent.mkdir(exist_ok=True)
        (folder / place).write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
