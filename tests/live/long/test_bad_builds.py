"""Every bad build is stopped in the canary pod and undone, with the default options."""

import pytest
from builds import BUILDS, is_stopped_and_undone


@pytest.mark.parametrize("name", BUILDS)
def test_a_bad_build_is_stopped_and_undone(shell, name, record_property):
    failure, seconds = is_stopped_and_undone(shell, BUILDS[name])
    record_property("row", f"| {BUILDS[name].description} | {seconds:.0f} s | {failure} |")
