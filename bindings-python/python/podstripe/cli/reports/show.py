"""The report of `podstripe show`: the tables for the kind of text, then the notes."""

from __future__ import annotations

from collections.abc import Sequence

from ... import UNKNOWN, Broker, BrokerSet, Document, Exemptions, Group, Rule
from ..layout.grid import Column, counted
from ..layout.listing import ids, numbers, write_listing
from ..layout.page import BLANK, Page, Span, Tone, printable
from ..layout.summary import write_title
from .sections.brokers import NONE, cluster_line, state
from .sections.log_dirs import write_log_dirs
from .sections.plans import write_plan, write_plans, write_proposals, write_replicas
from .sections.topics import write_topics


def write_document(page: Page, document: Document) -> None:
    """Write the kind of the text and its contents."""
    page.lines([(Span(printable(document.what), Tone.TITLE),)])
    for rule in document.settings.rules if document.settings else ():
        page.paragraph(printable(_rule_line(rule)))
    if document.cluster_id is not None and document.brokers is None:
        page.paragraph(f"cluster {printable(document.cluster_id)}")
    if document.quorum is not None and document.brokers is None:
        page.paragraph(f"voters {ids(document.quorum.voters)}")
    if document.configs is not None:
        counts = counted("topic", len(document.configs.topic)), counted("broker", len(document.configs.broker))
        page.paragraph(f"configs of {counts[0]} and {counts[1]} that this input does not list")
    if document.brokers is not None:
        _write_brokers(page, document.brokers)
        if document.topics is not None:
            page.lines([BLANK])
    if document.topics is not None:
        _write_topics(page, document)
    if document.plan is not None:
        write_plan(page, document.plan, "a plan")
    if document.current is not None and document.proposed is not None:
        write_plans(page, document.current, document.proposed)
    elif document.current is not None:
        write_plan(page, document.current, "the assignment before the plan ran")
    elif document.proposed is not None:
        write_plan(page, document.proposed, "the proposed plan")
    if document.replicas is not None:
        write_replicas(page, document.replicas)
    if document.topics_to_move is not None:
        _write_names(page, "topic", document.topics_to_move)
    if document.broker_list is not None:
        _write_names(page, "broker", [str(id) for id in document.broker_list])
    if document.log_dirs is not None:
        if document.topics is not None:
            page.lines([BLANK])
        write_log_dirs(page, document.log_dirs)
    if document.groups:
        page.lines([BLANK])
        _write_groups(page, document.groups)
    if document.broker_sets is not None:
        _write_broker_sets(page, document.broker_sets)
    if document.proposals is not None:
        write_proposals(page, document.proposals)


def _rule_line(rule: Rule) -> str:
    ranges = ",".join(f"{first}-{end - 1}" for first, end in rule.ranges or ())
    line = f"rule for pod {rule.pod}: " + (f"interval {rule.interval}" if rule.interval else f"partitions {ranges}")
    if not isinstance(exempt := rule.exempt, Exemptions):
        return line
    names = ["internal topics"] * bool(exempt.internal) + [*(exempt.topics or ())]
    return f"{line}; exempt: {', '.join(names + [f'{prefix}*' for prefix in exempt.prefixes or ()])}"


def _write_topics(page: Page, document: Document) -> None:
    topics = document.topics or ()
    if not topics and document.format == "list":
        page.paragraph("nothing is being reassigned")
        return
    write_topics(page, topics, document.conditions or ())


def _write_brokers(page: Page, brokers: Sequence[Broker]) -> None:
    if not brokers:
        page.paragraph("no brokers")
        return
    page.paragraph(cluster_line(brokers))
    if all(broker.rack in (None, UNKNOWN) and broker.pod is None and not state(broker) for broker in brokers):
        page.paragraph(f"brokers {ids(broker.id for broker in brokers)}")
        return
    write_title(page, "brokers")
    write_listing(
        page,
        brokers,
        lambda rows: [
            Column("broker", [Span(str(broker.id), Tone.LEADER) for broker in rows], right=True),
            Column("rack", _names([broker.rack for broker in rows])),
            Column("pod", _names([broker.pod for broker in rows])),
            Column("", [_state(page, broker) for broker in rows]),
        ],
        noun="broker",
        notable=(at for at, broker in enumerate(brokers) if state(broker)),
    )


def _names(names: Sequence[object]) -> list[Span]:
    """Names of racks or pods, `?` if unknown; no column if no broker has one."""
    if all(name is None or name is UNKNOWN for name in names):
        return [Span("") for _ in names]
    return [Span(NONE if name is None else "?" if name is UNKNOWN else printable(str(name))) for name in names]


def _state(page: Page, broker: Broker) -> Span:
    words = state(broker)
    return Span(f"{page.marks[Tone.BAD]} {words}" if words else "", Tone.BAD)


def _write_names(page: Page, noun: str, names: Sequence[str]) -> None:
    page.paragraph(counted(noun, len(names)))
    page.lines([BLANK])
    rows = [printable(name) for name in names]
    write_listing(page, rows, lambda rows: [Column(noun, numbers(rows))], noun=noun)


def _write_groups(page: Page, groups: Sequence[Group]) -> None:
    page.paragraph(counted("group", len(groups)))
    page.lines([BLANK])
    write_listing(
        page,
        groups,
        lambda rows: [
            Column("group", [Span(printable(row.id), Tone.LEADER) for row in rows]),
            Column("protocol", [Span(row.type or "") for row in rows]),
            Column("topics", [Span(printable(", ".join(row.topics))) for row in rows]),
        ],
        noun="group",
    )


def _write_broker_sets(page: Page, sets: Sequence[BrokerSet]) -> None:
    page.paragraph(f"{counted('broker set', len(sets))}, {counted('broker', sum(len(s.broker_ids) for s in sets))}")
    page.lines([BLANK])
    write_listing(
        page,
        sets,
        lambda rows: [
            Column("set", [Span(printable(row.broker_set_id) or '""', Tone.LEADER) for row in rows]),
            Column("size", numbers(len(row.broker_ids) for row in rows), right=True),
            Column("brokers", [Span(ids(row.broker_ids)) for row in rows]),
            Column("description", [Span(printable(row.doc or ""), Tone.QUIET) for row in rows]),
        ],
        noun="broker set",
    )
