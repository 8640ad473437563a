"""Every bad build is stopped in the canary pod and undone, with the default options."""

import pytest
from builds import BUILDS, RULE, is_stopped_and_undone


@pytest.mark.parametrize("name", BUILDS)
def test_a_bad_build_is_stopped_and_undone(shell, name, record_property):
    failure, seconds = is_stopped_and_undone(shell, BUILDS[name])
    record_property("row", f"| {BUILDS[name].description} | {seconds:.0f} s | {failure} |")


def test_a_bad_coordinator_is_stopped_after_one_stable_broker_if_the_pod_has_none(shell, record_property):
    shell(f"podstripe isolate --bootstrap-server $KAFKA {RULE} --internal-topics --save plan.json --fail-on error")
    shell("podstripe apply plan.json --bootstrap-server $KAFKA --yes --max-disk-percent 100")
    failure, seconds = is_stopped_and_undone(shell, BUILDS["no-members"], "--soak 10s", stable_brokers=1)
    assert "COORDINATORS_OUTSIDE_POD" in shell.read("steps").splitlines()[0]
    record_property("row", f"| the same, without a coordinator in the pod | {seconds:.0f} s | {failure} |")
    shell("podstripe apply plan.rollback.json --bootstrap-server $KAFKA --yes --max-disk-percent 100")
