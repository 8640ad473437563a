"""What a person reads during a deployment."""

import re

import pytest
from builds import QUICK, UNCONTAINED

COMMANDS = "--exec 'deploy-broker {broker} new' --undo 'deploy-broker {broker}'"
DEPLOY = f"podstripe deploy --bootstrap-server $KAFKA {UNCONTAINED} {COMMANDS} --yes {QUICK} --soak 20s"

pytestmark = pytest.mark.slow


def test_a_good_deployment_shows_the_probe_once_and_ends_with_a_summary(shell):
    shell.create_isolated("orders")
    log = shell(DEPLOY, meanwhile=shell.serve_restarts, seconds=900)
    assert log.count("median ms") == 1
    end = log[log.rindex("\n\n") :]
    assert re.search(r"new build +1,2,3,4,5,6\n", end) and re.search(r"probe +passed on (\d,)*4,5,6\n", end)
    assert "warming up" not in end and end.endswith("done: deployed to 6 brokers\n")


def test_a_hold_is_explained_once_and_its_command_undoes_the_deployment(shell):
    shell.create_isolated("orders")

    def serve():
        shell.serve_restarts(lambda _: {"log.retention.hours": "1"})

    log = shell(f"{DEPLOY} --deadline 45s", status=1, meanwhile=serve, seconds=900)
    assert log.count("shorter retention") == 1
    undo, go_on = (line for line in log.splitlines() if line.lstrip().startswith("podstripe deploy"))
    assert " --accept-change=log.retention." in go_on
    assert "deploy-broker" not in undo + go_on
    undo = undo.replace("podstripe deploy ...", DEPLOY)
    assert "cancelled: the deployment was undone" in shell(undo, meanwhile=serve, seconds=900)
