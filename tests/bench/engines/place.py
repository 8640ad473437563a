"""The Python worker of tests/bench/placement.py."""

from __future__ import annotations

import json
import sys
import time
import zlib
from typing import Any

import podstripe


def answer(mode: str, request: dict[str, Any], kept: list[memoryview]) -> float:
    brokers = [podstripe.Broker(**broker) for broker in request["brokers"]]
    topics = [
        podstripe.Topic(each["name"], each["partitions"], each["replicationFactor"]) for each in request["topics"]
    ]
    canary = podstripe.Canary(**request["canary"])
    start = time.process_time()
    placed = podstripe.place(brokers, topics, canary=canary, seed=request["seed"])
    replicas = memoryview(placed.topics[topics[0].name].flat)
    elapsed = time.process_time() - start
    if mode == "keep":
        kept.append(replicas)
    return zlib.crc32(replicas) if mode == "crc" else elapsed * 1000


def main() -> None:
    kept: list[memoryview] = []
    for line in sys.stdin:
        mode, request = line.split(" ", 1)
        print(answer(mode, json.loads(request), kept), flush=True)


if __name__ == "__main__":
    main()
