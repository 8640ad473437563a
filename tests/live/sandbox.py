"""The cluster of docs/tutorial.md, with topics, an application and `deploy-broker`: sandbox.py FOLDER

`make sandbox` runs it until Ctrl-C. FOLDER gets the file `env`, which connects a shell, and a new working folder.
"""

from __future__ import annotations

import fcntl
import select
import shlex
import shutil
import signal
import socket
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

import deploy_broker
from cluster import RACKS, ROOT, Cluster
from records import Member, Writer

TOPICS = {"orders": 20, "payments": 10, "clicks": 10}
"""The number of partitions of each topic."""
TOPIC_OPTIONS = "--replication-factor 3 --config retention.bytes=4000000 --config segment.bytes=2000000"
"""The retention keeps a sandbox that runs for days under 1 GB."""
STOCK_KAFKA = {"group.consumer.assignors": "uniform,range"}
"""Leaves out podstripe's assignor, whose jar takes minutes to build."""
REPORT_SECONDS = 5
NEARLY_FULL = 0.88
"""The disk use from which podstripe's default limit of 90% may stop the tutorial."""
STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


@dataclass
class Sandbox:
    """A running sandbox."""

    cluster: Cluster
    writer: Writer
    requests: socket.socket
    work: Path

    def serve(self, seconds: float = 0) -> list[int]:
        """Waits this long for a call of `deploy-broker`, and returns the brokers that it has restarted."""
        if not select.select([self.requests], [], [], seconds)[0]:
            return []
        with self.requests.accept()[0] as caller:
            request = caller.makefile().readline().split()
            if not request:
                return []
            broker, build = request
            answer = self.install(int(broker), build)
            with suppress(ConnectionError):
                caller.sendall(answer.encode())
        return [int(broker)]

    def install(self, broker: int, build: str) -> str:
        """Restarts a broker, and returns the answer for `deploy-broker`."""
        say(f"broker {broker} restarts with the {build} build")
        # The user may have killed brokers, to see what happens.
        processes = self.cluster.processes
        ended = [id for id in RACKS if id in processes and processes[id].poll() is not None]
        self.cluster.disable(*ended, by=signal.SIGKILL)
        try:
            self.cluster.install({broker: deploy_broker.BUILDS[build]})
        except Exception as error:
            return f"broker {broker} did not restart: {error}"
        return deploy_broker.DONE

    def has_full_disk(self) -> bool:
        """Returns whether the disk that the brokers share with everything else is nearly full."""
        disk = shutil.disk_usage(self.cluster.home)
        return 1 - disk.free / disk.total > NEARLY_FULL

    def shell_script(self) -> str:
        """Returns the commands that connect a shell, and keep the settings for other clusters out of it."""
        tools, fallback = (shlex.quote(str(folder / "bin")) for folder in (self.cluster.home, ROOT / ".venv"))
        variables = {
            "PODSTRIPE_BOOTSTRAP_SERVER": self.cluster.bootstrap,
            "KAFKA_TOOLS": self.cluster.environment["KAFKA_TOOLS"],
            "SANDBOX_SOCKET": self.requests.getsockname(),
        }
        lines = [
            "unset PODSTRIPE_CONFIG $(env | grep -o '^PODSTRIPE_[A-Z_]*')",
            # A podstripe that the user has installed comes before the development build.
            f'export PATH={tools}:"$PATH":{fallback}',
            *(f"export {name}={shlex.quote(value)}" for name, value in variables.items()),
            f"cd {shlex.quote(str(self.work))}",
        ]
        return "".join(f"{line}\n" for line in lines)


@contextmanager
def running(folder: Path) -> Iterator[Sandbox]:
    """Runs the sandbox, and writes the file `env` to a folder."""
    with ExitStack() as stack:
        cluster = stack.enter_context(Cluster(STOCK_KAFKA))
        for topic, count in TOPICS.items():
            options = f"--topic {topic} --partitions {count} {TOPIC_OPTIONS}"
            cluster.run(f"kafka-topics.sh --bootstrap-server $KAFKA --create {options}")
        writer = Writer(cluster.bootstrap, [(topic, id) for topic, count in TOPICS.items() for id in range(count)])
        # In an almost empty topic, a record on its way would change the share of the data in a partition.
        writer.once(100)
        writer.flush()
        stack.enter_context(Member(cluster.bootstrap, "billing", "orders"))
        stack.enter_context(writer)
        # Records for a broken partition must not delay the end.
        stack.callback(writer.abandon)
        requests = stack.enter_context(socket.create_server(str(cluster.home / "deploy"), family=socket.AF_UNIX))
        (cluster.home / "bin/deploy-broker").symlink_to(deploy_broker.__file__)
        work = folder / time.strftime("work-%Y%m%d-%H%M%S")
        work.mkdir()
        sandbox = Sandbox(cluster, writer, requests, work)
        (folder / "env").write_text(sandbox.shell_script())
        stack.callback((folder / "env").unlink, missing_ok=True)
        yield sandbox


def say(message: str) -> None:
    """Prints an event with its time."""
    print(time.strftime("%H:%M:%S"), message, flush=True)


def greet(sandbox: Sandbox, folder: Path) -> None:
    """Prints what the sandbox has, and how to use it."""
    print(f"""
Kafka is running at {sandbox.cluster.bootstrap.partition(",")[0]}.

  brokers      {", ".join(f"{id} (rack {rack})" for id, rack in RACKS.items())}
  topics       {", ".join(TOPICS)}
  application  writes to every partition, and reads orders as the group billing
  builds       deploy-broker BROKER good, and deploy-broker BROKER bad

Run this in a second terminal, and follow docs/tutorial.md there:

  source {shlex.quote(str(folder / "env"))}
""")
    if sandbox.has_full_disk():
        print("Your disk is nearly full, so add --max-disk-percent 100 to recommend, isolate, apply and audit.")
    print(f"Ctrl-C stops the brokers and deletes their data in {sandbox.cluster.home}.", flush=True)


def watch(sandbox: Sandbox) -> None:
    """Serves `deploy-broker`, and reports when the application's writes fail and recover."""
    failures, failing = sandbox.writer.failures, set[str]()
    while True:
        sandbox.serve(REPORT_SECONDS)
        latest = {failures.pop().partition(":")[0] for _ in range(len(failures))}
        if latest - failing:
            say(f"the application's writes have failed on {', '.join(sorted(latest))}")
        elif failing and not latest:
            say("the application's writes no longer fail")
        failing = latest


def stop(*_: object) -> None:
    """Begins the shutdown. A second signal must not interrupt it."""
    for number in STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    raise KeyboardInterrupt


def main(folder: Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    for number in STOP_SIGNALS:
        signal.signal(number, stop)
    with open(folder / "lock", "w") as lock, suppress(KeyboardInterrupt):
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            sys.exit(f"podstripe: the sandbox is already running. To use it, run: source {folder / 'env'}")
        print("Starting a controller and six brokers, which takes about a minute.", flush=True)
        with running(folder) as sandbox:
            greet(sandbox, folder)
            watch(sandbox)
    print("\nThe sandbox has stopped.")


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve())
