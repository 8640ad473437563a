"""Converts YAML to JSON for the core.

Names stay text as they were typed: YAML's own rules would read the racks `no`, `01` and `1.10` as other values.
"""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

from ..errors import CommandError, too_large

if TYPE_CHECKING:
    from yaml import Node

YAML_SUFFIXES = (".yaml", ".yml")
MAX_BYTES = 1 << 20
MAX_EXPANDED_BYTES = 2 * MAX_BYTES
"""The limit after aliases are expanded."""

NAME_KEYS = re.compile(r"rack|pod|name|topics?|brokerSetId|[0-9]+")
"""Keys whose values are names, even if they look like numbers or booleans."""


def yaml_as_json(text: str, name: str) -> str:
    """Returns the JSON form of a YAML file. Several documents must be Kubernetes resources, and become a list."""
    try:
        import yaml
    except ModuleNotFoundError:
        raise CommandError(f"{name}: reading YAML needs the package pyyaml: pip install pyyaml") from None
    if len(text) > MAX_BYTES:
        raise too_large(name, MAX_BYTES, "bytes of YAML")
    converter = _Converter(name)
    try:
        documents = [converter.convert(node) for node in yaml.compose_all(text, yaml.SafeLoader) if node.value != ""]
    except yaml.MarkedYAMLError as error:
        line = f"line {error.problem_mark.line + 1}: " if error.problem_mark else ""
        raise CommandError(f"{name}: {line}not valid YAML: {error.problem}") from error
    except yaml.YAMLError as error:
        raise CommandError(f"{name}: not valid YAML: it contains control characters") from error
    except RecursionError as error:
        raise CommandError(f"{name}: lists and objects are nested too deeply") from error
    if len(documents) == 1:
        return json.dumps(documents[0])
    if not documents or not all(isinstance(document, dict) and "kind" in document for document in documents):
        raise CommandError(f"{name}: expected one YAML document, found {len(documents)}")
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": documents})


class _Converter:
    def __init__(self, name: str) -> None:
        self._name = name
        self._size = 0

    def convert(self, node: Node, key: str = "") -> Any:
        kind = node.tag.removeprefix("tag:yaml.org,2002:")
        self._size += 1 + len(node.value)
        if self._size > MAX_EXPANDED_BYTES:
            raise too_large(self._name, MAX_EXPANDED_BYTES, "bytes after aliases are expanded")
        shape = type(node).__name__
        if shape == "SequenceNode":
            return [self.convert(item, key if key == "topics" else "") for item in node.value]
        if shape == "MappingNode":
            return self._mapping(node)
        if kind.startswith("!"):
            raise self._error(node, "custom tags are not supported")
        if kind == "null":
            return None
        if not NAME_KEYS.fullmatch(key):
            if kind == "bool":
                return node.value.lower() in ("true", "yes", "on")
            if kind == "int" and re.fullmatch(r"0|-?[1-9][0-9]{0,30}", node.value):
                return int(node.value)
        return node.value

    def _mapping(self, node: Node) -> dict[str, Any]:
        own: dict[str, Any] = {}
        for key, value in node.value:
            if not isinstance(key.value, str) or key.value in own:
                raise self._error(key, "keys must be unique strings")
            self._size += len(key.value)
            own[key.value] = self.convert(value, key.value)
        merged = own.pop("<<", [])
        for defaults in merged if isinstance(merged, list) else [merged]:
            if not isinstance(defaults, dict):
                raise self._error(node, "<< expects mappings")
            own = defaults | own
        return own

    def _error(self, node: Node, problem: str) -> CommandError:
        return CommandError(f"{self._name}: line {node.start_mark.line + 1}: {problem}")
