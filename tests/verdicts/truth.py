"""A cluster as it really is, and the harm that a change does to it. Nothing here uses podstripe."""

import copy
import pickle
import random
from collections import Counter
from dataclasses import dataclass

GB = 10**9
INTERVAL, MIN_ISR = 4, 2
PROTECTED = ("__consumer_offsets", "__transaction_state", "_schemas")


@dataclass
class Volume:
    total: int
    logs: list
    other: int = 0


@dataclass
class Node:
    zone: str | None
    pod: str | None
    volumes: list
    declares_rack: bool = True
    is_up: bool = True


class Truth:
    """Each kind of trouble occurs in about a quarter of the clusters, so some have several and some have none."""

    def __init__(self, seed):
        self.dice = dice = random.Random(seed)
        self.id, self.nodes, self.replicas, self.sizes = f"cluster-{seed}", {}, {}, {}
        zones = dice.choice(["abc", "abc", "ab", "abcd", [None] * 3])
        self.has_rule, volumes = dice.random() < 0.5, dice.choice([1, 1, 2, 3])
        members = [(zone, "stable") for zone in zones for _ in range(dice.randint(2, 3))]
        members += [(zones[at % len(zones)], "canary") for at in range(4 * self.has_rule)]
        for zone, pod in members:
            self.add_node(zone, pod, volumes)
        for name in ["t0", "t1", "t2", "t3", *dice.sample(PROTECTED, dice.randint(0, 2))]:
            for partition in range(dice.randint(3, 9)):
                self.move((name, partition), self.pick(partition), dice.randint(1, 20) * GB)
        self.troubles = {it for it in ("rackless", "stopped", "full") if dice.random() < 0.25}
        if "stopped" in self.troubles:
            whole_rack = [it for it in self.nodes.values() if it.zone == "a"]
            for node in dice.choice([whole_rack, [self.nodes[dice.choice(list(self.nodes))]]]):
                node.is_up = False
        if "full" in self.troubles:
            volume = min(dice.choice(list(self.nodes.values())).volumes, key=lambda it: len(it.logs))
            volume.other = volume.total - self.used(volume) - 5 * GB
        self.new = [self.add_node(zone, "stable", volumes) for zone in zones[: dice.randint(1, 3)]]
        for id in self.new:
            self.nodes[id].declares_rack = "rackless" not in self.troubles

    def add_node(self, zone, pod, volumes):
        id = len(self.nodes) + 1
        # Equal sizes would make the volumes look like one.
        disks = [Volume(3000 * GB + at, []) for at in range(volumes)]
        self.nodes[id] = Node(zone, pod if self.has_rule else None, disks)
        return id

    def eligible(self, partition):
        pod = "canary" if partition % INTERVAL == INTERVAL - 1 else "stable"
        return [id for id, node in self.nodes.items() if node.pod in (None, pod)]

    def pick(self, partition):
        rest, chosen = self.dice.sample(ids := self.eligible(partition), len(ids)), []
        while len(chosen) < 3:
            chosen.append(min(rest, key=lambda id: self.zones(chosen)[self.nodes[id].zone]))
            rest.remove(chosen[-1])
        return chosen

    def zones(self, ids):
        return Counter(self.nodes[id].zone for id in ids)

    def used(self, volume):
        return volume.other + sum(self.sizes[log] for log in volume.logs)

    def move(self, key, replicas, size):
        """Creates the new replicas where Kafka does, and returns their volumes. The old ones stay on disk."""
        added = [id for id in replicas if id not in self.replicas.get(key, ())]
        volumes = [min(self.nodes[id].volumes, key=lambda it: len(it.logs)) for id in added]
        for volume in volumes:
            volume.logs.append(key)
        self.replicas[key] = list(replicas)
        self.sizes.setdefault(key, size)
        return volumes

    def after(self, rows, size=0):
        """Returns the cluster after a change, and the volumes that got replicas."""
        later = copy.copy(self)
        later.replicas, later.sizes, later.nodes = (
            dict(self.replicas),
            dict(self.sizes),
            pickle.loads(pickle.dumps(self.nodes)),
        )
        receivers = [volume for key in sorted(rows) for volume in later.move(key, rows[key], size)]
        for id, node in later.nodes.items():
            for volume in node.volumes:
                volume.logs = [log for log in volume.logs if id in later.replicas[log]]
        return later, receivers

    def harms(self, rows, *, creates=False, size=0, drains=None):
        """Returns the kinds of harm in a change, which maps partitions to their replicas."""
        if creates and any(self.replicas.get(key, replicas) != replicas for key, replicas in rows.items()):
            return {"exists"}
        later, receivers = self.after(rows, size)
        found = {
            "disk": any(later.used(volume) > volume.total for volume in receivers),
            "leftover": any(drains in replicas for replicas in later.replicas.values()),
        }
        harms = {harm for harm, is_found in found.items() if is_found}
        for (topic, partition), replicas in rows.items():
            before, eligible = self.replicas.get((topic, partition), []), self.eligible(partition)
            added = set(replicas) - set(before)
            found = {
                "rack": len(self.zones(replicas)) < min(len(replicas), len(self.zones(before or eligible))),
                "rule": not added <= set(eligible),
                "stopped": any(not self.nodes[id].is_up for id in added),
                "protected": not before and topic in PROTECTED,
            }
            harms |= {harm for harm, is_found in found.items() if is_found}
        return harms
