"""Each documented installation route works outside the checkout and gives the same placement.

Routes that compile do so without optimisation and share their compiled dependencies. With FULL_INSTALL=1 they build
exactly as they do for a user.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import venv
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
PROJECTS = Path(__file__).with_name("projects")
BROKERS = ROOT / "examples/data/kafka-4.4/list-endpoints.txt"
EXPECTED = "5:3:1,0:4:2,1:5:3,2:0:4"
VERSION = json.loads((ROOT / "package.json").read_text())["version"]
QUICK = {
    "CARGO_TARGET_DIR": str(ROOT / "target/install"),
    "CARGO_PROFILE_RELEASE_OPT_LEVEL": "0",
    "CARGO_PROFILE_RELEASE_LTO": "off",
    "CARGO_PROFILE_SOURCE_LTO": "off",
    "CARGO_PROFILE_RELEASE_CODEGEN_UNITS": "16",
    "CARGO_INCREMENTAL": "0",
    "PODSTRIPE_PROFILE": "dev",
}


def run(*command, cwd, quick=False, **variables):
    inherited = {name: value for name, value in os.environ.items() if name not in ("PYTHONPATH", "MAKEFLAGS")}
    if quick and not os.environ.get("FULL_INSTALL"):
        variables |= QUICK
    ran = subprocess.run(command, cwd=cwd, env=inherited | variables, capture_output=True, text=True)
    assert ran.returncode == 0, ran.stdout + ran.stderr
    return ran.stdout.strip()


@pytest.fixture(scope="module")
def clone(tmp_path_factory):
    """A repository with the working tree's sources and nothing built."""
    folder = tmp_path_factory.mktemp("clone")
    run("git", "init", "-q", cwd=folder)
    run("git", "--work-tree", ROOT, "add", "--all", cwd=folder)
    settings = ("-c", "user.name=test", "-c", "user.email=test@example.invalid", "-c", "commit.gpgsign=false")
    run("git", *settings, "commit", "-qm", "Sources", cwd=folder)
    run("git", "checkout", "-q", ".", cwd=folder)
    return folder


def placed_after_pip(source, clone, folder, quick=True, **variables):
    venv.create(folder, symlinks=True)
    pip = (sys.executable, "-m", "pip", "--python", folder / "bin/python")
    run(*pip, "install", "--no-compile", source, cwd=clone, quick=quick, **variables)
    topic = ("--topic", "orders", "--partitions", "4", "--replication-factor", "3", "--seed", "42")
    return run("bin/podstripe", "place", "--brokers", BROKERS, *topic, "--replica-assignment", cwd=folder)


def test_the_pip_command_of_the_readme(tmp_path):
    """Runs in the checkout, to reuse its development build. test_documented_installs.py compiles a clone."""
    (source,) = re.findall(r'^pip install "(.+?)"', (ROOT / "README.md").read_text(encoding="utf-8"), re.M)
    assert placed_after_pip(source, ROOT, tmp_path, quick=False, MATURIN_PEP517_ARGS="--profile dev") == EXPECTED


@pytest.mark.parametrize(
    "source",
    [
        "{wheel}[cli]",
        pytest.param("podstripe[cli] @ git+file://{clone}", marks=pytest.mark.release),
        pytest.param("podstripe[cli] @ git+file://{clone}#subdirectory=bindings-python", marks=pytest.mark.release),
    ],
)
def test_pip(source, clone, tmp_path):
    (wheel,) = (ROOT / "dist").glob("*.whl")
    assert placed_after_pip(source.format(wheel=wheel, clone=clone), clone, tmp_path) == EXPECTED


@pytest.mark.parametrize(
    "source",
    [
        "{tarball}",
        pytest.param("git+file://{clone}", marks=pytest.mark.release),
        pytest.param("{clone}", marks=pytest.mark.release),
        pytest.param("{clone}/bindings-wasm", marks=pytest.mark.release),
    ],
)
def test_npm(source, clone, tmp_path):
    project = shutil.copytree(PROJECTS / "node", tmp_path / "project")
    source = source.format(tarball=ROOT / f"dist/podstripe-{VERSION}.tgz", clone=clone)
    run("npm", "install", "--no-audit", "--no-fund", source, cwd=project, quick=True, NODE_ENV="production")
    assert run("node", "main.mjs", BROKERS, cwd=project).split() == [EXPECTED, EXPECTED]


@pytest.mark.release
def test_cargo(clone, tmp_path):
    project = shutil.copytree(PROJECTS / "rust", tmp_path / "project")
    run("cargo", "init", "--vcs", "none", cwd=project)
    run("cargo", "add", "podstripe", "--git", clone.as_uri(), cwd=project)
    assert run("cargo", "run", "-q", BROKERS, cwd=project, quick=True) == EXPECTED


@pytest.mark.slow
def test_go(tmp_path):
    project = shutil.copytree(PROJECTS / "go", tmp_path / "my project")
    run(ROOT / "tools/go", "mod", "init", "example.com/project", cwd=project)
    run("make", "install-go", f"PROJECT={project}", cwd=ROOT)
    run(ROOT / "tools/go", "vet", ".", cwd=project)
    assert run(ROOT / "tools/go", "run", ".", BROKERS, cwd=project) == EXPECTED


@pytest.mark.release
def test_maven(tmp_path):
    # A local repository that shares the user's downloads, but not their installation of podstripe.
    repository = tmp_path / "repository"
    repository.mkdir()
    for group in (Path.home() / ".m2/repository").glob("*"):
        if group.name != "podstripe":
            (repository / group.name).symlink_to(group)
    options = f"{os.environ.get('MAVEN_OPTS', '')} -Dmaven.repo.local={repository}"
    project = shutil.copytree(PROJECTS / "java", tmp_path / "project")
    run("make", "install-jvm", cwd=ROOT, MAVEN_OPTS=options)
    goal = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies"
    run("mvn", "-q", "-B", goal, f"-Dpodstripe.version={VERSION}", cwd=project, MAVEN_OPTS=options)
    assert run("java", "-cp", "target/dependency/*", "Main.java", BROKERS, cwd=project) == EXPECTED
