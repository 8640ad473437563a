"""What the page must say of pasted texts, by the Python engine: a list of {name, text} in, what is shown out.

Each text is a cluster of its own: its brokers, or those that it names, of which 4, 5 and 6 are canary.
"""

import json
import sys
from dataclasses import replace
from typing import Any

import podstripe

CANARY = {4, 5, 6}
RULE: dict[str, Any] = {"canary": {"pod": "canary", "interval": 10}}
MIN_ISR = 2
SEED = 42


def lines_of(text: str) -> dict[str, Any]:
    """What was read, what was found, and what a plan would cost."""
    try:
        document = podstripe.parse(text)
    except podstripe.PlacementError as error:
        return {"fault": str(error)}
    plan = plan_in(document, text)
    said: dict[str, Any] = {
        "what": ", ".join([document.what, *counts(document, plan)]),
        "notes": [note.message for note in document.notes],
    }
    topics: list[Any] = list(document.topics or [])
    if document.proposed and document.current:
        topics = list(podstripe.parse(podstripe.convert(text, "state", half="current")).topics or [])
    if not topics and plan is None:
        return said
    brokers = brokers_of(document, topics, plan)
    said |= drawn(brokers, topics or topics_of(plan))
    said["checked"] = []
    if plan is not None:
        validation = podstripe.validate(
            plan, brokers=brokers, current=topics or None, min_insync_replicas=MIN_ISR, **RULE
        )
        said["checked"].append(found("The pasted plan", validation))
    if topics:
        # A snapshot also has facts that its topics lack, such as the quorum.
        current = text if document.format == "snapshot" else topics
        said["checked"].append(
            found("The topics", podstripe.audit(brokers, current, min_insync_replicas=MIN_ISR, **RULE))
        )
        said["anew"] = proposal(brokers, topics)
    return said


def brokers_of(document: Any, topics: Any, plan: Any) -> list[Any]:
    """The brokers that a text lists; if it lists none, those that it names."""

    def pod(broker: int, own: str | None) -> str:
        return "canary" if broker in CANARY else own if own not in (None, "canary") else "stable"

    if document.brokers:
        return [replace(broker, pod=pod(broker.id, broker.pod)) for broker in document.brokers]
    rows = [row for topic in topics for row in partitions_of(topic)] + (rows_of(plan) if plan else [])
    named = sorted({broker for row in rows for broker in value(row, "replicas")})
    return [{"id": broker, "pod": pod(broker, None)} for broker in named]


def drawn(brokers: Any, topics: Any) -> dict[str, Any]:
    """Returns the sentence, and the name and columns of the worst topic."""
    radius = podstripe.blast_radius(topics, brokers=brokers, min_insync_replicas=MIN_ISR, list_partitions=True, **RULE)
    findings = podstripe.audit(brokers, topics, min_insync_replicas=MIN_ISR, **RULE).findings
    misplaced = [one.topic for one in findings if one.code in ("CANARY_OUTSIDE_POD", "ORDINARY_INSIDE_POD")]
    try:
        planned = podstripe.isolate(brokers, topics, min_insync_replicas=MIN_ISR, **RULE)
        moved = [row.topic for row in planned.plan.partitions]
    except podstripe.PlacementError:
        moved = []
    worst = min(
        radius.partitions,
        key=lambda one: (
            -one.now.count("offline"),
            -one.now.count("underMinIsr"),
            -moved.count(one.topic),
            -misplaced.count(one.topic),
            one.topic,
        ),
    )
    topic = next(topic for topic in topics if value(topic, "name") == worst.topic)
    said: dict[str, Any] = {"sentence": sentence(radius), "topic": worst.topic}
    rows = sorted(partitions_of(topic), key=lambda row: value(row, "partition"))
    own = podstripe.blast_radius([topic], brokers=brokers, min_insync_replicas=MIN_ISR, list_partitions=True, **RULE)
    said["columns"] = [
        [value(row, "partition"), list(value(row, "replicas")), health, pod]
        for row, health, pod in zip(rows, own.partitions[0].now, own.partitions[0].pods, strict=True)
    ]
    return said


def sentence(radius: Any) -> str:
    """What the canary pod can hurt."""
    hosted = next((pod.hosted for pod in radius.pods if pod.name == "canary"), None)
    if hosted is None:
        return "No broker is in pod canary. Select the canary brokers to see which partitions a bad build affects."
    now = [health for topic in radius.partitions for health in topic.now]
    outages = {"offline": now.count("offline"), "under min ISR": now.count("underMinIsr")}
    already = " and ".join(f"{number} {what}" for what, number in outages.items() if number)
    down = f" Already {already}." if already else ""
    if hosted.part == 0:
        return f"The canary tests nothing: none of {hosted.whole:,} partitions has a replica in pod canary.{down}"
    rest = hosted.whole - hosted.part
    others = down or (f" {rest:,} {'is' if rest == 1 else 'are'} unaffected." if rest else "")
    return (
        f"A bad build on pod canary affects {hosted.part:,} of {hosted.whole:,} partitions ({hosted.percent}%).{others}"
    )


def found(what: str, answer: Any) -> dict[str, Any]:
    """How many findings there are, and the causes, as a list shows them."""
    number = len(answer.findings)
    how_many = f"{number:,} finding{'' if number == 1 else 's'}" if number else "no findings"
    return {
        "head": f"{what}, checked against the brokers and the rule: {how_many}.",
        "causes": [
            f"{cause.severity}: {cause.message}".replace(", RF ", " for a replication factor of ")
            for cause in answer.causes
        ],
    }


def proposal(brokers: Any, topics: Any) -> dict[str, Any]:
    """Returns what `generate` proposes, or why it proposes nothing."""
    try:
        made = podstripe.generate(brokers, topics, seed=SEED, **RULE)
    except podstripe.PlacementError as error:
        return {"fault": f"No plan: {str(error).split('; choose one with')[0]}"}
    validation = podstripe.validate(made.proposed, brokers=brokers, current=topics, min_insync_replicas=MIN_ISR, **RULE)
    if validation.counts["error"]:
        return {"fault": "The plan has errors, so it cannot be copied."}
    exposure = podstripe.impact(brokers, topics, made.proposed, min_insync_replicas=MIN_ISR, **RULE).exposure
    if exposure and exposure.before.any_replica == exposure.after.any_replica:
        exposure = None
    return {
        "exposure": f"{exposure.before.any_replica} → {exposure.after.any_replica}" if exposure else None,
        "plan": made.to_reassignment_json() + "\n",
        "rollback": podstripe.convert(made.current.to_json(), "reassignment") + "\n",
    }


def value(of: Any, name: str) -> Any:
    """A field of plain data or of an object."""
    return of[name] if isinstance(of, dict) else getattr(of, name)


def partitions_of(topic: Any) -> list[Any]:
    """The partitions of a topic."""
    return list(value(topic, "partitions"))


def rows_of(plan: Any) -> list[dict[str, Any]]:
    """The partitions of a plan as plain data."""
    return [
        {"topic": value(row, "topic"), "partition": value(row, "partition"), "replicas": list(value(row, "replicas"))}
        for row in value(plan, "partitions")
    ]


def topics_of(plan: Any) -> list[dict[str, Any]]:
    """The topics that a plan makes, where nothing else is known of them."""
    topics: dict[str, dict[int, Any]] = {}
    for row in rows_of(plan):
        own = {"partition": row["partition"], "replicas": row["replicas"]}
        topics.setdefault(row["topic"], {})[row["partition"]] = own
    return [{"name": name, "partitions": list(rows.values())} for name, rows in topics.items()]


def plan_in(document: Any, text: str) -> Any:
    """The plan that a text holds; replicas without a topic are those of one without a name."""
    if document.replicas is not None:
        rows = [
            {"topic": "unnamed", "partition": at, "replicas": list(row)} for at, row in enumerate(document.replicas)
        ]
        return {"version": 1, "partitions": rows}
    if document.proposals is not None:
        return podstripe.parse(podstripe.convert(text, "reassignment")).plan
    return document.proposed or document.plan or document.current


def counts(document: Any, plan: Any) -> list[str]:
    """How much of everything the text holds."""

    def counted(number: int, one: str, more: str) -> str:
        return f"{number:,} {one if number == 1 else more}"

    said = []
    brokers = document.broker_list if document.brokers is None else document.brokers
    if brokers is not None:
        said.append(counted(len(brokers), "broker", "brokers"))
    if document.broker_sets is not None:
        said.append(counted(sum(len(one.broker_ids) for one in document.broker_sets), "broker", "brokers"))
    topics = document.topics_to_move if document.topics is None else document.topics
    if topics is not None:
        said.append(counted(len(topics), "topic", "topics"))
    if document.topics is not None:
        partitions = sum(len(topic.partitions) for topic in document.topics)
        said.append(counted(partitions, "partition", "partitions"))
    elif plan is not None:
        said.append(counted(len(rows_of(plan)), "partition", "partitions"))
    if document.log_dirs is not None:
        said.append(counted(len(document.log_dirs.sizes), "replica", "replicas"))
    return said


if __name__ == "__main__":
    json.dump([lines_of(given["text"]) for given in json.load(sys.stdin)], sys.stdout)
