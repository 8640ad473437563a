"""The pip and npm commands of the documentation work as written. Needs `make packages`."""

import base64
import hashlib
import importlib
import io
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tarfile
import threading
import tomllib
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
CLONE = "/path/to/podstripe"
VERSION = tomllib.loads((ROOT / "Cargo.toml").read_text())["workspace"]["package"]["version"]
# The pip of a new Python 3.11.7 environment.
PIP = "23.2.1"
# Shares its compiled dependencies with test_install.py.
UNOPTIMIZED = {
    "CARGO_TARGET_DIR": str(ROOT / "target/install"),
    "CARGO_PROFILE_RELEASE_OPT_LEVEL": "0",
    "CARGO_PROFILE_RELEASE_LTO": "off",
    "CARGO_PROFILE_SOURCE_LTO": "off",
    "CARGO_PROFILE_RELEASE_CODEGEN_UNITS": "16",
    "CARGO_INCREMENTAL": "0",
}
# A build backend that returns a finished wheel. pip does everything else as it does for the real sources.
PREBUILT = """import os, shutil

def build_wheel(wheel_directory, config_settings=None, metadata_directory=None):
    return os.path.basename(shutil.copy({wheel!r}, wheel_directory))
"""


def run(*command, cwd, **variables):
    inherited = {name: value for name, value in os.environ.items() if name not in ("PYTHONPATH", "MAKEFLAGS")}
    ran = subprocess.run(command, cwd=cwd, env=inherited | variables, capture_output=True, text=True)
    assert ran.returncode == 0, ran.stdout + ran.stderr
    return ran.stdout.strip()


def documented(pattern):
    """The distinct commands that match, from the shell blocks and inline code of every page."""
    commands = set()
    for name in run("git", "ls-files", "*.md", cwd=ROOT).splitlines():
        text = (ROOT / name).read_text(encoding="utf-8")
        blocks = "".join(re.findall(r"^```sh\n(.*?)^```$", text, re.M | re.S)).replace("\\\n", "")
        for line in (*blocks.splitlines(), *re.findall(r"`([^`\n]+)`", text)):
            if re.match(pattern, line):
                commands.add(re.sub(r"\s+# .*", "", line))
    assert commands, f"no page has a command that matches {pattern}"
    return sorted(commands)


# pip

# Those that name podstripe or the working directory, and not only a third-party package.
PIP_COMMANDS = documented(r"""pip (install|wheel) (.* )?["']?(\.|\S*podstripe)""")
# docs/install.md gives this variant in words.
PIP_COMMANDS += [re.sub(r'"$', '#subdirectory=bindings-python"', line) for line in PIP_COMMANDS if "git+" in line]
EXTRAS = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["optional-dependencies"]


@pytest.fixture(scope="module")
def environment(tmp_path_factory):
    """The programs of a new virtual environment. The tests share it, so that dependencies are installed once."""
    folder = tmp_path_factory.mktemp("environment")
    run(sys.executable, "-m", "venv", folder, cwd=folder)
    run("bin/python", "-m", "pip", "install", f"pip=={PIP}", cwd=folder)
    return folder / "bin"


def commit(folder, work_tree):
    run("git", "init", "-q", cwd=folder)
    run("git", "--work-tree", work_tree, "add", "--all", cwd=folder)
    settings = ("-c", "user.name=test", "-c", "user.email=test@example.invalid", "-c", "commit.gpgsign=false")
    run("git", *settings, "commit", "-qm", "Sources", cwd=folder)
    run("git", "checkout", "-q", ".", cwd=folder)
    return folder


@pytest.fixture(scope="module")
def sources(tmp_path_factory):
    """A repository with the working tree's sources and nothing built."""
    return commit(tmp_path_factory.mktemp("sources"), ROOT)


@pytest.fixture(scope="module")
def prebuilt(tmp_path_factory):
    """A repository that builds to the wheel in dist without compiling."""
    folder = tmp_path_factory.mktemp("prebuilt")
    (wheel,) = (ROOT / "dist").glob("*.whl")
    for project in (folder, folder / "bindings-python"):
        project.mkdir(exist_ok=True)
        (project / "backend.py").write_text(PREBUILT.format(wheel=str(wheel)))
        (project / "pyproject.toml").write_text(
            '[build-system]\nrequires = []\nbuild-backend = "backend"\nbackend-path = ["."]\n'
        )
    return commit(folder, folder)


@pytest.mark.parametrize("command", PIP_COMMANDS)
@pytest.mark.parametrize("repository", ["prebuilt", pytest.param("sources", marks=pytest.mark.release)])
def test_a_pip_command_works_in_a_new_environment(repository, command, environment, request, tmp_path):
    extras = {extra for names in re.findall(r"\[(.*?)\]", command) for extra in names.split(",")}
    assert extras <= EXTRAS.keys(), "pip only warns of an unknown extra"
    clone = request.getfixturevalue(repository)
    pip, python = environment / "pip", environment / "python"
    run(pip, "uninstall", "--yes", "podstripe", cwd=tmp_path)

    _, action, *arguments = (word.replace(CLONE, str(clone)) for word in shlex.split(command))
    options = ["--no-compile"] if action == "install" else ["--wheel-dir", tmp_path]
    run(pip, action, *options, *arguments, cwd=tmp_path if CLONE in command else clone, **UNOPTIMIZED)
    if action == "wheel":
        (wheel,) = tmp_path.glob("*.whl")
        run(pip, "install", "--no-index", wheel, cwd=tmp_path)

    assert run(python, "-c", "import podstripe; print(podstripe.__version__)", cwd=tmp_path) == VERSION
    if "cli" in extras:
        assert run(environment / "podstripe", "--version", cwd=tmp_path) == f"podstripe {VERSION}"
    if "kafka" in extras:
        run(python, "-c", "import kafka, podstripe.kafka", cwd=tmp_path)


# npm

TARBALL_COMMANDS = documented(r"npm install .*\.tgz")
LOAD = """const { place, engine } = await import(process.argv[1]);
const topic = { name: "t", partitions: 1, replicationFactor: 1 };
const { topics } = place({ brokers: [{ id: 7, rack: null }], topics: [topic] });
console.log(engine?.().name ?? "wasm", topics[0].replicas[0][0]);"""


class Registry(BaseHTTPRequestHandler):
    """An npm registry that records requests. It has only an empty `lit`, which the web component depends on."""

    def do_GET(self):
        self.server.requests.append(self.path)
        body = self.server.files.get(self.path)
        self.send_response(200 if body else 404)
        self.send_header("Content-Length", str(len(body or b"")))
        self.end_headers()
        self.wfile.write(body or b"")

    def log_message(self, *_):
        pass


@pytest.fixture
def registry():
    wanted = json.loads((ROOT / "bindings-wasm/elements/package.json").read_text())["dependencies"]["lit"]
    lit = {"name": "lit", "version": wanted.removeprefix("^")}
    packed, manifest = io.BytesIO(), json.dumps(lit).encode()
    with tarfile.open(fileobj=packed, mode="w:gz") as archive:
        entry = tarfile.TarInfo("package/package.json")
        entry.size = len(manifest)
        archive.addfile(entry, io.BytesIO(manifest))

    with ThreadingHTTPServer(("127.0.0.1", 0), Registry) as server:
        server.url = f"http://127.0.0.1:{server.server_port}"
        path = f"/lit/-/lit-{lit['version']}.tgz"
        digest = base64.b64encode(hashlib.sha512(packed.getvalue()).digest()).decode()
        versions = {lit["version"]: lit | {"dist": {"tarball": server.url + path, "integrity": f"sha512-{digest}"}}}
        server.files = {"/lit": json.dumps({"name": "lit", "versions": versions}).encode(), path: packed.getvalue()}
        server.requests = []
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()


def install_then_ci(command, registry, folder):
    """Runs the command in a new project, then `npm ci` with an empty cache. Returns the project."""
    project = folder / "project"
    project.mkdir()
    (project / "package.json").write_text('{"name": "project", "private": true}')
    settings = {"registry": registry.url, "audit": "false", "update_notifier": "false"}
    variables = {f"npm_config_{name}": value for name, value in settings.items()}
    command = command.replace(CLONE, shlex.quote(str(ROOT)))
    run("bash", "-c", command, cwd=project, npm_config_cache=str(folder / "install-cache"), **variables)
    shutil.rmtree(project / "node_modules")
    run("npm", "ci", cwd=project, npm_config_cache=str(folder / "ci-cache"), **variables)
    return project


@pytest.mark.parametrize("command", TARBALL_COMMANDS)
def test_npm_ci_works_after_a_tarball_install_without_asking_a_registry_for_podstripe(command, registry, tmp_path):
    project = install_then_ci(command, registry, tmp_path)
    assert [path for path in registry.requests if "podstripe" in path] == []

    installed = {folder.name for folder in (project / "node_modules").glob("podstripe*")}
    if "podstripe-elements" in installed:
        assert "/lit" in registry.requests, "npm used another registry"
    else:
        assert "elements" not in command
    assert run("node", "--input-type=module", "-e", LOAD, "podstripe", cwd=project) == "wasm 7"
    if "podstripe-node" in installed:
        assert run("node", "--input-type=module", "-e", LOAD, "podstripe-node", cwd=project) == "native 7"


def test_the_pages_give_an_install_with_the_addon_and_one_for_browsers_without_it():
    def packages(command):
        patterns = [word.removeprefix(f"{CLONE}/") for word in shlex.split(command) if word.endswith(".tgz")]
        return {file.name.removesuffix(f"-{VERSION}.tgz") for pattern in patterns for file in ROOT.glob(pattern)}

    installs = [packages(command) for command in TARBALL_COMMANDS]
    assert {"podstripe", "podstripe-elements"} in installs
    assert any("podstripe-node" in names for names in installs)


def test_the_release_check_accepts_the_tarballs(monkeypatch):
    monkeypatch.syspath_prepend(ROOT / "tools")
    release = importlib.import_module("release")
    packages = [release.package(file) for file in (ROOT / "dist").glob("*.tgz")]
    assert "podstripe-elements" in {package.name for package in packages}
    assert list(release.faults(packages, VERSION)) == []


def test_the_addon_package_for_a_registry_depends_on_every_platform(tmp_path):
    run("tools/node-build", tmp_path / "package", "registry", cwd=ROOT)
    manifest = json.loads((tmp_path / "package/package.json").read_text())
    loaded = re.findall(r'require\("(podstripe-node-.*?)"\)', (tmp_path / "package/engine.js").read_text())
    assert "podstripe-node-darwin-arm64" in loaded
    assert manifest["optionalDependencies"] == dict.fromkeys(loaded, VERSION)
