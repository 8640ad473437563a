"""Times `apply` of one new topic against `audit`, on a live cluster of 1,500 topics, with and without latency."""

import statistics
import sys
import tempfile
import time
from contextlib import ExitStack, closing
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[1] / "live"))

from builds import Build, settings_of
from cluster import RACKS, Cluster, until
from kafka.admin import KafkaAdminClient
from shell import Shell

TOPICS, ROUNDS = 1_500, 7


def seconds(shell, command):
    start = time.perf_counter()
    shell(command)
    return time.perf_counter() - start


def measure(shell, at, prefix):
    """Returns the seconds of an audit and of an apply, for each round."""
    rounds = []
    for round in range(ROUNDS):
        shell(f"podstripe place {at} --topic {prefix}{round} --partitions 6 --replication-factor 3 --save plan.json")
        audit = seconds(shell, f"podstripe audit {at} --fail-on never")
        rounds.append((audit, seconds(shell, f"podstripe apply plan.json {at} --yes")))
    return rounds


def main():
    latency = 0

    def delayed(_, frame):
        time.sleep(latency / 1000)
        return frame

    with Cluster() as cluster, ExitStack() as proxies, tempfile.TemporaryDirectory() as folder:
        build, shell = Build("", "", fault=delayed, brokers=tuple(RACKS)), Shell(cluster, Path(folder))
        for brokers in ((1, 4), (2, 5), (3, 6)):
            cluster.install({broker: settings_of(build, cluster, broker, proxies) for broker in brokers})
        with closing(KafkaAdminClient(bootstrap_servers=cluster.bootstrap)) as admin:
            for start in range(0, TOPICS, 100):
                shape = {"num_partitions": 1, "replication_factor": 1}
                admin.create_topics({f"t{at}": shape for at in range(start, start + 100)}, wait_for_metadata=True)
            until("the topics are shown", lambda: len(admin.list_topics()) >= TOPICS)
        for latency in (0, 50):
            rounds = measure(shell, "--bootstrap-server $KAFKA", f"new-{latency}-")
            audit, apply = (statistics.median(times) for times in zip(*rounds, strict=True))
            ratio = statistics.median(apply / audit for audit, apply in rounds)
            print(f"{latency} ms of latency: audit {audit:.2f} s, apply {apply:.2f} s, ratio {ratio:.2f}")


if __name__ == "__main__":
    main()
