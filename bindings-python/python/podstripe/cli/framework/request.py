"""The inputs of a command, read: what the library takes.

Files come first. For what no file is given, a running cluster or a snapshot of one can stand.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ... import Broker, BrokersText, Canary, Exemptions, Note
from ..errors import CommandError
from ..io.cluster import CLUSTER_OPTIONS, PARTS, cluster_text
from ..io.files import check_standard_input, keep_text, name_of, read_document, read_json, read_text
from ..io.inventory import read_cluster
from ..io.settings import is_typed
from .options import EXEMPT, WHAT_IF, rule_of
from .topic_filter import TopicFilter

TEXTS = {"file": "text", "plan": "plan", "before": "before", "after": "after", "current": "current"}
"""Options whose files show topics, and the argument that the library calls them by."""

ARGUMENTS = {"broker_list": "broker_ids"}
"""The library's names for options that have another one."""

DATA = ("groups", "rules")
"""Options whose files hold JSON."""


@dataclass
class Given:
    """The shared options of a call."""

    wanted: str | None
    """The option of the format that was asked for; `None` for a report."""
    request: dict[str, Any] = field(default_factory=dict)
    """The arguments of the library's call."""
    names: dict[str, str] = field(default_factory=dict)
    """The name of each file, by the argument that it becomes."""
    read: BrokersText | None = None
    isolated: set[str] = field(default_factory=set)
    """The pods that have a rule."""
    topics: TopicFilter = field(default_factory=TopicFilter)
    doing: Callable[[str], None] = lambda _: None
    """Shows what is being done, if it takes longer than a moment."""
    snapshot: str | None = None
    """The live or saved cluster, if one was read."""
    exempt: Exemptions | None = None
    """The topics that the options exempt from the rules."""

    @property
    def texts(self) -> dict[str, str]:
        """The texts that show topics."""
        return {name: self.request[name] for name in TEXTS.values() if name in self.request}

    @property
    def brokers(self) -> Sequence[Broker]:
        """The brokers; none if no file shows any."""
        return self.read.brokers if self.read else ()

    @property
    def notes(self) -> Sequence[Note]:
        """What is to be said of the text that shows them."""
        return self.read.notes if self.read else ()


def read_given(
    given: Given,
    command: str,
    needs: Iterable[str],
    cluster: Sequence[str],
    own: Iterable[Any],
    options: dict[str, Any],
) -> None:
    """Read the files that the options name, and turn all options into the library's arguments.

    A running cluster, or a snapshot of one, can stand for the inputs in `cluster`."""
    if cluster:
        given.snapshot = _add_cluster(options, cluster)
    for name in needs:
        if options[name] is None:
            what = f"argument '{name.upper()}'" if name in TEXTS and name != "current" else f"option '--{_flag(name)}'"
            others = ", --bootstrap-server or --snapshot" if name in cluster else ""
            raise CommandError(f"Missing {what}{others}; see podstripe {command} --help")
    check_standard_input(*(value for value in (*options.values(), *own) if isinstance(value, Path)))
    given.topics = TopicFilter.taken(options)
    request = given.request
    for name, argument in {**TEXTS, "log_dirs": "log_dirs"}.items():
        if (path := options.pop(name, None)) is not None:
            given.names[argument] = name_of(path)
            # A plan is read as it is, because Kafka executes the same file.
            read = read_text if name == "plan" else read_document
            request[argument] = read("" if name in needs and name != "current" else f"--{_flag(name)}", path)
    for name in DATA:
        if (path := options.pop(name, None)) is not None:
            given.names[name] = name_of(path)
            request[name] = read_json(f"--{name}", path)
    _read_brokers(given, options)
    given.exempt = _exemptions(options)
    # Without these options, the command makes its own rules.
    takes_rules = "rule" in options or "canary_interval" in options
    _read_rules(given, options)
    if takes_rules and not request.keys() & {"canary", "rules"}:
        for name in EXEMPT:
            if is_typed(f"--{_flag(name)}"):
                raise CommandError(f"--{_flag(name)} needs a rule, such as --canary-interval")
    what_if = {name: options.pop(name) for name in WHAT_IF if options.get(name) is not None}
    if what_if:
        request["what_if"] = what_if
    request |= {ARGUMENTS.get(name, name): value for name, value in options.items() if value is not None}


def _flag(name: str) -> str:
    return name.replace("_", "-")


def _add_cluster(options: dict[str, Any], inputs: Sequence[str]) -> str | None:
    """Let the cluster that the options name stand for the files that are not given.

    An input that the command has no option for is read only if the cluster is read anyway."""
    source = {name: options.pop(name, None) for name in CLUSTER_OPTIONS}
    missing = [name for name in inputs if name in options and options[name] is None]
    parts = [part for name in inputs if options.get(name) is None for part in PARTS[name]]
    text = cluster_text(parts, **source) if missing else None
    if text is not None:
        path = keep_text(source["snapshot"] or Path(source["bootstrap_server"]), text)
        options |= dict.fromkeys(missing, path)
        if "kafka_version" in options and options["kafka_version"] is None:
            # The core takes the release from a snapshot too.
            options["kafka_version"] = text
    return text


def _read_brokers(given: Given, options: dict[str, Any]) -> None:
    takes_brokers = "brokers" in options
    brokers, racks, pods = (options.pop(name, None) for name in ("brokers", "racks", "pods"))
    if brokers is not None:
        given.read = read_cluster(brokers, racks, pods)
        given.request["brokers"] = given.read.brokers
        return
    for option in ("--racks", "--pods"):
        if is_typed(option):
            raise CommandError(f"{option} needs --brokers")
    if takes_brokers:
        # A rule that is set for every call has nothing to say of no brokers.
        for name in ("canary_name", "canary_interval"):
            if not is_typed(f"--{_flag(name)}"):
                options.pop(name, None)


def _exemptions(options: dict[str, Any]) -> Exemptions | None:
    *lists, internal = (options.pop(name, None) for name in EXEMPT)
    topics, prefixes = ([name for value in values or () for name in value.split(",")] for values in lists)
    return Exemptions(topics, prefixes, internal) if topics or prefixes or internal else None


def _read_rules(given: Given, options: dict[str, Any]) -> None:
    """The canary rule and others. The core reports what is missing."""
    name, interval = options.pop("canary_name", None), options.pop("canary_interval", None)
    if name is not None or interval is not None:
        given.request["canary"] = Canary(name, interval, given.exempt)
        given.isolated |= {name} if name else set()
    from_file = given.request.pop("rules", [])
    if not isinstance(from_file, list):
        raise CommandError(f"{given.names['rules']}: expected a list of rules")
    rules = [*map(rule_of, options.pop("rule", None) or ()), *from_file]
    if given.exempt:
        rules = [{"exempt": given.exempt} | rule if isinstance(rule, dict) else rule for rule in rules]
    if rules:
        given.request["rules"] = rules
        given.isolated |= {rule["pod"] for rule in rules if isinstance(rule, dict) and isinstance(rule.get("pod"), str)}
    if options.pop("disable_rack_aware", False):
        given.request["rack_aware"] = False
    options.pop("ignore_unknown_pod", None)
