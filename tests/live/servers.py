"""Helpers for starting Kafka servers on this machine."""

from __future__ import annotations

import socket
import subprocess
import time
from collections.abc import Callable
from functools import cache
from pathlib import Path

KAFKA_PROJECT = Path(__file__).parents[1] / "conformance/kafka"
CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qg"


def until(what: str, reached: Callable[[], object], seconds: float = 90) -> None:
    """Polls until the condition holds."""
    end = time.monotonic() + seconds
    while not reached():
        if time.monotonic() > end:
            raise TimeoutError(f"not reached within {seconds} s: {what}")
        time.sleep(0.2)


@cache
def kafka_jars() -> str:
    """Returns the class path of the newest Kafka. The first call on a machine downloads it."""
    return subprocess.check_output([KAFKA_PROJECT / "run", "classpath"], text=True).strip()


def free_port() -> int:
    """Returns a port on loopback that nothing listens on."""
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        return int(listener.getsockname()[1])
