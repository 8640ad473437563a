"""A cluster in memory for the tests of `enforce`, with a clock that only `sleep` advances.

It replaces the connection and the driver of `apply`. The core still audits, plans and validates; moves end at once.
"""

import json
from dataclasses import replace
from types import SimpleNamespace
from uuid import uuid4

from podstripe import ApplyStep, _native, apply_step
from podstripe.kafka import ExecutionError, enforce
from podstripe.kafka._enforce import budget, enforcer, holds, loop

PODS = {"stable": [1, 2, 3], "canary": [4, 5, 6]}
RULE = {"pods": PODS, "canary": {"pod": "canary", "interval": 10}}


class TimeIsUp(Exception):
    pass


class EnforcedCluster:
    def __init__(self, monkeypatch, journal):
        self.journal = journal
        self.topics, self.sizes, self.reassignments, self.unknown = {}, {}, [], []
        self.fenced, self.silent, self.lagging = set(), set(), set()
        self.is_reachable, self.is_running = True, False
        self.now, self.end, self.timeline = 0, 0, {}
        self.during_run = lambda step: None
        """Called when a run has begun. It may raise, or return the last step of a run that moves nothing."""
        self.before_validation = lambda: None
        self.cancellations = []
        """The last steps of the next calls with `cancel`. After them, there is nothing to cancel."""
        self.events, self.changes, self.reads, self.closed, self.read_seconds = [], [], 0, 0, 0
        self.admin, self.rule_log = None, None
        clock = SimpleNamespace(monotonic=lambda: self.now, sleep=self.sleep)
        for module in (budget, holds, loop):
            monkeypatch.setattr(module, "time", clock)
        monkeypatch.setattr(loop, "Connection", lambda *_: self)
        monkeypatch.setattr(enforcer, "apply", self.apply)

    def create(self, name, *replicas, size=0):
        self.topics[name] = {"id": str(uuid4()), "replicas": [list(each) for each in replicas]}
        self.sizes[name] = size

    def replicas(self, name):
        return [sorted(each) for each in self.topics[name]["replicas"]]

    def once(self, **options):
        defaults = RULE | {"yes": True, "once": True, "progress": self.record, "raise_errors": False}
        return enforce(None, self.journal, **defaults | options)

    def run(self, seconds, timeline=None, **options):
        """Runs for this long, and calls each function of `timeline` at its time."""
        self.end, self.timeline = self.now + seconds, dict(timeline or {})
        try:
            self.once(once=False, **options)
        except TimeIsUp:
            return self.events[-1]

    def record(self, event):
        self.events.append(event)

    def statuses(self):
        """The statuses so far, without repetitions."""
        all = [event.status for event in self.events]
        return [status for before, status in zip([None, *all], all, strict=False) if status != before]

    def sleep(self, seconds):
        self.now += seconds
        for at in sorted(at for at in self.timeline if at <= self.now):
            self.timeline.pop(at)()
        if self.now >= self.end:
            raise TimeIsUp

    def layout(self):
        if not self.is_reachable:
            raise ExecutionError("lost the connection to the cluster")
        return json.dumps([self.topics, sorted(self.fenced)])

    def read(self):
        self.layout()
        self.reads += 1
        return self.snapshot(), self.silent

    def close(self):
        self.closed += 1

    def snapshot(self):
        def partition(id, replicas):
            isr = [broker for broker in replicas if broker not in self.fenced | self.lagging]
            return {"partition_index": id, "leader_id": isr[0], "replica_nodes": replicas, "isr_nodes": isr}

        def logs(broker):
            return [
                {"partition": f"{name}-{id}", "size": self.sizes[name], "offsetLag": 0, "isFuture": False}
                for name, topic in self.topics.items()
                for id, replicas in enumerate(topic["replicas"])
                if broker in replicas and self.sizes[name] is not None
            ]

        ids = range(1, 7)
        request = {
            "clusterId": "MkU3OEVBNTcwNTJENDM2Qg",
            "brokers": [{"broker_id": id, "rack": "abc"[id % 3], "is_fenced": id in self.fenced} for id in ids],
            "throttles": [{"broker": id} for id in ids],
            "topics": [
                {
                    "name": name,
                    "topic_id": it["id"],
                    "partitions": [partition(*row) for row in enumerate(it["replicas"])],
                }
                for name, it in self.topics.items()
            ],
            "configs": {name: {"min.insync.replicas": "2"} for name in self.topics},
            "reassignments": self.reassignments,
            "logDirs": [{"broker": id, "logDirs": [{"logDir": "/d", "partitions": logs(id)}]} for id in ids],
            "unknown": self.unknown,
            "ruleLog": self.rule_log,
        }
        return _native.call("snapshot", request)

    def apply(
        self,
        admin,
        plan,
        journal,
        *,
        dry_run,
        timeout,
        confirm=None,
        progress=None,
        warn=None,
        gives_way=False,
        raise_errors=True,
        **options,
    ) -> ApplyStep:
        assert not raise_errors
        self.layout()
        if options.get("cancel"):
            assert not dry_run
            self.changes.append("cancel")
            if self.is_running:
                self.is_running = False
                progress(replace(apply_step(self.snapshot(), 0, **options), status="running", message="cancelling"))
            return self.cancellations.pop(0) if self.cancellations else apply_step(self.snapshot(), 0, **options)
        self.before_validation()
        step = apply_step(self.snapshot(), 0, plan=plan, first=True, **options)
        if dry_run or step.status != "confirm" or not confirm(step):
            return step
        journal.write_text(step.journal)
        self.changes.append(sorted({row.topic for row in step.plan.partitions}))
        self.is_running = True
        last, self.is_running = self.during_run(step), False
        if last:
            return last
        for row in step.plan.partitions:
            self.topics[row.topic]["replicas"][row.partition] = list(row.replicas)
        return replace(step, status="done", findings=(), progress=replace(step.progress, done=step.progress.partitions))
