"""The native builds share one compilation of the core. See tools/features."""

import subprocess
from pathlib import Path

import pytest

FEATURES = ("-p", "podstripe-features")


def resolved(*selection):
    command = ["cargo", "tree", "--locked", "--prefix", "none", "--no-dedupe", "--format", "{p} {f}", *selection]
    output = subprocess.check_output(command, cwd=Path(__file__).parents[1], text=True)
    return {(*line.split()[:2], line.rpartition(" ")[2]) for line in output.splitlines() if line}


def below_core(*selection):
    crates = {row[:2] for row in resolved("-p", "podstripe", *FEATURES, "--edges", "no-dev")}
    return {row for row in resolved(*selection) if row[:2] in crates}


@pytest.mark.parametrize(
    "selection",
    [
        ("-p", "podstripe-python", "--features", "pyo3/extension-module"),
        ("-p", "podstripe-node"),
        ("-p", "podstripe-conformance"),
        ("-p", "podstripe-example", *FEATURES),
    ],
    ids=lambda selection: selection[1],
)
def test_a_build_has_the_features_of_cargo_test(selection):
    assert below_core(*selection) == below_core()
