"""The compatibility check reports breaking changes and accepts additions."""

import json
from dataclasses import make_dataclass

import pytest
import scripts
import surfaces
import typer
from check import RECORDS, breaks, is_accepted


def broken(before, after):
    return list(breaks(surfaces.collect(before), surfaces.collect(after)))


@pytest.mark.parametrize(
    ("after", "expected"),
    [
        (lambda a, b=1, c=None: None, []),
        (lambda a=0, b=1: None, []),
        (lambda a: None, ["f: lost `defaults b=1`", "f: lost `takes b at 1`", "f: lost `takes b=`"]),
        (lambda a, *, b=1: None, ["f: lost `takes b at 1`"]),
        (lambda a, b=2: None, ["f: lost `defaults b=1`"]),
        (lambda a, b=1, *, c: None, ["f: now requires c"]),
    ],
)
def test_python_parameters(after, expected):
    assert broken(surfaces.python_object("f", lambda a, b=1: None), surfaces.python_object("f", after)) == expected


def test_dataclass_fields_keep_their_positions():
    before, after = (surfaces.python_object("C", make_dataclass("C", fields)) for fields in ("ab", "ba"))
    assert broken(before, after) == ["C: lost `takes a at 0`", "C: lost `takes b at 1`"]


def test_a_removed_flag():
    def flags(function):
        app = typer.Typer()
        app.command()(function)
        return surfaces.command_tree("run", typer.main.get_command(app))

    assert broken(flags(lambda seed=None: None), flags(lambda salt=None: None)) == ["run: lost `--seed VALUE`"]


@pytest.mark.parametrize(
    ("attribute", "expected"), [("", ["podstripe::S: now requires b"]), ("#[non_exhaustive] ", [])]
)
def test_only_a_non_exhaustive_rust_type_may_gain_a_field(attribute, expected):
    before = [f"{attribute}pub struct podstripe::S", "pub podstripe::S::a: u8"]
    after = [*before, "pub podstripe::S::b: u8", "pub fn podstripe::S::new() -> Self"]
    assert broken(surfaces.rust_listing(before), surfaces.rust_listing(after)) == expected


def test_rust_signatures_and_traits():
    before = ["pub fn podstripe::f(u8)", "pub struct podstripe::S", "impl core::clone::Clone for podstripe::S"]
    after = ["pub fn podstripe::f(u16)", "pub struct podstripe::S"]
    assert broken(surfaces.rust_listing(before), surfaces.rust_listing(after)) == [
        "podstripe::S: lost `impl Clone for S`",
        "podstripe::f: lost `pub fn f(u8)`",
    ]


def test_json_fields_and_their_types():
    before = surfaces.json_fields("r", {"rows": [{"size": "1", "note": None}]})
    after = surfaces.json_fields("r", {"rows": [{"size": 1, "added": True}]})
    assert broken(before, after) == ["r.rows[]: lost `note`", "r.rows[]: lost `size: str`"]


@pytest.mark.parametrize(
    ("entry", "current", "expected"),
    [
        ("T: lost `a: A`, now `a: A | B`", {"T": ["a: A | B"]}, True),
        ("T: lost `a: A`, now `a: A | B`", {"T": ["a: B"]}, False),
        ("T: lost `a: A`, now `a: A | B`", {"T": []}, False),
        ("T: lost `a: A`", {"T": ["a: A | B"]}, False),
        ("T: removed", {}, False),
    ],
)
def test_an_accepted_change_cannot_hide_a_removal(entry, current, expected):
    (line,) = breaks({"T": ["a: A"]}, current)
    assert is_accepted(line, [entry], current) == expected


@pytest.mark.parametrize(
    ("before", "after", "is_broken"), [(0, 0, False), (0, 1, True), (0, 2, True), (1, 0, True), (2, 0, False)]
)
def test_a_script_keeps_its_exit_code_unless_it_was_rejected(before, after, is_broken, tmp_path):
    (folder := tmp_path / "tests/compat").mkdir(parents=True)
    (folder / "scripts.txt").write_text("# A comment.\n[tests/compat]\nmv code moved && exit $(cat moved)\n")

    def exiting_with(code):
        (folder / "code").write_text(str(code))
        return list(scripts.scripts(tmp_path))

    line = f"compat$ mv code moved && exit $(cat moved): lost `exits with {before}`"
    assert broken(exiting_with(before), exiting_with(after)) == [line] * is_broken
    assert not (folder / "moved").exists()


def test_a_crash_is_not_a_finding(tmp_path):
    with pytest.raises(RuntimeError, match="ZeroDivisionError"):
        scripts.exit_code(tmp_path, "python -c 1/0")


def test_every_script_has_the_exit_code_of_a_release():
    records = [json.loads(path.read_bytes()) for path in RECORDS.glob("*/scripts.json")]
    recorded = {name for record in records for name, facts in record.items() if facts[0].startswith("exits")}
    cases = scripts.listed((RECORDS.parent / "scripts.txt").read_text(encoding="utf-8"))
    assert {scripts.name_of(*case) for case in cases} == recorded
