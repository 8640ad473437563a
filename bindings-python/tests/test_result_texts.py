"""A call that takes a result also takes the text of its `to_json`."""

import json

import pytest
from test_balance import brokers_in, snapshot

import podstripe
from podstripe import PlacementError, Topic, load

SNAPSHOT = snapshot(brokers_in("abcabc"), {"orders": [([1, 2, 3], 5), ([2, 3, 4], 5), ([3, 4, 5], 5)]})
CLUSTER = load(SNAPSHOT)
PLAN = CLUSTER.drain([3], new_brokers=[6])

RESULTS = {
    "drain": PLAN,
    "rebalance": CLUSTER.rebalance(),
    "generate": CLUSTER.generate(broker_ids=[4, 5, 6], seed=1),
    "rollback": CLUSTER.rollback(PLAN),
    "place": CLUSTER.place([Topic("new", 2, 3)], seed=1),
    "parse": podstripe.parse(PLAN.plan.to_json()),
}
CALLS = {
    "validate": CLUSTER.validate,
    "impact": CLUSTER.impact,
    "after": CLUSTER.after,
    "batches": lambda plan: CLUSTER.batches(plan, max_partitions=1),
    "rollback": CLUSTER.rollback,
    "elect": CLUSTER.elect,
    "diff": CLUSTER.diff,
    "save_plan": CLUSTER.save_plan,
}


def outcome(call, argument):
    try:
        result = call(argument)
    except PlacementError as error:
        return f"error {error.code}"
    return result if isinstance(result, str) else result.to_json()


@pytest.mark.parametrize("name", RESULTS)
def test_a_plan_is_read_back(name):
    result = RESULTS[name]
    edited = "\ufeff" + json.dumps(json.loads(result.to_json()), indent=2, sort_keys=True)
    assert not outcome(CLUSTER.validate, result).startswith("error")
    for call_name, call in CALLS.items():
        expected = outcome(call, result)
        assert outcome(call, result.to_json()) == expected, call_name
        # The fields of `parse` are known by their order.
        assert name == "parse" or outcome(call, edited) == expected, call_name


def test_the_goal_of_a_plan_is_kept():
    assert CLUSTER.after(PLAN.to_json()).summary.settings.published.drained == (3,)


def test_a_plan_without_moves_is_read_back():
    drained = CLUSTER.after(PLAN)
    assert drained.after(drained.drain([3]).to_json()).to_json() == drained.to_json()


def test_a_withheld_plan_is_still_an_error():
    withheld = CLUSTER.drain([1, 2, 3, 4])
    with pytest.raises(PlacementError, match=r"has no plan: .*cannot reach the goal"):
        CLUSTER.after(withheld.to_json())


def test_merged_inputs_are_read_back():
    merged = podstripe.merge([SNAPSHOT])
    assert load(merged.to_json()).to_json() == load(merged).to_json()


def test_a_choice_is_read_back():
    cluster = load(
        snapshot(brokers_in("abcabcabc"), {"t": [([1 + at % 7, 2 + at % 7, 3 + at % 7], 5) for at in range(40)]})
    )
    recommendation = cluster.recommend()
    text = json.dumps(json.loads(recommendation.to_json())["choices"][0])
    assert cluster.adopt(text).to_json() == cluster.adopt(recommendation.choices[0]).to_json()
