"""Ignored codes change the exit code and nothing else, whether they come from the option, the variable or the file."""

import json
from pathlib import Path

import pytest
from test_balance import brokers_in, snapshot
from test_cli import podstripe

from podstripe import apply_step

SOURCE = ("--snapshot", "cluster.json")
DIFFERING = ("place", *SOURCE, "--topics-file", "topics.yaml", "--seed", 1)
"""It has the warning TOPIC_DIFFERS."""
REJECTED = ("place", *SOURCE, "--topic", "orders", "--partitions", 2, "--replication-factor", 3, "--seed", 1)
"""It has the error CREATION_REJECTED, because the topic exists."""


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("cluster.json").write_text(snapshot(brokers_in("abcabc"), {"orders": [([1, 2, 3], 5)]}))
    Path("topics.yaml").write_text("- {name: orders, replicas: 2}")


@pytest.fixture(params=["option", "variable", "file"])
def ignoring(request):
    def run(codes, *job):
        if request.param == "option":
            return podstripe(*job, "--ignore", ",".join(codes))
        if request.param == "variable":
            return podstripe(*job, PODSTRIPE_IGNORE=",".join(codes))
        Path("podstripe.toml").write_text(f"ignore = {json.dumps(codes)}")
        return podstripe(*job)

    return run


def test_only_the_exit_code_changes(ignoring):
    plain = podstripe(*DIFFERING)
    assert plain.code == 1 and "warning TOPIC_DIFFERS: " in plain.out
    ignored = ignoring(["LEADER_SKEW", "TOPIC_DIFFERS"], *DIFFERING)
    assert (ignored.code, ignored.out, ignored.err) == (0, plain.out, plain.err)
    assert ignoring(["LEADER_SKEW"], *DIFFERING) == plain


def test_a_misspelled_code_is_rejected(ignoring):
    ended = ignoring(["TOPIC_DIFERS"], *DIFFERING)
    assert (ended.code, ended.out) == (2, "") and "no finding has the code TOPIC_DIFERS" in ended.err


def test_the_option_replaces_the_variable_and_the_variable_the_file():
    Path("podstripe.toml").write_text('ignore = ["TOPIC_DIFFERS"]')
    assert podstripe(*DIFFERING, PODSTRIPE_IGNORE="LEADER_SKEW").code == 1
    assert podstripe(*DIFFERING, "--ignore", "LEADER_SKEW", PODSTRIPE_IGNORE="TOPIC_DIFFERS").code == 1


@pytest.mark.parametrize("export", ["--reassignment-json", "--replica-assignment", "--save=plan.json"])
def test_an_ignored_error_is_not_exported(export, ignoring):
    refused = podstripe(*REJECTED, export)
    assert refused.code == 1 and "--allow-errors" in refused.err
    assert ignoring(["CREATION_REJECTED"], *REJECTED, export) == refused
    assert not Path("plan.json").exists() and (export.startswith("--save") or refused.out == "")


def test_apply_rejects_a_plan_whose_error_was_ignored(ignoring, monkeypatch):
    podstripe(*REJECTED, "--allow-errors", "--save", "plain.json")
    assert ignoring(["CREATION_REJECTED"], *REJECTED, "--allow-errors", "--save", "plan.json").code == 0
    assert Path("plan.json").read_text() == Path("plain.json").read_text()
    monkeypatch.setenv("PODSTRIPE_IGNORE", "CREATION_REJECTED")
    step = apply_step(Path("cluster.json"), 0, plan=Path("plan.json"))
    assert step.status == "rejected"


def test_apply_has_no_option_to_ignore_a_code():
    ended = podstripe("apply", "plan.json", "--ignore", "CREATION_REJECTED")
    assert ended.code == 2 and "--ignore" in ended.err and "such option" in ended.err
