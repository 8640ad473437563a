"""The comparison with a release reports what ends worse, and nothing else."""

import json
import sys
from dataclasses import replace
from pathlib import Path

import compare
import jobs
import pytest
from outcomes import Outcome, accepted_patterns, is_accepted, regressions

PLAN = {
    "verdict": "fine",
    "findings": [{"code": "LEADER_SKEW", "severity": "info"}],
    "summary": {"partitions": 1},
    "disks": [{"percentAfter": "<0.1"}, {"percentAfter": "38.0"}, {"percentAfter": None}],
    "freed": {"3": "100"},
}
STEP = {"status": "confirm", "verdict": "findings", "records": [{"key": "drained/3", "value": None}]}


def result(value, **reply):
    return {"output": json.dumps(value), **reply}


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        (result(PLAN), result(PLAN | {"added": 1, "freed": {"4": "5"}, "disks": [{"percentAfter": "47.9"}]}), []),
        (result(PLAN, code=1), result(PLAN, code=0), []),
        ({"code": 2, "error": "no"}, result(PLAN, code=1), []),
        (
            result(PLAN),
            result(PLAN | {"verdict": "findings", "findings": [{"code": "LEADER_SKEW", "severity": "warning"}]}),
            ["ends with 1 instead of 0 (LEADER_SKEW)"],
        ),
        (result(PLAN), {"error": "unclear"}, ["ends with 2 instead of 0 (unclear)"]),
        ({"code": 2}, {"code": 70, "error": "Traceback\nKeyError\n"}, ["ends with 70 instead of 2 (KeyError)"]),
        (result(PLAN), result(PLAN | {"summary": {}}), ["lost the field summary.partitions"]),
        (result(PLAN), result(PLAN | {"disks": [{"percentAfter": "86"}]}), ["fills a disk to 86.0% instead of 38.0%"]),
        ({"code": 0, "output": "fine: 3"}, {"code": 0, "output": "needs attention"}, ["no longer starts with fine"]),
        (result(STEP), result({"status": "confirm", "verdict": "fine"}), ["no longer deletes drained/3"]),
        (result(STEP), result(STEP | {"status": "rejected"}), ["ends with 1 instead of 0 ()"]),
    ],
)
def test_what_counts_as_worse(old, new, expected):
    assert list(regressions(Outcome.of(old), Outcome.of(new))) == expected


def test_an_accepted_difference_needs_a_reason_and_matches_only_its_release():
    patterns = accepted_patterns("# A heading.\n\n# It was wrong.\nv1 drain([3]) on *: lost the field x\n")
    assert is_accepted("v1 drain([3]) on a.json: lost the field x", patterns)
    assert not is_accepted("v2 drain([3]) on a.json: lost the field x", patterns)
    assert not is_accepted("v1 drain([3]) on a.json: lost the field x.y", patterns)
    with pytest.raises(ValueError, match="no reason above it: v1 audit"):
        accepted_patterns("# A heading.\n\nv1 audit: no longer starts with fine\n")
    assert accepted_patterns(compare.ACCEPTED.read_text())


def test_the_worker_runs_each_kind_of_job_and_reports_a_broken_exit_code(tmp_path, monkeypatch):
    monkeypatch.setattr(compare, "SCRATCH", tmp_path)
    clusters = jobs.write_inputs(tmp_path, [1])
    current = compare.Build("current", Path(sys.prefix).parent)
    stored = [job for job in jobs.plans_to_store(clusters) if job["stem"] == "plain-1.drain"]
    current.run(stored)
    audit, mistake = jobs.command("audit --snapshot plain-1.json"), jobs.command("audit --snapshot none.json")
    outcomes = current.run([audit, mistake, *jobs.on_stored_plans(tmp_path, stored)])

    assert [it.code for it in outcomes.values()] == [0, 2, *[0] * (len(outcomes) - 2)]
    assert outcomes["apply_step(plain-1.json, plain-1.drain.plan.json)"].records == {"sets drained/3"}
    assert outcomes["apply_step(plain-1.drain.after.json, plain-1.drain.rollback.json)"].records == {
        "deletes drained/3"
    }
    passed = outcomes[audit["name"]]
    assert passed.starts_with_fine and list(regressions(passed, replace(passed, code=1)))
