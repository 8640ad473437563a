"""`podstripe recommend`, and the commands that use the files it writes."""

import json
from dataclasses import astuple
from pathlib import Path

import pytest
from stock_clusters import Stock
from test_cli import podstripe as run
from test_cli_terminal import on_terminal, plain

from podstripe import load

SOURCE = ("--snapshot", "cluster.json")
FILES = ("pods.json", "podstripe.toml")


def podstripe(*arguments):
    return astuple(run(*arguments))


@pytest.fixture(autouse=True)
def cluster(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    snapshot = Stock(1, (3, 3, 3, 3), topics=8, names=["connect-offsets"]).snapshot()
    Path("cluster.json").write_text(snapshot)
    return load(snapshot)


def test_it_gives_the_result_of_the_library_and_writes_nothing(cluster):
    code, out, _ = podstripe("recommend", *SOURCE, "--max-exposure", "5%", "--exclude", "1,2", "--json")
    assert (code, out.strip()) == (0, cluster.recommend(max_exposure_percent=5, exclude=[1, 2]).to_json())
    assert not any(Path(name).exists() for name in FILES)


def test_the_written_files_make_isolate_plan_the_choice(cluster):
    choice = cluster.recommend().choices[1]
    assert podstripe("recommend", *SOURCE, "--choice", 2, "--write")[0] == 0
    assert [Path(name).read_text() for name in FILES] == [choice.pods_json, choice.settings_toml]
    plan = json.loads(podstripe("isolate", *SOURCE, "--json")[1])
    assert sum(int(move["bytes"]) for move in plan["moves"]) == choice.bytes_moved
    # The saved choice is now the current pod, and can be written again.
    again = json.loads(podstripe("recommend", *SOURCE, "--json")[1])
    assert again["choices"][0] == again["current"] and again["current"]["podsJson"] == choice.pods_json
    assert podstripe("recommend", *SOURCE, "--write")[0] == 0
    assert podstripe("recommend", *SOURCE)[1].startswith(
        f"keep brokers {', '.join(map(str, choice.pod_brokers))} as pod"
    )


def test_a_trade_off_is_an_info_and_does_not_set_the_exit_code():
    forced = ("recommend", *SOURCE, "--pod-size", 3)
    code, out, _ = podstripe(*forced)
    assert code == 0 and "NO_SPARE_BROKER" in out
    assert [podstripe(*forced, "--fail-on", level)[0] for level in ("warning", "error")] == [0, 0]
    findings = json.loads(podstripe(*forced, "--json")[1])["findings"]
    assert {it["severity"] for it in findings if it["code"] == "NO_SPARE_BROKER"} == {"info"}


def test_the_written_properties_read_back_as_the_choice(cluster):
    choice = cluster.recommend().choices[0]
    assert podstripe("recommend", *SOURCE, "--write-properties", "kip")[0] == 0
    assert {path.name: path.read_text() for path in Path("kip").iterdir()} == {
        it.name: it.contents for it in choice.server_properties
    }
    shown = json.loads(podstripe("show", "kip", "--json")[1])
    assert sorted(it["id"] for it in shown["brokers"] if it["pod"] == "canary") == list(choice.pod_brokers)
    assert shown["settings"]["rules"] == [{"pod": "canary", "interval": choice.interval}]
    assert "cannot express exemptions" in Path("kip/controllers.properties").read_text()
    code, _, err = podstripe("recommend", *SOURCE, "--choice", 2, "--write", "--write-properties", "kip")
    assert code == 2 and "--write-properties: kip" in err and not Path("pods.json").exists()


def test_it_replaces_no_pods_without_confirmation():
    Path("pods.json").write_text('{"canary": [1, 2]}')
    code, _, err = podstripe("recommend", *SOURCE, "--write")
    assert code == 2 and 'pods.json has {"canary": [1, 2]}, and the choice has' in err and "pass --yes" in err
    assert {path.name for path in Path().iterdir()} == {"cluster.json", "pods.json"}
    assert Path("pods.json").read_text() == '{"canary": [1, 2]}'


@pytest.mark.parametrize(
    "exempt", ['["a"] # mine', "'a' # mine", '[\n  "a", # the first ]\n] # mine'], ids=["list", "text", "lines"]
)
def test_it_rotates_an_adopted_pod_and_keeps_other_settings(exempt):
    assert podstripe("recommend", *SOURCE, "--write")[0] == 0
    old = json.loads(Path("pods.json").read_text())["canary"]
    written = Path("podstripe.toml").read_text()
    Path("podstripe.toml").write_text("balance = true\n" + written.replace('["connect-offsets"]', exempt))
    rotate = ["recommend", *SOURCE, "--exclude", ",".join(map(str, old))]
    assert "asks before it replaces the pod" in " ".join(podstripe(*rotate)[1].split())
    assert podstripe(*rotate, "--canary-interval", 20, "--exempt-topic", "b", "--write", "--yes")[0] == 0
    settings = json.loads(podstripe("config", "--json")[1])
    assert (settings["balance"], settings["canary-interval"]) == ("true", "20") and "b" in settings["exempt-topic"]
    assert "# mine" in Path("podstripe.toml").read_text()
    assert not set(json.loads(Path("pods.json").read_text())["canary"]) & set(old)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("own", ["# mine\nbalance = true\n", "# mine\r\nbalance = true"])
def test_it_adds_the_choice_to_other_settings(cluster, own, encoding):
    Path("podstripe.toml").write_bytes(own.encode(encoding))
    expected = [*own.splitlines(), *cluster.recommend().choices[0].settings_toml.splitlines()]
    for _ in range(2):
        assert podstripe("recommend", *SOURCE, "--write")[0] == 0
        assert Path("podstripe.toml").read_text().splitlines() == expected
    assert json.loads(podstripe("isolate", *SOURCE, "--json")[1])["moves"]


@pytest.mark.parametrize(("named", "is_read"), [("other.toml", False), ("./podstripe.toml", True)])
def test_it_says_whether_commands_read_the_written_file(named, is_read):
    Path(named).write_text("balance = true\n")
    code, out, _ = astuple(run("recommend", *SOURCE, "--write", PODSTRIPE_CONFIG=named))
    assert code == 0 and ("until you unset PODSTRIPE_CONFIG" in " ".join(out.split())) is not is_read
    assert ("canary-interval" in Path(named).read_text()) is is_read


def test_it_changes_no_existing_setting_without_confirmation():
    own = "balance = true\ncanary-interval = 7\n"
    Path("podstripe.toml").write_text(own)
    code, _, err = podstripe("recommend", *SOURCE, "--write")
    assert code == 2 and "podstripe.toml has canary-interval = 7, and the choice has " in err
    assert Path("podstripe.toml").read_text() == own and not Path("pods.json").exists()
    Path("podstripe.toml").write_text("balance = true\n")
    assert podstripe("recommend", *SOURCE, "--write")[0] == 0


def test_it_does_not_write_through_a_dangling_link():
    Path("pods.json").symlink_to("elsewhere.json")
    assert podstripe("recommend", *SOURCE, "--write")[0] == 2
    assert not Path("elsewhere.json").exists()


def test_the_report_of_one_choice_does_not_replace_a_written_file():
    code, _, err = podstripe("recommend", *SOURCE, "--write", "--output", "pods.json")
    assert code == 2 and "also another output" in err
    assert not Path("pods.json").exists()


def test_nothing_is_written_if_nothing_works():
    Path("cluster.json").write_text(Stock(1, (5, 5, 1)).snapshot())
    code, out, _ = podstripe("recommend", *SOURCE, "--write", "--fail-on", "never")
    assert code == 1 and "Add 1 broker in rack c" in out
    assert not any(Path(name).exists() for name in FILES)


@pytest.mark.parametrize("number", [0, 9])
def test_a_choice_that_does_not_exist(number):
    code, _, err = podstripe("recommend", *SOURCE, "--choice", number)
    assert code == 2 and f"--choice {number}: expected a number from 1 to" in err


def test_rule_options_fix_the_name_and_interval_and_add_exemptions():
    options = ("--canary-name", "first", "--canary-interval", 12, "--exempt-topic", "topic-1")
    found = json.loads(podstripe("recommend", *SOURCE, *options, "--json")[1])
    assert (found["pod"], {choice["interval"] for choice in found["choices"]}) == ("first", {12})
    assert found["exempt"] == {"topics": ["connect-offsets", "topic-1"], "prefixes": [], "internal": True}


def test_the_report_fits_a_terminal():
    lines = plain(on_terminal("recommend", *SOURCE)).splitlines()
    assert lines[0].startswith("use brokers ") and any("--choice" in line for line in lines)
    assert max(map(len, lines)) <= 80
