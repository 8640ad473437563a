"""Bad builds, and a deployment of one with the default options."""

import json
import os
import re
import signal
import time
from contextlib import ExitStack, closing
from dataclasses import dataclass, field
from threading import Thread
from typing import Any

from application import CLIENT_ID, reader, running, steady_writer, use_transactions
from cluster import WITHOUT_JAR, free_port
from proxy import FETCH, PRODUCE, Proxy, closing_on, delaying, flipping_a_bit, of_client
from records import count, write

RULE = "--pods pods.json --canary-name canary --canary-interval 10 --exempt-internal-topics"
UNCONTAINED = f"{RULE} --allow-uncontained"
"""The rule of a deployment on the shared cluster, where Kafka has placed the internal topics on all brokers."""
QUICK = "--warm-up 0 --latency-window 2 --min-samples 5 --slowdown-ms 500 --baseline-time 3"
"""Thresholds for tests whose subject is not latency. A JVM without a warm-up is slower."""
INIT_PRODUCER_ID = 22


@dataclass
class Build:
    description: str
    failure: str
    """A pattern for the message with which the deployment must stop."""
    settings: dict = field(default_factory=dict)
    fault: Any = None
    has_closed_port: bool = False
    signal: Any = None
    """Sent to the brokers once the soak begins."""
    brokers: tuple = (4, 5, 6)
    connection: str = "--bootstrap-server $KAFKA"
    rejects: Any = None
    """Selects the requests that never reach the broker."""
    faults: Any = None
    """Selects the requests that `fault` applies to."""
    freezes: tuple = ()
    """For how many seconds the broker is frozen, and then runs."""
    has_application: bool = False


BUSY = {"has_application": True}
BUILDS = {
    "rejects-writes": Build(
        "rejects produce requests", r"broker 4 failed .*write: MESSAGE_SIZE_TOO_LARGE", {"message.max.bytes": "100"}
    ),
    "denies-clients": Build(
        "an authorizer denies clients, podstripe included",
        r"broker 4 failed .*TOPIC_AUTHORIZATION_FAILED",
        {"authorizer.class.name": "podstripe.live.DenyClients"},
    ),
    "closed-port": Build(
        "advertises a closed client port; podstripe uses the admin listener",
        r"broker 4 failed .*connect to",
        has_closed_port=True,
        connection="--bootstrap-server $KAFKA_INTERNAL --probe-bootstrap-server $KAFKA",
    ),
    "closed-admin-port": Build(
        "advertises a closed port on the listener that podstripe uses", "broker 4 did not answer", has_closed_port=True
    ),
    "drops-fetches": Build("closes the connection on a fetch", r"broker 4 failed .*read: ", fault=closing_on(FETCH)),
    "slow": Build("answers 500 ms later", r"broker 4 has a median latency of 1\d\d\d ms", fault=delaying(0.5)),
    "one-broker": Build(
        "only the last canary broker rejects produce requests",
        r"the soak failed: broker 6 failed",
        {"message.max.bytes": "100"},
        brokers=(6,),
    ),
    "one-in-five": Build("one produce request in five fails", "broker 4 failed", fault=closing_on(PRODUCE, 0.2)),
    "slow-tail": Build(
        "one request in five takes 500 ms longer",
        r"broker \d (has a 90th|has a median|stalled)",
        fault=delaying(0.5, 0.2),
    ),
    "corrupts": Build("flips a bit in fetched records", "broker 4 altered", fault=flipping_a_bit),
    "no-producer-ids": Build(
        "fails requests for a producer id", r"broker 4 failed .*producer id", fault=closing_on(INIT_PRODUCER_ID)
    ),
    "hangs": Build("one broker hangs during the soak", "the soak failed: broker", signal=signal.SIGSTOP, brokers=(5,)),
    "dies": Build("the whole pod dies during the soak", "the soak failed: broker", signal=signal.SIGKILL),
    "no-zstd": Build("lacks the zstd library", "broker 4 failed .* with zstd", {WITHOUT_JAR: "zstd-jni"}, **BUSY),
    "small-records": Build(
        "rejects records over 4 KB", "broker 4 failed .* with a large record", {"message.max.bytes": "4096"}, **BUSY
    ),
    "one-client-writes": Build(
        "fails the writes of one client",
        r"broker \d got 0 records for orders-\d+ in",
        rejects=of_client(CLIENT_ID, PRODUCE),
        **BUSY,
    ),
    "one-client-reads": Build(
        "fails the reads of one client",
        r"broker \d has had no progress of group billing on orders-",
        rejects=of_client(CLIENT_ID, FETCH),
        **BUSY,
    ),
    "freezes": Build("freezes for 2 s in every 3 s", r"broker 4 (stalled|has a)", freezes=(2, 1), **BUSY),
    "stutters": Build("freezes for 1 s in every 10 s", r"broker 4 stalled", freezes=(1, 9), **BUSY),
    "no-members": Build(
        "its group coordinator rejects every member",
        r"broker \d failed .* with a consumer group \(join: INVALID_SESSION_TIMEOUT",
        {"group.min.session.timeout.ms": "1000000"},
        brokers=(1, 2, 3, 4, 5, 6),
        **BUSY,
    ),
    "no-transactions": Build(
        "its transaction coordinator rejects every producer",
        r"broker \d failed .* with a transaction \(begin: INVALID_TRANSACTION_TIMEOUT",
        {"transaction.max.timeout.ms": "1"},
        **BUSY,
    ),
}

STOPPING = {
    "writer": Build("rejects the writes of one client", "the writes to orders", rejects=of_client(CLIENT_ID, PRODUCE)),
    "reader": Build(
        "corrupts the fetches of one client",
        "the reads of group billing on orders",
        fault=flipping_a_bit,
        faults=of_client(CLIENT_ID, FETCH),
    ),
}
"""Builds that stop `plain_writer` or `strict_reader` on all partitions."""


def settings_of(build, cluster, broker, proxies):
    """Returns what a build changes in a broker's configuration."""
    if broker not in build.brokers:
        return {}
    if build.fault or build.rejects:
        port = proxies.enter_context(
            closing(Proxy(cluster.ports[broker], build.fault, build.rejects, build.faults))
        ).port
    else:
        port = free_port() if build.has_closed_port else cluster.ports[broker]
    return build.settings | {"advertised.listeners": cluster.listeners(broker, port)}


def freeze_repeatedly(process, frozen, awake):
    while process.poll() is None:
        time.sleep(awake)
        process.send_signal(signal.SIGSTOP)
        time.sleep(frozen)
        process.send_signal(signal.SIGCONT)


def steps_in(file):
    """Returns the complete lines of a file as steps, each with the time at which it was printed."""
    lines = [line.split(" ", 1) for line in file.read_text().split("\n")[:-1]] if file.exists() else []
    return [json.loads(step) | {"at": float(at)} for at, step in lines]


def held_by(step):
    """Returns the topics and groups that hold a deployment."""
    return ((step.get("evidence") or {}).get("traffic") or {}).get("held", [])


def comparison_of(step):
    return step.get("comparison") or {"held": [], "lost": [], "warnings": [], "differences": []}


def deploy(
    shell, build, options="", status=1, program="podstripe", interrupts=lambda _: False, proxies=None, rule=UNCONTAINED
):
    """Deploys a build with an undo command. Returns the steps, the restarted brokers, and when a signal was sent.

    `interrupts` gets the steps so far, and returns whether to press Ctrl-C. The build's proxies end with the command,
    unless `proxies` is an exit stack for them.
    """
    cluster, log, restarted, signalled = shell.cluster, shell.folder / "steps", [], []
    commands = "--exec 'deploy-broker {broker} new' --undo 'deploy-broker {broker}'"
    stamp = "while read -r step; do printf '%s %s\\n' $EPOCHREALTIME \"$step\"; done"

    def serve():
        for broker in shell.serve_restarts(lambda broker: settings_of(build, cluster, broker, proxies or own)):
            restarted.append(broker)
            if build.freezes and cluster.builds[broker]:
                Thread(target=freeze_repeatedly, args=(cluster.processes[broker], *build.freezes), daemon=True).start()
        steps = steps_in(log)
        if steps and not signalled and interrupts(steps):
            signalled.append(time.time())
            os.kill(int(shell.read("pid")), signal.SIGINT)
        is_soaking = any(step["message"].startswith("watching ") for step in steps)
        if build.signal and is_soaking and not signalled:
            signalled.append(time.time())
            cluster.disable(*build.brokers, by=build.signal)

    log.unlink(missing_ok=True)
    with ExitStack() as own:
        command = f"{program} deploy {build.connection} {rule} {commands} --yes --json {options}"
        shell(f"(echo $BASHPID > pid; exec {command}) | {stamp} > steps", status=status, meanwhile=serve, seconds=900)
    return steps_in(log), restarted, signalled


def is_stopped_and_undone(shell, build, options="", stable_brokers=0):
    """Asserts that, and returns the failure and the seconds from when the broker led again, or was signalled."""
    shell.create_isolated("orders")
    bootstrap = shell.cluster.bootstrap
    if "transaction.max.timeout.ms" in build.settings:
        use_transactions(bootstrap)
    jobs = [steady_writer(bootstrap, "orders"), reader(bootstrap, "billing", "orders")] if build.has_application else []
    with running(*jobs):
        steps, restarted, signalled = deploy(shell, build, options)
    last = steps[-1]
    assert re.search(build.failure, last["message"]), last
    assert last["message"].endswith("; the deployment was undone"), last
    assert (last["deployed"], len(set(restarted) - {4, 5, 6})) == ([], stable_brokers)
    before = sum(count(bootstrap, "orders", 20).values()) if jobs else 0
    write(bootstrap, "orders", 20, 1)
    assert sum(count(bootstrap, "orders", 20).values()) == before + 20
    failed = next(at for at, step in enumerate(steps) if step["message"].endswith("undoing the deployment"))
    # A broker that never answers is never elected.
    (since, *_) = signalled or [
        step["at"] for step in reversed(steps[:failed]) if step["message"].startswith(("electing", "deploying"))
    ]
    return last["message"].removesuffix("; the deployment was undone"), steps[failed]["at"] - since
