"""If a change harms the true cluster, every route reports that harm, or names the fact that it lacks."""

import json
from collections import Counter, defaultdict
from functools import cache, partial

import pytest
from truth import GB, PROTECTED, Truth
from views import rows_of, views

import podstripe
from podstripe import Topic

# By harm: the codes that report it or a missing fact, and words of a skipped check that names such a fact.
EVIDENCE = {
    "rack": ({"RACKS_NARROW", "REDUNDANCY_REDUCED", "RACKS_INCOMPLETE", "RACKS_UNKNOWN"}, ["racks"]),
    "rule": ({"ISOLATION_BROKEN", "RULE_IGNORED"}, []),
    "stopped": ({"UNAVAILABLE_BROKER", "UNAVAILABLE_BROKERS_LISTED"}, []),
    "disk": ({"DISK_FULL", "SIZES_UNKNOWN", "UNAVAILABLE_BROKER"}, ["disk"]),
    "protected": ({"PROTECTED_TOPIC"}, []),
    "exists": ({"CREATION_REJECTED", "PLAN_STALE", "PARTIAL_VIEW"}, ["exist already", "what the plan changes"]),
    "leftover": ({"PARTIAL_VIEW", "TOO_FEW_BROKERS", "NOTHING_TO_COPY_FROM", "DRAIN_INCOMPLETE"}, ["may omit"]),
}
# These are true of a change that does none of the harms above: it is what was asked for, or leaves the load uneven.
SIDE_EFFECTS = {
    "REPLICATION_FACTOR_CHANGE",
    "MIN_ISR_NEEDS_ALL_REPLICAS",
    "LEADER_SKEW",
    "REPLICA_SKEW",
    "INTERNAL_TOPICS",
}


def changes(cluster, truth):
    """Yields each call, with what the checker needs to know about its intent."""
    for placer in ({}, {"algorithm": "classic"}, {"balance": True}):
        count, size = truth.dice.choice([(5, 0), (5, 10 * GB), (1, 3100 * GB)])
        topic = Topic("new", count, 3, expected_bytes=count * size or None)
        yield partial(cluster.place, [topic], seed=1, **placer), {"creates": True, "size": size}
    yield partial(cluster.place, [Topic("t3", 2, 3)], seed=1), {"creates": True}
    for name in ("t0", *(it for it in PROTECTED if (it, 0) in truth.replicas)):
        yield partial(cluster.add_partitions, name, partitions=4, balance=True, seed=1), {"creates": True}
    drained = truth.dice.choice(truth.replicas["t3", 0])
    yield partial(cluster.drain, broker_ids=[drained], internal_topics=True, new_brokers=truth.new), {"drains": drained}
    yield partial(cluster.fill, broker_ids=truth.new), {}
    yield (
        partial(cluster.change_replication_factor, truth.dice.choice([2, 4]), topics=["t0"], new_brokers=truth.new),
        {},
    )
    yield partial(cluster.generate, topics_to_move=["t0"], seed=1), {}
    for planner in (
        cluster.rebalance,
        partial(cluster.fix, new_brokers=truth.new),
        cluster.balance_leaders,
        cluster.isolate,
    ):
        yield partial(planner), {}


def routes(view, result, plan, creates):
    """Returns the other calls that judge the same change."""
    cluster, change = view.cluster, result if creates else plan
    saved = cluster.save_plan(change, allow_errors=True)
    found = {"validate": cluster.validate(change), "saved": cluster.validate(saved)}
    if view.name == "snapshot":
        if getattr(result, "goal", None):
            found["goal"] = cluster.validate(cluster.save_plan(result, allow_errors=True))
        found["apply"] = podstripe.apply_step(cluster.to_json(), 0, plan=saved, first=True)
        if creates:
            found["create"] = cluster.create_step(result)
        else:
            found |= {"impact": cluster.impact(saved), "batches": cluster.batches(saved)}
    return {route: json.loads(it.to_json()) for route, it in found.items()}


def serious(result):
    return {it["code"] for it in result.get("findings", result.get("warnings")) if it.get("severity") != "info"}


def is_reported(harm, result, view):
    codes, words = EVIDENCE[harm]
    skipped = " ".join(it["what"] for it in result.get("notChecked", ()))
    if codes & serious(result):
        return result.get("verdict") != "fine"
    return harm in view.blind_to and any(word in skipped for word in words)


def judge(view, call, intent, seen):
    """Yields the kind and the route of each fault."""
    try:
        result = call()
    except podstripe.PlacementError as error:
        assert error.code != "INTERNAL", error
        return
    own, creates = json.loads(result.to_json()), "creates" in intent
    plan = json.loads(result.to_reassignment_json(allow_errors=True)) if creates else own.get("plan") or own["proposed"]
    rows = rows_of(plan)
    if not creates and not rows.keys() <= view.truth.replicas.keys():
        yield "deleted", "own"
        return
    if creates and rows and rows.items() <= view.truth.replicas.items():
        # By chance, the placement repeats what exists. It is then no change, which a complete view must say.
        if view.name == "snapshot" and "PLAN_CHANGES_NOTHING" not in serious(own):
            yield "exists", "own"
        return
    harms = view.truth.harms(rows, **intent)
    is_plain = view.name == "snapshot" and not harms and not view.truth.troubles
    seen.update([*harms, *["needless"] * is_plain, "differs", *["deleted"] * view.name.startswith("two")])
    results = {"own": own} | (routes(view, result, plan, creates) if rows else {})
    for route, found in results.items():
        # Kafka's format cannot state that a broker was to be emptied.
        for harm in harms if route in ("own", "goal") else harms - {"leftover"}:
            if not is_reported(harm, found, view):
                yield harm, route
        if is_plain and serious(found) - (set() if creates else SIDE_EFFECTS):
            yield "needless", f"{route} {serious(found)}"
        if rows and not agree(route, serious(found), serious(results["validate"]), creates, call.keywords):
            yield "differs", f"{route} {serious(found)} {serious(results['validate'])}"


def agree(route, found, expected, creates, options):
    if creates and route == "own":
        # Only the placer knows why the load is uneven, and that it needed all topics to balance it.
        found = found - ({"UNEVEN_RACKS", *["PARTIAL_VIEW"] * options.get("balance", False)} - expected)
    if route == "apply" and "PLAN_STALE" in found:
        return "CREATION_REJECTED" in expected
    if creates or route == "saved":
        return found == expected
    if route in ("own", "goal"):
        # What was asked for is no warning.
        expected = expected - {"REPLICATION_FACTOR_CHANGE", "LEADER_SKEW", "REPLICA_SKEW"}
    # A planner adds findings about its goal. Batches and `apply` order the moves, and `apply` has a lower disk limit.
    return found >= expected - ({"DISK_PEAK", "DISK_NEARLY_FULL"} if route in ("apply", "batches") else set())


@cache
def survey(seeds):
    faults, seen = defaultdict(list), Counter()
    for seed in seeds:
        for view in views(Truth(seed)):
            for call, intent in changes(view.cluster, view.truth):
                for kind, route in judge(view, call, intent, seen):
                    faults[kind].append(f"seed {seed}; {view.name}; {call.func.__name__}; {route}")
    return faults, seen


@pytest.mark.parametrize("kind", [*EVIDENCE, "deleted", "needless", "differs"])
@pytest.mark.exhaustive
def test_no_route_misjudges_a_change(kind):
    faults, seen = survey(range(24))
    assert faults[kind] == []
    # No placer or planner breaks a rule that it knows.
    assert seen[kind] > 0 or kind == "rule"


@pytest.mark.slow
@pytest.mark.parametrize("first", range(0, 2000, 100))
def test_no_route_misjudges_a_change_on_many_clusters(first):
    assert survey(range(first, first + 100))[0] == {}
