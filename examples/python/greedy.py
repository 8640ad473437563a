"""The baseline planner: it gives the largest partition to the emptiest eligible broker, under podstripe's rules."""

from __future__ import annotations

from collections import Counter

from sized_cluster import Cluster, Key, Rows


class Greedy:
    """A plan in the making."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.rows = {key: list(cluster.rows[key]) for key in sorted(cluster.rows, key=lambda key: -cluster.sizes[key])}
        self.used = cluster.used(self.rows)

    def level(self, id: int, added: int = 0) -> float:
        return (self.used[id] + added) / self.cluster.capacity[id]

    def in_rack(self, key: Key, id: int) -> int:
        return sum(self.cluster.racks[other] == self.cluster.racks[id] for other in self.rows[key])

    def remove(self, key: Key, id: int) -> None:
        self.rows[key].remove(id)
        self.used[id] -= self.cluster.sizes[key]

    def add(self, key: Key, id: int) -> None:
        self.rows[key].append(id)
        self.used[id] += self.cluster.sizes[key]

    def replace(self) -> None:
        """Removes the replicas that must go, and adds the missing ones."""
        cluster = self.cluster
        for key, replicas in self.rows.items():
            for id in set(replicas) - set(cluster.eligible(key)):
                self.remove(key, id)
        for key, replicas in self.rows.items():
            factor = cluster.factor(cluster.rows[key])
            while len(replicas) > factor:
                self.remove(key, max((self.in_rack(key, id), self.level(id), id) for id in replicas)[2])
            while len(replicas) < factor:
                free = set(cluster.eligible(key)) - set(replicas)
                self.add(key, min((self.in_rack(key, id), self.level(id, cluster.sizes[key]), id) for id in free)[2])

    def relieve(self, givers: list[int], takers: list[int]) -> bool:
        """Moves the largest replica that helps, from the fullest giver that has one to the emptiest taker."""
        racks = self.cluster.racks
        for giver in sorted(givers, key=self.level, reverse=True):
            held = [key for key, replicas in self.rows.items() if giver in replicas]
            for taker in sorted(takers, key=self.level):
                for key in held:
                    helps = self.level(taker, self.cluster.sizes[key]) < self.level(giver)
                    if (
                        helps
                        and taker not in self.rows[key]
                        and (racks[giver] == racks[taker] or not self.in_rack(key, taker))
                    ):
                        self.remove(key, giver)
                        self.add(key, taker)
                        return True
        return False


def greedy(cluster: Cluster, other: Rows) -> Rows:
    """Returns the baseline's assignment. Where moves are optional, it may make as many in each pod as `other` does."""
    planner = Greedy(cluster)
    if cluster.job not in ("fill", "rebalance"):
        planner.replace()
        return planner.rows
    for pod, moves in Counter(cluster.pods[id] for _, id in cluster.copies(other)).items():
        givers = [id for id in cluster.pods if cluster.pods[id] == pod and id not in cluster.named]
        for _ in range(moves):
            if not planner.relieve(givers, cluster.named or givers):
                break
    return planner.rows
