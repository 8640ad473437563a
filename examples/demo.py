"""Shows what the canary rule gains and costs, on the clusters of examples/data. `make demo` runs it."""

from collections.abc import Iterable
from pathlib import Path

from podstripe import BrokerLoad, Canary, Cluster, Share, Topic, load

DATA = Path(__file__).with_name("data")
RECORDED = "kafka-4.4/cluster.json"
BAR_WIDTH = 20
SEED = 42


def joined(numbers: Iterable[int]) -> str:
    """Returns numbers as a list in text."""
    return ", ".join(map(str, numbers))


def show_exposure(label: str, share: Share) -> None:
    """Prints a share of the partitions with a bar."""
    bar = "#" * round(BAR_WIDTH * share.part / share.whole)
    print(f"   {label:<21}{bar:.<{BAR_WIDTH}}  {share.part:>2} of {share.whole} partitions ({share.percent}%)")


def exposure(cluster: Cluster) -> Share:
    """Returns the partitions that have a replica in the canary pod."""
    radius = cluster.blast_radius(pod="canary").radius
    assert radius is not None
    return radius.hosted


def show_the_rule() -> None:
    """Places the topic of KIP-1095's example, without and with the rule."""
    print("1. KIP-1095's example: 3 of 6 brokers get a new build first. A bad one reaches:")
    for label, canary in (("without a rule", None), ("with the canary rule", Canary("canary", 10))):
        cluster = load(DATA / "kip-1095/brokers.json", canary=canary)
        show_exposure(label, exposure(cluster.after(cluster.place([Topic("orders", 20, 3)], seed=SEED))))
    print("   The rule gives those brokers, the canary pod, only every 10th partition.")


def show_the_plan() -> Cluster:
    """Isolates the recommended pod of the recorded cluster, and returns the cluster after that."""
    recorded = load(DATA / RECORDED)
    best = recorded.recommend().choices[0]
    today = recorded.adopt(best)
    plan = today.isolate()
    isolated = today.after(plan)
    print(f"\n2. A recorded Kafka cluster. The recommended canary pod is brokers {joined(best.pod_brokers)}.")
    show_exposure("today", exposure(today))
    show_exposure("after the plan", exposure(isolated))
    assert best.bytes_moved is not None
    print(f"   The plan moves {len(plan.moves)} partitions, and copies {best.bytes_moved / 1e6:.0f} MB.")
    return isolated


def show_a_new_topic(cluster: Cluster) -> None:
    """Places a topic by the cluster's load."""
    placed = cluster.place([Topic("refunds", 20, 3)], balance=True, seed=SEED)
    topic, balance = placed.topics["refunds"], placed.balance
    assert balance is not None
    canaries = joined(spec.start for spec in topic.specs if spec.pod)
    print(f"\n3. A new topic of {topic.partitions} partitions, placed by load. Partitions {canaries} are canaries.")

    def show_row(label: str, cells: Iterable[object]) -> None:
        print(f"   {label:<16}" + "".join(f"{cell:>10}" for cell in cells))

    def leaders(before: BrokerLoad, after: BrokerLoad) -> str:
        return f"{before.leaders} -> {after.leaders}"

    show_row("broker", (f"{it.broker} {it.pod}" for it in balance.after))
    show_row("partitions led", map(leaders, balance.before, balance.after))


if __name__ == "__main__":
    show_the_rule()
    show_a_new_topic(show_the_plan())
    print("\nTry next:")
    print(f"   .venv/bin/podstripe recommend --snapshot examples/data/{RECORDED}")
    print("   make sandbox      # six real brokers, to catch a bad build: docs/tutorial.md")
    print("   make calculator   # the same planning in your browser")
