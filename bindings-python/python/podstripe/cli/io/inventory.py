"""Reads `--brokers`, `--racks` and `--pods`."""

from __future__ import annotations

from pathlib import Path

from ... import BrokersText, PlacementError, read_brokers
from .files import name_of, read_document
from .yaml_input import yaml_as_json


def read_cluster(brokers: Path, racks: Path | None, pods: Path | None) -> BrokersText:
    """Returns the brokers that the files describe."""
    paths = {name: path for name, path in {"brokers": brokers, "racks": racks, "pods": pods}.items() if path}
    texts = {name: read_document(f"--{name}", path) for name, path in paths.items()}
    while True:
        try:
            return read_brokers(texts["brokers"], racks=texts.get("racks"), pods=texts.get("pods"))
        except PlacementError as error:
            # Piped YAML has no file extension, but the core recognises it.
            if error.value != "YAML" or error.field not in paths:
                raise
            texts[error.field] = yaml_as_json(texts[error.field], name_of(paths.pop(error.field)))
