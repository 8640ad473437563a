"""An archive of the classes that a Kafka server loads. With it, a broker takes half the CPU time to start."""

from __future__ import annotations

import fcntl
import socket
import subprocess
import tempfile
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from servers import CLUSTER_ID, KAFKA_PROJECT, free_port, kafka_jars, until

ARCHIVE = KAFKA_PROJECT / "target/server.jsa"
"""Building the classes again deletes it. A JVM ignores an archive of other jars or of another JDK."""
TIMEOUT_SECONDS = 180


def archive_option(java: Sequence[str]) -> str:
    """Returns the option that makes a JVM use the archive. The first call creates it."""
    classpath = kafka_jars()
    with open(ARCHIVE.with_suffix(".lock"), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not ARCHIVE.exists():
            with tempfile.TemporaryDirectory() as folder:
                _create([*java, "-cp", classpath], Path(folder))
    return f"-XX:SharedArchiveFile={ARCHIVE}"


def _create(java: Sequence[str], folder: Path) -> None:
    """Starts and stops one server, which writes the archive as it exits. If that fails, brokers start without it."""
    port = free_port()
    broker, controller = f"127.0.0.1:{port}", f"127.0.0.1:{free_port()}"
    settings = folder / "server.properties"
    settings.write_text(
        f"node.id=1\nprocess.roles=broker,controller\nlisteners=PLAINTEXT://{broker},CONTROLLER://{controller}\n"
        f"controller.listener.names=CONTROLLER\ncontroller.quorum.voters=1@{controller}\nlog.dirs={folder}/data\n"
        "log.cleaner.dedupe.buffer.size=4000000\n"
    )
    formatting = ["kafka.tools.StorageTool", "format", "--cluster-id", CLUSTER_ID, "--config", settings]
    subprocess.run([*java, *map(str, formatting)], check=True, stdout=subprocess.DEVNULL)
    unfinished = ARCHIVE.with_suffix(".new")
    command = [*java, f"-XX:ArchiveClassesAtExit={unfinished}", "podstripe.live.Live", "server", str(settings)]
    quiet = subprocess.DEVNULL
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=quiet, stderr=quiet) as server:
        try:
            with suppress(TimeoutError):
                until("the server listens", lambda: server.poll() is not None or _listens(port), TIMEOUT_SECONDS)
            server.terminate()
            server.wait(TIMEOUT_SECONDS)
        finally:
            server.kill()
    if unfinished.exists():
        unfinished.replace(ARCHIVE)


def _listens(port: int) -> bool:
    with socket.socket() as client:
        return client.connect_ex(("127.0.0.1", port)) == 0
