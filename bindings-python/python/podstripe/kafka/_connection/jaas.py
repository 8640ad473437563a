"""Parses `sasl.jaas.config`, with the quoting and comments of Java's `StreamTokenizer`."""

from __future__ import annotations

import re
from dataclasses import dataclass, field

from .properties import Properties

JAAS = "sasl.jaas.config"
FLAGS = ("required", "requisite", "sufficient", "optional")
TOKEN = re.compile(r"""//[^\n]*|/\*.*?(?:\*/|\Z)|("(?:[^"\\]|\\.)*+"?|'(?:[^'\\]|\\.)*+'?|[^\s"'=;]+|\S)""", re.DOTALL)
ESCAPE = re.compile(r"\\(?:([0-3][0-7]{2}|[0-7]{1,2})|(.))", re.DOTALL)
CONTROLS = dict(zip("abfnrtv", "\a\b\f\n\r\t\v", strict=True))


@dataclass(frozen=True)
class Login:
    """A login module's class name, without its package, and its options."""

    module: str
    options: dict[str, str] = field(repr=False)


def read_login(properties: Properties) -> Login | None:
    """Returns the login module, if one is configured."""
    if JAAS not in properties:
        return None
    tokens = [token for token in TOKEN.findall(properties.get(JAAS)) if token]
    match tokens:
        case [module, flag, *options, ";"] if (
            flag.lower() in FLAGS
            and ";" not in options
            and [token == "=" for token in options] == [False, True, False] * (len(options) // 3)
        ):
            pairs = zip(options[::3], options[2::3], strict=True)
            return Login(module.rpartition(".")[2], {_unquote(name): _unquote(value) for name, value in pairs})
    raise properties.error(JAAS, 'expected a login module: CLASS required name="value" ..., with a final semicolon')


def _unquote(token: str) -> str:
    if token[0] not in "\"'":
        return token
    return ESCAPE.sub(lambda it: chr(int(it[1], 8)) if it[1] else CONTROLS.get(it[2], it[2]), token[1:-1])
