"""Option groups: frozen dataclasses whose fields are options or other groups.

A command takes a group as one parameter, and typer sees its options as separate ones. `Only` and `Without` choose some
of a group's options; the others keep their defaults.

    def strays(run: Run, cluster: Annotated[ClusterOptions, Only(CurrentFile, LogDirsFile, Source)]) -> Result: ...
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import is_dataclass
from functools import cache
from inspect import Parameter, Signature, cleandoc, signature
from typing import Annotated, Any, TypeVar, get_args, get_origin

from typer.models import OptionInfo, ParameterInfo

from ..errors import suggesting

T = TypeVar("T")


class Only:
    """Keeps the given options of a group, and those of the given groups within it."""

    keeps = True

    def __init__(self, *members: Any) -> None:
        self._members = members

    def select(self, options: Iterable[Parameter]) -> list[Parameter]:
        """Returns the options that remain."""
        named = {each.annotation for member in self._members if is_dataclass(member) for each in options_of(member)}
        named.update(self._members)
        return [each for each in options if (each.annotation in named) == self.keeps]


class Without(Only):
    """Removes the given options of a group, and those of the given groups within it."""

    keeps = False


def declaration(option: Parameter) -> ParameterInfo:
    """Returns typer's declaration of an option."""
    info: ParameterInfo = get_args(option.annotation)[1]
    return info


def flag_of(option: Parameter) -> str:
    """Returns the long flag of an option. In an annotation, typer keeps it as the default."""
    return str(declaration(option).default)


def flags_of(options: Iterable[Parameter]) -> dict[str, str]:
    """Returns the flag of each option by its parameter's name, without arguments and files."""
    named = (each for each in options if isinstance(declaration(each), OptionInfo))
    return {each.name: flag_of(each) for each in named if declaration(each).metavar != "FILE"}


def options_of(owner: Any) -> list[Parameter]:
    """Returns the options of a function or group, with those of the groups that it takes."""
    return [option for _, _, options in _parameters(owner) for option in options]


def call(owner: Callable[..., T], values: Mapping[str, Any], *arguments: object) -> T:
    """Calls a function, or constructs a group, with the parsed values of its options."""
    keywords: dict[str, Any] = {}
    for name, group, options in _parameters(owner):
        own = {each.name: values[each.name] for each in options if each.name in values}
        keywords |= own if group is None else {name: call(group, own)}
    return owner(*arguments, **keywords)


def typer_command(
    function: Callable[..., object], options: Sequence[Parameter], invoke: Callable[[Mapping[str, Any]], int]
) -> Callable[..., int]:
    """Returns a command for typer with the name and help of `function`. It passes the parsed options to `invoke`."""

    def command(**values: Any) -> int:
        with suggesting(flags_of(options)):
            return invoke({each.name: _declared_value(each, values[each.name]) for each in options})

    command.__name__, command.__doc__ = function.__name__, cleandoc(function.__doc__ or "")
    command.__signature__ = Signature(options)  # type: ignore[attr-defined]
    command.__annotations__ = {each.name: each.annotation for each in options}
    return command


def _declared_value(option: Parameter, value: Any) -> Any:
    """Returns a parsed value in the form that its option declares.

    Depending on the release of typer, an omitted list is `None`, `()` or `[]`. A list that was given is never empty.
    """
    kind = get_args(option.annotation)[0]
    is_list = any(get_origin(member) is list for member in (kind, *get_args(kind)))
    if not is_list:
        return value
    return list(value) if value else None


@cache
def _parameters(owner: Any) -> list[tuple[str, Any, list[Parameter]]]:
    """Returns the name of each parameter that is an option or a group, its group if any, and its options."""
    found: list[tuple[str, Any, list[Parameter]]] = []
    for parameter in signature(owner, eval_str=True).parameters.values():
        annotation = parameter.annotation
        kind, *metadata = get_args(annotation) if get_origin(annotation) is Annotated else [annotation]
        if is_dataclass(kind):
            options = options_of(kind)
            for selection in metadata:
                options = selection.select(options)
            found.append((parameter.name, kind, options))
        elif metadata:
            found.append((parameter.name, None, [parameter.replace(kind=Parameter.KEYWORD_ONLY)]))
    return found
