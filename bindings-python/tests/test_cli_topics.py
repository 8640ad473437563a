"""The options of `place` for topics files and `--balance`."""

import json

import pytest
from test_balance import brokers_in, snapshot
from test_cli import podstripe

TOPIC = ("--topic", "t", "--partitions", 1, "--replication-factor", 3)


@pytest.fixture
def place(tmp_path):
    (tmp_path / "cluster.json").write_text(snapshot(brokers_in("abcabc"), {"orders": [([1, 2, 3], 5)]}))
    return lambda *options, **more: podstripe("place", "--snapshot", tmp_path / "cluster.json", *options, **more)


@pytest.fixture
def folder(tmp_path):
    for name, text in {
        "orders.yaml": "name: orders\npartitions: 3\n",
        "team/new.json": '[{"name": "new", "configs": {"retention.ms": 5}}]',
        ".github/job.yml": "jobs: {}\n",
        "README.md": "Our topics.\n",
    }.items():
        (tmp_path / "topics" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "topics" / name).write_text(text)
    return tmp_path / "topics"


def test_a_folder_of_files_is_planned_with_defaults(place, folder, tmp_path):
    options = ("--topics-file", folder, "--partitions", 2, "--replication-factor", 3)
    ended = place(*options, "--balance", "--save", tmp_path / "plan.json")
    assert ended.code == 0 and "topics: 1 to create, 1 to grow, 0 left alone" in ended.out
    assert "warning KEYS_MOVE" in ended.out and "not the controller's placement" in ended.out
    assert json.loads((tmp_path / "plan.json").read_text())["topicConfigs"] == {"new": {"retention.ms": "5"}}
    assert "cannot hold the topics' configs" in place(*options, "--reassignment-json").err
    assert "the files change 2" in place(*options, "--replica-assignment").err


def test_errors_name_the_file_or_the_option(place, folder):
    assert place("--topics-file", folder).err.endswith("give a default (--partitions)\n")
    assert "cannot be used together" in place("--topics-file", folder, "--topic", "t").err
    assert "also an input" in place("--topics-file", folder / "orders.yaml", "--save", folder / "orders.yaml").err
    (folder / "zero.yaml").write_text("name: zero\npartitions: 0\n")
    ended = place("--topics-file", folder)
    assert ended.code == 2 and ended.err.startswith(
        f"podstripe: {folder / 'zero.yaml'}: partitions: topic zero: expected"
    )


def test_balance_is_a_setting_that_an_option_overrides(place, tmp_path):
    (tmp_path / "podstripe.toml").write_text("balance = true\n")
    settings = {"PODSTRIPE_CONFIG": str(tmp_path / "podstripe.toml")}
    results = [json.loads(place(*TOPIC, "--json", *flag, **settings).out) for flag in ([], ["--no-balance"])]
    assert [it["algorithm"] for it in results] == ["balanced", "striped"]
    ended = podstripe("explain", "--snapshot", tmp_path / "cluster.json", *TOPIC, **settings)
    assert ended.code == 2 and "--no-balance" in ended.err


def test_brokers_can_be_chosen_and_excluded(place):
    out = place(*TOPIC, "--broker-list", "1,2,3,4", "--exclude-brokers", 1, "--replica-assignment").out
    assert sorted(out.strip().split(":")) == ["2", "3", "4"]
