"""Seeded clusters without pods: uneven racks, mixed disks, a broker down and combined controllers."""

import json
import random

GB = 10**9


class Stock:
    """A cluster whose partitions use as many racks as they can, as Kafka places them."""

    def __init__(self, seed, racks, *, topics=8, use=0.4, down=(), voters=(), large=(), names=()):
        rng = random.Random(seed)
        self.racks = dict(
            enumerate((rack for rack, count in zip("abcdef", racks, strict=False) for _ in range(count)), 1)
        )
        self.down, self.voters = set(down), list(voters)
        self.rows = {}
        for name in [*(f"topic-{at}" for at in range(topics)), "__consumer_offsets", *names]:
            count, factor = rng.choice([1, 3, 6, 12, 12, 20, 24]), rng.choice([2, 3, 3, 3])
            size = int(rng.lognormvariate(0, 1.2) * GB)
            for partition in range(24 if name == "topic-0" else count):
                self.rows[name, partition] = (self.spread(rng, factor), size + rng.randrange(size // 4))
        capacity = int(max(self.used().values()) / use)
        self.capacity = {id: capacity * (2 if id in large else 1) for id in self.racks}

    @classmethod
    def messy(cls, seed, most=5):
        rng = random.Random(seed)
        racks = [rng.randint(2, most) for _ in range(rng.choice([1, 2, 3, 3, 3, 4] if most > 4 else [2, 3, 3]))]
        racks[0] += max(0, 6 - sum(racks))
        ids = range(1, sum(racks) + 1)
        return cls(
            seed,
            racks,
            use=rng.choice([0.2, 0.4, 0.6, 0.75]),
            down=rng.sample(ids, rng.choice([0, 0, 1])),
            voters=rng.sample(ids, rng.choice([0, 3, 3, 5])),
            large=rng.sample(ids, rng.choice([0, len(ids) // 2])),
        )

    def spread(self, rng, factor):
        ids = rng.sample(list(self.racks), len(self.racks))
        turns = {id: sum(self.racks[other] == self.racks[id] for other in ids[:at]) for at, id in enumerate(ids)}
        return sorted(ids, key=turns.get)[:factor]

    def used(self):
        return {id: sum(size for replicas, size in self.rows.values() if id in replicas) for id in self.racks}

    def snapshot(self):
        topics, live, used = {}, [id for id in self.racks if id not in self.down], self.used()
        for (name, partition), (replicas, _) in self.rows.items():
            isr = [id for id in replicas if id in live]
            topics.setdefault(name, []).append(
                {"partition": partition, "leader": isr[0], "replicas": replicas, "isr": isr}
            )

        def log_dirs(id):
            logs = [
                {"partition": f"{name}-{partition}", "size": size, "offsetLag": 0, "isFuture": False}
                for (name, partition), (replicas, size) in self.rows.items()
                if id in replicas
            ]
            return {"broker": id, "logDirs": [{"logDir": "/d", "error": None, "partitions": logs}]}

        def disk(id):
            total = self.capacity[id]
            return {"broker": id, "logDir": "/d", "totalBytes": total, "usableBytes": total - used[id]}

        return json.dumps(
            {
                "podstripeSnapshot": 2,
                "brokers": [{"id": id, "rack": rack, "fenced": id in self.down} for id, rack in self.racks.items()],
                "topics": [{"name": name, "partitions": rows} for name, rows in topics.items()],
                "logDirs": {"version": 1, "brokers": [*map(log_dirs, live)]},
                "disks": [*map(disk, live)],
                "quorum": {"voters": sorted(self.voters or [101, 102, 103])},
                "unknown": [],
            }
        )

    def rack_count(self, ids):
        return len({self.racks[id] for id in ids})

    def keeps_quorum(self, pod):
        left = set(self.voters) - self.down - set(pod)
        return not set(self.voters) & set(pod) or len(left) > len(self.voters) // 2

    def is_canary(self, key, interval):
        return key[0] != "__consumer_offsets" and (key[1] + 1) % interval == 0

    def bytes_to_copy(self, pod, interval):
        return sum(
            size * sum((id in pod) != self.is_canary(key, interval) for id in replicas)
            for key, (replicas, size) in self.rows.items()
        )
