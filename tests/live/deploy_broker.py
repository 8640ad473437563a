#!/usr/bin/env python3
"""Restarts a broker of the sandbox with a build, and waits until it is up."""

import argparse
import os
import socket
import sys

from cluster import RACKS

BUILDS: dict[str, dict[str, str]] = {"good": {}, "bad": {"message.max.bytes": "100"}}
"""The settings that each build changes."""
DONE = "done"
"""The sandbox's answer if the broker is up. Any other is an error message."""


def main() -> None:
    parser = argparse.ArgumentParser(prog="deploy-broker", description=__doc__)
    parser.add_argument("broker", type=int, choices=RACKS, help="the broker's id")
    parser.add_argument("build", choices=BUILDS, help="the bad build starts and replicates, but rejects writes")
    arguments = parser.parse_args()
    try:
        with socket.socket(socket.AF_UNIX) as sandbox:
            sandbox.connect(os.environ["SANDBOX_SOCKET"])
            sandbox.sendall(f"{arguments.broker} {arguments.build}\n".encode())
            answer = sandbox.makefile().read()
    except (KeyError, OSError):
        answer = ""
    except KeyboardInterrupt:
        answer = "interrupted; the sandbox finishes the restart"
    if answer != DONE:
        sys.exit(f"deploy-broker: {answer or 'the sandbox is not running; start it with make sandbox'}")


if __name__ == "__main__":
    main()
