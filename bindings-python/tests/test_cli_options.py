"""Repeated options, settings under any locale, and the file of --save in the next steps."""

import json
from pathlib import Path
from typing import get_args

import pytest
from test_cli import podstripe
from typer.main import get_command

from podstripe import Broker, place
from podstripe.cli.app import application
from podstripe.cli.errors import CommandError
from podstripe.cli.framework.groups import options_of, typer_command
from podstripe.cli.framework.shared import BrokerList, Voters

COMMANDS = get_command(application([])).commands
ASCII = {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}
BROKERS = [Broker(id, "abc"[id % 3], f"p{id // 3}") for id in range(12)]
FILES = ("--brokers", "brokers.json", "--current", "current.json")


@pytest.fixture(autouse=True)
def cluster(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("brokers.json").write_text(json.dumps([{"id": it.id, "rack": it.rack, "pod": it.pod} for it in BROKERS]))
    placement = place(
        BROKERS, [{"name": "t", "partitions": 24, "replication_factor": 2}], seed=1, canary={"interval": 0}
    )
    Path("current.json").write_text(placement.to_reassignment_json())


@pytest.mark.parametrize("name", COMMANDS)
def test_every_repeated_option_adds_up_or_is_an_error_that_names_it(name):
    command = COMMANDS[name]
    options = [it for it in command.params if it.param_type_name == "option" and not it.is_flag]
    assert options
    for option in options:
        flag = option.opts[0]
        words = [f"{flag}=1", option.opts[-1], "2"]
        if option.multiple:
            values = command.make_context(name, words, resilient_parsing=True).params[option.name]
            [item] = get_args(option.type_descriptor.annotation)
            assert list(values) == [item("1"), item("2")], flag
        else:
            with pytest.raises(CommandError, match=f"^{flag}(/-o)? is given 2 times"):
                command.make_context(name, words)


@pytest.mark.parametrize(("parsed", "passed"), [(None, None), ((), None), ([], None), ((1, 2), [1, 2])])
def test_an_omitted_list_is_none_however_typer_represents_it(parsed, passed):
    def command(brokers: BrokerList = None, voters: Voters = None): ...

    # The empty list of `--voters none` is a value.
    values = typer_command(command, options_of(command), dict)(brokers=parsed, voters=[])
    assert values == {"brokers": passed, "voters": []}


def test_a_switch_may_be_repeated_but_not_contradicted():
    assert podstripe("audit", *FILES, "--json", "--json") == podstripe("audit", *FILES, "--json")
    ended = podstripe("deploy", "--probe", "--no-probe")
    assert ended.code == 2 and "--probe/--no-probe is given 2 times" in ended.err


def test_two_values_for_one_topic_config_are_an_error():
    configs = ("--topic-config", "a=1", "--topic-config", "a=2")
    ended = podstripe("apply", "current.json", "--bootstrap-server", "127.0.0.1:1", *configs)
    assert ended.code == 2 and "--topic-config: a is given twice" in ended.err


@pytest.mark.parametrize("name", ["drain", "fill", "balance-leaders", "blast-radius"])
@pytest.mark.parametrize(
    ("repeated", "ids"),
    [
        (("--broker-list", "3", "--broker-list", "5,7"), "3,5,7"),
        (("--pod", "p0", "--pod", "p2"), "0,1,2,6,7,8"),
        (("--rack", "b", "--rack", "c"), "1,2,4,5,7,8,10,11"),
    ],
)
def test_a_repeated_selection_selects_all_of_its_brokers(name, repeated, ids):
    ended = podstripe(name, *FILES, *repeated, "--json")
    assert ended.out and ended == podstripe(name, *FILES, "--broker-list", ids, "--json")


def test_an_unknown_rack_among_several_is_an_error():
    ended = podstripe("drain", *FILES, "--rack", "z", "--rack", "a")
    assert ended.code == 2 and '"z"' in ended.err and "(--rack)" in ended.err


def test_the_next_steps_name_the_saved_plan():
    drain = ("drain", *FILES, "--broker-list", 0, "--topic", "t", "--save", "drain 0.json")
    step = podstripe(*drain, "--canary-interval", 0).out.partition("next: ")[2]
    assert "podstripe apply 'drain 0.json'" in step and "plan.json" not in step


def test_settings_with_accents_work_under_an_ascii_locale():
    Path("brokers.json").write_text(json.dumps([{"id": it.id, "rack": it.rack} for it in BROKERS]))
    Path("p\u00f6ds.json").write_text('{"z\\u00fcrich": [0, 1, 2]}')
    settings = 'pods = "p\u00f6ds.json"\ncanary-name = "z\u00fcrich"\ncanary-interval = 2'
    Path("podstripe.toml").write_text(settings, encoding="utf-8")
    ended = podstripe("audit", *FILES, "--json", **ASCII)
    assert "z\u00fcrich" in ended.out and ended == podstripe("audit", *FILES, "--json")
    assert podstripe("config", **ASCII).code == 0
    error = podstripe("drain", *FILES, "--pod", "z", "--json", **ASCII).err
    assert "z\u00fcrich" in json.loads(error)["message"]
