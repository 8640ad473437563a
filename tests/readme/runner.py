"""Runs the examples of a page in their order, in one folder."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import terminal

ROOT = Path(__file__).parents[2]
# Commands, a program, or a link to one; and what it prints.
EXAMPLE = re.compile(
    r"^(?:```(?P<language>sh|python|js|go|java)\n(?P<code>.*?)^```|\[[^\]]+\]\((?:\.\./)*(?P<program>\S+\.(?:py|mjs|rs|go|java))\))$"
    r"(?P<printed>\n\n```text\n(?P<output>.*?)^```$)?",
    re.M | re.S,
)
# What a reader installs or builds is there already, and tests/live has a cluster.
NOT_HERE = re.compile(r"^(?:pip|npm|cargo|make) |localhost:9092", re.M)

# A cluster as Kafka's tools print it, for the examples that are given one: its brokers, pods and topics.
CLUSTER = [
    ROOT / "examples/data" / name
    for name in ("kafka-4.4/list-endpoints.txt", "plan-costs/pods.json", "kafka-4.4/describe.txt")
]
# What stands around a few lines of Go, Java or Rust.
GO = """package main

import (
	"context"
	"fmt"
	"log"

	"podstripe"
)

func main() {{
	ctx := context.Background()
{}}}
"""
JAVA = """import java.util.List;
import podstripe.*;

final class Main {{
  public static void main(String[] arguments) {{
{}  }}
}}
"""
RUST = """fn main() {{
    (|| {{
{}    }})()
    .unwrap();
}}
"""
# With these features, Cargo reuses the core of the other development builds.
CARGO_BUILD = ("cargo", "build", "-q", "-p", "podstripe-example", "-p", "podstripe-features")


def run(*command: str | Path, folder: Path = ROOT) -> subprocess.CompletedProcess[str]:
    """Run a command as a reader does, with the package that the tests use. Cargo may have to build it."""
    environment = os.environ | {"PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"}
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, env=environment, timeout=600)


def run_program(name: str, folder: Path = ROOT) -> subprocess.CompletedProcess[str]:
    """Run a program of the repository."""
    program = ROOT / name
    match program.suffix:
        case ".py":
            return run("python", program, folder=folder)
        case ".mjs":
            # Beside the packages that `make js` builds: there it finds them by name, as a user's program does.
            return run("node", shutil.copy(program, ROOT / "target/npm" / program.name), folder=folder)
        case ".go":
            return run(ROOT / "tools/go", "run", ".", *CLUSTER, folder=program.parent)
        case ".java":
            return run_java(program, *CLUSTER)
        case _:
            run(*CARGO_BUILD).check_returncode()
            return run(ROOT / os.environ.get("CARGO_TARGET_DIR", "target") / "debug/podstripe-example", folder=folder)


def run_java(program: Path, *arguments: Path) -> subprocess.CompletedProcess[str]:
    """Run a program of one file with the module that `make jvm` builds."""
    return run("java", "-cp", ROOT / "target/jvm/*", program, *arguments)


def run_rust(program: Path) -> subprocess.CompletedProcess[str]:
    """Compile a program of one file against the development build of the crates, and run it."""
    built = run(*CARGO_BUILD, "--message-format=json")
    built.check_returncode()
    options = []
    for message in map(json.loads, built.stdout.splitlines()):
        for file in map(Path, message.get("filenames", ())):
            options.append(f"-Ldependency={file.parent}")
            if file.suffix == ".rlib" and message["target"]["name"] in ("podstripe", "podstripe_placement"):
                options.append(f"--extern={message['target']['name']}={file}")
    compiled = run("rustc", "--edition=2024", *dict.fromkeys(options), program, "-o", program.with_suffix(""))
    return compiled if compiled.returncode else run(program.with_suffix(""))


def run_lines(language: str, code: str, folder: Path) -> subprocess.CompletedProcess[str]:
    """Run a few lines of a page, or a whole program."""
    is_whole = re.search(r"\b(func|void|fn) main\(", code) is not None
    match language:
        case "sh":
            return terminal.run(code, folder)
        case "js":
            stub = ("--import", Path(__file__).with_name("fetch.mjs").as_uri()) if "fetch(" in code else ()
            return run("node", *stub, "--input-type=module", "-e", code, folder=ROOT / "target/npm")
        case "go":
            module = folder / "go"
            module.mkdir()
            for name in ("go.mod", "go.sum"):
                text = (ROOT / "examples/go" / name).read_text(encoding="utf-8")
                (module / name).write_text(text.replace("../..", str(ROOT)), encoding="utf-8")
            (module / "main.go").write_text(code if is_whole else GO.format(code), encoding="utf-8")
            return run(ROOT / "tools/go", "run", ".", *CLUSTER, folder=module)
        case "java":
            program = folder / "Main.java"
            program.write_text(code if is_whole else JAVA.format(code), encoding="utf-8")
            return run_java(program, *CLUSTER)
        case "rust":
            program = folder / "main.rs"
            program.write_text(code if is_whole else RUST.format(code), encoding="utf-8")
            return run_rust(program)
        case _:
            return run("python", "-c", code, folder=folder)


def with_output(page: str, folder: Path) -> str:
    """The page with what its examples print. One that shows no output must print none."""
    terminal.prepare(folder)

    def printed(found: re.Match[str]) -> str:
        code = found["code"] or ""
        if NOT_HERE.search(code):
            return found[0]
        ran = run_program(found["program"], folder) if found["program"] else run_lines(found["language"], code, folder)
        # 1 of a command says that something was found.
        assert ran.returncode == 0 or (ran.returncode == 1 and found["language"] == "sh"), f"{found[0]}\n{ran.stderr}"
        head = found[0].removesuffix(found["printed"] or "")
        output = terminal.abridge_like(ran.stdout, found["output"] or "")
        return f"{head}\n\n```text\n{output}```" if output or found["printed"] else head

    return EXAMPLE.sub(printed, page)
