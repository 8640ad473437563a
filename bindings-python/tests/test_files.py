"""Files are read wherever a call takes text; the name of one is not."""

from __future__ import annotations

import gzip
import io
from pathlib import Path

import pytest

import podstripe
from podstripe import Broker

PLAN = '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2],"log_dirs":["/ä","any"]}]}'
BROKERS = '[{"id": 1, "rack": "a"}, {"id": 2, "rack": "b"}]'


def test_paths_and_open_files_are_read(tmp_path: Path) -> None:
    brokers, plan, packed, wide = (tmp_path / name for name in ("brokers.json", "plan.json", "plan.gz", "plan.txt"))
    brokers.write_text(BROKERS)
    plan.write_text(PLAN, encoding="utf-8")
    packed.write_bytes(gzip.compress(PLAN.encode()))
    wide.write_text(PLAN, encoding="utf-16")
    expected = podstripe.audit(podstripe.read_brokers(BROKERS), PLAN)
    for current in (plan, packed, wide, io.StringIO(PLAN), io.BytesIO(PLAN.encode())):
        assert podstripe.audit(brokers, current) == expected
    with plan.open(encoding="utf-8") as text, packed.open("rb") as data:
        assert podstripe.diff(text, data).summary.unchanged == 1
    assert podstripe.parse(plan).plan == podstripe.parse(PLAN).plan
    assert podstripe.read_brokers(brokers, pods={"canary": [2]}).brokers[1] == Broker(2, "b", "canary")
    assert podstripe.place(brokers, [podstripe.Topic("t", 1, 2)], seed=1).topics["t"].partitions == 1


def test_what_cannot_be_read_stays_what_it_is(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError):
        podstripe.audit(tmp_path / "no.txt", PLAN)
    (tmp_path / "latin.txt").write_bytes(PLAN.encode("latin-1"))
    with pytest.raises(UnicodeDecodeError):
        podstripe.parse(tmp_path / "latin.txt")


def test_a_file_too_long_is_refused_for_its_length(monkeypatch: pytest.MonkeyPatch) -> None:
    from podstripe import _files

    monkeypatch.setattr(_files, "MOST", 100)
    assert len(_files.text_of(io.BytesIO(gzip.compress("ä".encode() * 1000)))) == 100


@pytest.mark.parametrize("name", ["describe.txt", "/data/plans/tonight", r"C:\kafka\plan.json"])
def test_the_name_of_a_file_is_said_to_be_one(name: str) -> None:
    for call in (podstripe.parse, podstripe.read_brokers, lambda text: podstripe.audit([Broker(1)], text)):
        with pytest.raises(
            podstripe.UnexpectedFormatError, match="probably a file name instead of the file's contents"
        ):
            call(name)
    with pytest.raises(podstripe.UnexpectedFormatError, match="pods: this is probably a file name"):
        podstripe.read_brokers(BROKERS, pods=name)


@pytest.mark.parametrize("name", ["cluster.json", "my files/all topics.yaml"])
@pytest.mark.parametrize(
    "call",
    [
        podstripe.load,
        podstripe.parse,
        podstripe.read_brokers,
        lambda name: podstripe.load([1, 2], pods=name),
        lambda name: podstripe.load([1, 2], log_dirs=name),
        lambda name: podstripe.load([1, 2], groups=name),
        lambda name: podstripe.load([1, 2], voters=name),
        lambda name: podstripe.load([1, 2]).validate(name),
        lambda name: podstripe.load([1, 2]).create_step(name),
        lambda name: podstripe.load([1, 2]).place(name),
        lambda name: podstripe.place([1, 2], [name]),
    ],
)
def test_the_name_of_a_file_gets_the_advice_to_pass_a_path(call, name: str) -> None:
    with pytest.raises(podstripe.UnexpectedFormatError) as raised:
        call(name)
    assert str(raised.value).endswith(f'contents; pass pathlib.Path("{name}") to read the file')


@pytest.mark.parametrize("ids", [[1, 2, 3], (1, 2, 3), {3, 1, 2}, range(1, 4), "[1,\n 2, 3]"])
def test_a_list_of_ids_is_read_as_its_text(ids) -> None:
    assert podstripe.load(ids).to_json() == podstripe.load("1,2,3").to_json()
