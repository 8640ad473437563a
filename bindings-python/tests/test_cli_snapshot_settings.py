"""`snapshot` saves the settings that fit the cluster, and a saved snapshot accepts other pods."""

import json
import shutil
from pathlib import Path

import pytest
from test_cli import podstripe

from podstripe import PlacementError, load, read_brokers

SAVE = ("snapshot", "--snapshot", "cluster.json", "-o", "saved.json")
PODS = 'pods = "pods.json"\n'
RULE = 'canary-name = "canary"\ncanary-interval = 10\n'
OTHER = {"canary": [1, 5, 6], "stable": [2, 3, 4]}


@pytest.fixture(autouse=True)
def beside_a_cluster(root, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copy(root / "tests/compat/stored-17026986/cluster.json", ".")
    Path("pods.json").write_text('{"canary": [4, 5, 6], "stable": [1, 2, 3]}')
    Path("stale.json").write_text('{"canary": [4, 5, 99]}')
    Path("damaged.json").write_text('{"canary": [4,')


def save(settings, *options):
    Path("podstripe.toml").write_text(settings)
    return podstripe(*SAVE, *options)


def canaries(cluster):
    return [broker.id for broker in cluster.brokers if broker.pod == "canary"]


@pytest.mark.parametrize(
    ("settings", "omitted", "cause"),
    [
        (RULE + 'pods = "gone.json"', "pods and rule", "gone.json"),
        (RULE + 'pods = "stale.json"', "pods and rule", "no broker 99"),
        (RULE + 'pods = "damaged.json"', "pods and rule", "line 1"),
        (RULE + PODS + 'racks = "stale.json"', "racks", "no broker 99"),
        (RULE + 'pods = "gone.json"\nracks = "gone.json"', "racks, pods and rule", "gone.json"),
        (PODS + 'canary-name = "canary"', "rule", "interval"),
        (PODS + 'canary-name = "renamed"\ncanary-interval = 10', "rule", "pods.json has no pod 'renamed'"),
    ],
)
def test_only_the_settings_that_do_not_fit_are_omitted_with_a_warning(settings, omitted, cause):
    ended = save(settings)
    assert ended.code == 0
    assert cause in ended.err.partition(f"warning: the snapshot omits the {omitted} of your settings: ")[2]
    saved = load(Path("saved.json"))
    assert canaries(saved) == ([] if "pods" in omitted else [4, 5, 6])
    assert [rule.interval for rule in saved.rules] == ([] if "rule" in omitted else [10])
    assert saved.topics == load(Path("cluster.json")).topics


def test_outdated_settings_leave_the_published_rule_in_the_snapshot(root):
    shutil.copy(root / "tests/compat/stored-282523e7/cluster.json", ".")
    assert save('pods = "stale.json"\ncanary-name = "canary"\ncanary-interval = 3').code == 0
    assert json.loads(Path("saved.json").read_bytes()) == json.loads(Path("cluster.json").read_bytes())


@pytest.mark.parametrize(
    ("settings", "options", "cause"),
    [
        (RULE, ("--pods", "stale.json"), "no broker 99"),
        (RULE + PODS, ("--racks", "gone.json"), "gone.json"),
        (RULE + 'pods = "gone.json"', ("--canary-interval", 5), "gone.json"),
        (RULE + 'pods = "stale.json"\ncluster-id = "another"', (), "the settings are for cluster another"),
    ],
)
def test_a_wrong_option_or_cluster_is_an_error(settings, options, cause):
    ended = save(settings, *options)
    assert (ended.code, Path("saved.json").exists()) == (2, False)
    assert cause in ended.err


@pytest.mark.parametrize("settings", [PODS, PODS + RULE])
@pytest.mark.parametrize(
    "relabel",
    [
        lambda saved: load(saved, pods=OTHER),
        lambda saved: load(saved, json.dumps(OTHER)),
        lambda saved: load(brokers=saved, pods=OTHER),
        lambda saved: load(current=saved, pods=OTHER),
        lambda saved: load(load(saved), pods=OTHER),
        lambda saved: read_brokers(saved, pods=OTHER),
    ],
)
def test_other_pods_replace_the_saved_ones_with_a_note(settings, relabel):
    assert save(settings).err == ""
    cluster = relabel(Path("saved.json"))
    assert canaries(cluster) == [1, 5, 6]
    assert [note.code for note in cluster.notes] == ["RULE_REPLACED"]


def test_pods_that_contradict_an_inventory_are_an_error():
    with pytest.raises(PlacementError, match='broker 1 is in "canary" here and in "stable"'):
        load("id,pod\n1,stable\n", pods={"canary": [1]})
