"""What all commands have in common: where output goes, colours, units, packed files, and settings."""

from __future__ import annotations

import gzip
import json
import re
from pathlib import Path

import pytest
from test_cli import KAFKA, podstripe

from podstripe.cli.app import COMMANDS
from podstripe.cli.framework.options import bytes_of

DESCRIBE, BROKERS = KAFKA / "describe.txt", KAFKA / "list-endpoints.txt"
AUDIT = ("audit", "--brokers", BROKERS, "--current", DESCRIBE)


@pytest.mark.parametrize("name", COMMANDS)
def test_every_command_has_the_common_options(name: str) -> None:
    shown = podstripe(name, "--help").out
    # These print while they run, so they have no result to write at the end.
    assert "--color" in shown
    streaming = ("apply", "enforce", "deploy", "probe", "publish")
    assert bool(re.search(r"-o, --output|--output-dir", shown)) == (name not in streaming)
    assert all(len(line) <= 80 for line in shown.splitlines())


def test_output_goes_to_a_file_if_the_command_ends_well(tmp_path: Path) -> None:
    file = tmp_path / "report.txt"
    ended = podstripe(*AUDIT, "-o", file)
    assert (ended.out, file.read_text(encoding="utf-8")) == ("", podstripe(*AUDIT).out)
    assert podstripe("audit", "--brokers", BROKERS, "--current", BROKERS, "-o", file).code == 2
    assert file.read_text(encoding="utf-8").startswith("fine"), "a command that fails leaves the file as it was"
    nowhere = podstripe(*AUDIT, "--output", tmp_path / "none/report.txt")
    assert nowhere.code == 2 and "--output" in nowhere.err and "No such file" in nowhere.err


def test_colours_are_a_choice() -> None:
    plain = podstripe(*AUDIT).out
    assert "\x1b" not in plain
    for coloured in (podstripe(*AUDIT, "--color", "always"), podstripe(*AUDIT, FORCE_COLOR="1")):
        assert "\x1b[" in coloured.out
        assert re.sub(r"\x1b\[[0-9;]*m", "", coloured.out) == plain
    for colourless in (
        podstripe(*AUDIT, "--color", "never", FORCE_COLOR="1"),
        podstripe(*AUDIT, FORCE_COLOR="1", NO_COLOR="1"),
    ):
        assert colourless.out == plain


def test_a_packed_file_is_read(tmp_path: Path) -> None:
    packed = tmp_path / "describe.txt.gz"
    packed.write_bytes(gzip.compress(DESCRIBE.read_bytes()))
    assert podstripe("show", packed).out == podstripe("show", DESCRIBE).out
    packed.write_bytes(packed.read_bytes()[:100])
    broken = podstripe("show", packed)
    assert broken.code == 2 and "not valid gzip" in broken.err and broken.err.count("\n") == 1


def test_what_powershell_saves_is_read(tmp_path: Path) -> None:
    saved = tmp_path / "describe.txt"
    saved.write_text(DESCRIBE.read_text(), encoding="utf-16", newline="\r\n")
    assert podstripe("show", saved).out == podstripe("show", DESCRIBE).out


@pytest.mark.parametrize(
    ("text", "number"),
    [("50000000", 50_000_000), ("50MB/s", 50_000_000), ("1.5 GiB", 1_610_612_736), (str(2**63 - 1), 2**63 - 1)],
)
def test_bytes_have_units(text: str, number: int) -> None:
    assert bytes_of(text) == number


@pytest.mark.parametrize("text", ["50mb", "1.5", "-5", "5 apples", "", "1_000", "9" * 30])
def test_other_units_are_refused(text: str) -> None:
    ended = podstripe("impact", "plan.json", "--throttle", text)
    assert ended.code == 2 and "expected" in ended.err and ended.err.count("\n") == 1


def test_settings_come_from_a_file_and_the_environment(tmp_path: Path) -> None:
    (tmp_path / "pods.json").write_text('{"stable": [0, 1, 2], "canary": [3, 4, 5]}')
    file = tmp_path / "podstripe.toml"
    file.write_text('pods = "pods.json"\ncanary-name = "canary"\ncanary-interval = 10\n')
    options = ("--pods", tmp_path / "pods.json", "--canary-name", "canary", "--canary-interval", 5)
    given = podstripe(*AUDIT, "--json", *options)
    settings = {"PODSTRIPE_CONFIG": str(file), "PODSTRIPE_CANARY_INTERVAL": "5"}
    assert podstripe(*AUDIT, "--json", **settings).out == given.out != podstripe(*AUDIT, "--json").out
    shown = json.loads(podstripe("config", "--json", **settings).out)
    assert (shown["canary-interval"], shown["pods"]) == ("5", str(tmp_path / "pods.json"))


@pytest.mark.exhaustive
def test_settings_that_do_not_matter_to_a_call_are_passed_over(tmp_path: Path) -> None:
    settings = {"PODSTRIPE_PODS": "no.json", "PODSTRIPE_CANARY_NAME": "canary", "PODSTRIPE_CANARY_INTERVAL": "5"}
    plan = tmp_path / "plan.json"
    plan.write_text(podstripe("generate", *AUDIT[1:], "--seed", 42, "--reassignment-json").out)
    for call in (
        ("validate", plan),
        ("batches", plan, "--current", DESCRIBE, "--max-partitions", 4),
        ("blast-radius", "--current", DESCRIBE, "--broker-list", 3),
        ("rollback", plan, "--current", DESCRIBE),
        ("elect", "--current", DESCRIBE),
    ):
        plain = podstripe(*call)
        assert plain.code < 2, plain.err
        assert podstripe(*call, **settings) == plain
    assert podstripe("validate", plan, "--pods", "no.json").err == "podstripe: --pods needs --brokers\n"


def test_a_snapshot_comes_before_the_cluster_of_the_settings() -> None:
    given = podstripe("audit", "--snapshot", KAFKA / "snapshot.json", PODSTRIPE_BOOTSTRAP_SERVER="localhost:1")
    assert given.out == podstripe("audit", "--snapshot", KAFKA / "snapshot.json").out != ""


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("interval = 1", "unknown setting 'interval'"),
        ("canary-interval = 1.5", "expected a string or an integer, got 1.5"),
        ("canary-interval", "not valid TOML"),
    ],
)
def test_wrong_settings_are_named(text: str, message: str, tmp_path: Path) -> None:
    file = tmp_path / "podstripe.toml"
    file.write_text(text)
    ended = podstripe(*AUDIT, PODSTRIPE_CONFIG=str(file))
    assert ended.code == 2 and message in ended.err and str(file) in ended.err
