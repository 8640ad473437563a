"""Seeded clusters in trouble, as snapshots. Nothing here uses podstripe."""

import json
import random
from collections import Counter

GB = 10**9
INTERVAL = 4
OFFSETS = "__consumer_offsets"


class Troubled:
    """A cluster that follows its rule, until one to three of `TROUBLES` befall it."""

    def __init__(self, seed):
        self.dice = dice = random.Random(seed)
        self.brokers, self.replicas, self.sizes, self.min_isrs = {}, {}, {}, {}
        self.fenced, self.silent, self.suspects, self.retiring, self.demoted = set(), set(), set(), set(), set()
        self.other_files = Counter()
        self.racks = dice.choice(["abc", "abc", "abc", "abcd", "ab"])
        self.has_rule = dice.random() < 0.7
        for rack in self.racks * dice.randint(2, 3):
            self.add_broker(rack, "stable")
        for at in range(dice.choice([3, 3, 4, 6]) * self.has_rule):
            self.add_broker(self.racks[at % len(self.racks)], "canary")
        for at in range(dice.randint(8, 20)):
            self.add_topic(f"t{at}", dice.choice([1, 3, 6, 12, 24]), 3, min(dice.lognormvariate(21, 1.5), 40 * GB))
        self.add_topic(OFFSETS, 10, 3, 10**7)
        self.capacity = int(max(self.used().values()) / dice.choice([0.3, 0.5, 0.7, 0.85]))
        names = list(TROUBLES)
        self.troubles = {names[seed % len(names)], *dice.sample(names, dice.randint(0, 2))}
        for name in sorted(self.troubles):
            TROUBLES[name](self)

    def add_broker(self, rack, pod):
        self.brokers[len(self.brokers) + 1] = {"rack": rack, "pod": pod if self.has_rule else None}

    def in_pod(self, pod):
        return [id for id, it in self.brokers.items() if it["pod"] in (None, pod)]

    def any_of(self, pod):
        return self.dice.choice(self.in_pod(pod))

    def add_topic(self, name, partitions, factor, size, *, among=None):
        self.min_isrs[name] = min(2, max(factor - 1, 1))
        for partition in range(partitions):
            is_canary = partition % INTERVAL == INTERVAL - 1 and name != OFFSETS
            rest = list(among or self.in_pod("canary" if is_canary else "stable"))
            self.dice.shuffle(rest)
            chosen = []
            while rest and len(chosen) < factor:
                racks = Counter(self.brokers[id]["rack"] for id in chosen)
                chosen.append(min(rest, key=lambda id: racks[self.brokers[id]["rack"]]))
                rest.remove(chosen[-1])
            self.replicas[name, partition] = chosen
            self.sizes[name, partition] = int(size * self.dice.uniform(0.8, 1.2))

    def used(self):
        used = Counter(self.other_files)
        for key, replicas in self.replicas.items():
            used.update(dict.fromkeys(replicas, self.sizes[key]))
        return used

    def fill_disk(self):
        id = self.any_of("stable")
        self.other_files[id] += max(int(self.capacity * self.dice.uniform(0.91, 0.97)) - self.used()[id], 0)

    def pile_up(self):
        self.add_topic("pinned", 12, 3, self.capacity / 60, among=self.in_pod("stable")[:3])

    def sort_replicas(self):
        for replicas in self.replicas.values():
            replicas.sort()

    def mix_factors(self):
        replicas = self.replicas["t0", 0]
        replicas.append(next(id for id in self.in_pod("stable") if id not in replicas))

    def need_all_replicas(self):
        self.add_topic("strict", 6, 2, GB)
        self.min_isrs["strict"] = 2

    def share_a_rack(self):
        self.add_topic("narrow", 3, 2, GB, among=self.in_pod("stable")[:: len(self.racks)])

    def run(self, plan):
        """Carries out a saved plan, and records its goal."""
        for row in plan["partitions"]:
            self.replicas[row["topic"], row["partition"]] = row["replicas"]
        goal = plan.get("goal", {})
        self.retiring = self.retiring - {*goal.get("restores", ())} | {*plan.get("drains", ())}
        self.demoted -= {*goal.get("restores", ())}

    def snapshot(self, *, has_racks=True):
        down, used, topics = self.fenced | self.silent, self.used(), {}
        logs = {id: [] for id in self.brokers if id not in self.fenced}
        for (name, partition), replicas in self.replicas.items():
            isr = [id for id in replicas if id not in down]
            row = {"partition": partition, "leader": next(iter(isr), None), "replicas": replicas, "isr": isr}
            topics.setdefault(name, []).append(row)
            for id in logs.keys() & replicas:
                log = {"partition": f"{name}-{partition}", "size": self.sizes[name, partition]}
                logs[id].append(log | {"offsetLag": 0, "isFuture": False})
        pods = {pod: self.in_pod(pod) for pod in ("canary", "stable") if self.has_rule}
        rules = [{"pod": "canary", "interval": INTERVAL, "exempt": {"internal": True}}] * self.has_rule
        published = {"source": "topic", "pods": pods, "rules": rules}
        published |= {"drained": sorted(self.retiring), "demoted": sorted(self.demoted - self.retiring)}
        published["suspects"] = [{"broker": id, "build": "b", "journal": "j"} for id in sorted(self.suspects)]
        brokers = [{"id": id, "fenced": id in self.fenced, **it} for id, it in self.brokers.items()]
        disk = {"logDir": "/d", "totalBytes": self.capacity}
        return json.dumps(
            {
                "podstripeSnapshot": 5,
                "clusterId": "troubled",
                "kafkaVersion": "4.4",
                "brokers": brokers if has_racks else [{k: it[k] for k in it if k != "rack"} for it in brokers],
                "topics": [
                    {"name": name, "configs": {"min.insync.replicas": str(self.min_isrs[name])}, "partitions": rows}
                    for name, rows in topics.items()
                ],
                "logDirs": {
                    "version": 1,
                    "brokers": [{"broker": id, "logDirs": [{"logDir": "/d", "partitions": logs[id]}]} for id in logs],
                },
                "disks": [{"broker": id, "usableBytes": max(self.capacity - used[id], 0), **disk} for id in logs],
                "settings": {"rules": rules, "published": published},
            }
        )


TROUBLES = {
    "a full disk": Troubled.fill_disk,
    "a dead canary broker": lambda it: it.fenced.add(it.any_of("canary")),
    "a dead broker": lambda it: it.fenced.add(it.any_of("stable")),
    "a broker in no ISR": lambda it: it.silent.add(it.any_of("stable")),
    "a suspect": lambda it: it.suspects.add(it.any_of("stable")),
    "a suspect canary": lambda it: it.suspects.add(it.any_of("canary")),
    "an unfinished drain": lambda it: it.retiring.add(it.any_of("stable")),
    "a demoted broker": lambda it: it.demoted.add(it.any_of("stable")),
    "a misplaced topic": lambda it: it.add_topic("auto", 12, 3, GB / 10, among=it.brokers),
    "new brokers": lambda it: [it.add_broker(rack, "stable") for rack in it.racks],
    "a topic on three brokers": Troubled.pile_up,
    "uneven leaders": Troubled.sort_replicas,
    "mixed factors": Troubled.mix_factors,
    "no spare replica": Troubled.need_all_replicas,
    "a single replica": lambda it: it.add_topic("single", 6, 1, GB),
    "a topic in one rack": Troubled.share_a_rack,
}
