import { balanceLeaders, batches, changeReplicationFactor, diff, drain, elect, fill, fix, isolate, rollback, rollout } from "podstripe";
import type { Batches, BrokerChange, Reassigned, Rollout, TopicConditions } from "podstripe";
import { blastRadius, convert, findStrays, parse, place } from "podstripe";

const brokers = [1, 2, 3, 4].map((id) => ({ id, rack: null, pod: id < 4 ? "stable" : "canary" }));
const current = [{ name: "orders", partitions: [{ partition: 0, replicas: [1, 2] }] }];
const canary = { pod: "canary", interval: 2 };

const planned: Reassigned = isolate({ brokers, current, canary, maxMoves: 10, partial: true });
const change: BrokerChange | undefined = planned.brokers[0];
console.log(planned.verdict, planned.counts.error, planned.summary.replicasAdded, change?.replicasAfter);
for (const answer of [
  drain({ brokers, current, brokerIds: [1] }),
  drain({ brokers, current, pod: "canary", internalTopics: true }),
  fill({ brokers, current, rack: "a", logDirs: null }),
  fix({ brokers, current }),
  changeReplicationFactor({ brokers, current, replicationFactor: 3 }),
  changeReplicationFactor({ brokers, current, replicationFactor: 2, allowFewerReplicas: true, newBrokers: [4] }),
  balanceLeaders({ brokers, current, canary, internalTopics: true }),
]) {
  console.log(answer.unreachable[0]?.pod, answer.remaining, answer.rollback.partitions.length);
}
const parts: Batches = batches({ current, plan: planned.plan, brokers, maxPartitions: 100, isolated: "last" });
console.log(parts.batches[0]?.plan.partitions.length, parts.batches[0]?.bytes, parts.counts.warning);
console.log(rollback({ current, plan: planned.plan }).plan.version, elect({ current }).partitions[0]?.topic);
console.log(diff(current, planned.plan, { brokers, kafkaVersion: "4.2" }).findings[0]?.code);

const order: Rollout = rollout({ brokers, current, canary });
console.log(order.steps[0]?.cannotCreate[0]?.replicationFactor);
const conditions: TopicConditions | undefined = blastRadius({ current, listPartitions: true }).partitions[0];
console.log(conditions?.without[0] === "offline", conditions?.pods[0]);
const best = place({ brokers, topics: [{ name: "t", partitions: 3, replicationFactor: 2 }], bestOf: 10 });
console.log(best.seed);

// What a client describes, and what was parsed, are inputs.
const topics = [{ name: "t", partitions: 3, replicationFactor: 1 }];
const described = { controller: 1, clusterId: "x", brokers: [{ nodeId: 1, host: "k1", port: 9092 }] };
const metadata = { id: "x", brokers: new Map([[1, { host: "k1", port: 9092, rack: null }]]) };
for (const cluster of [described, described.brokers, metadata]) place({ brokers: cluster, topics });
const { logDirs } = parse("{}", { topics: ["orders"], internalTopics: false });
if (logDirs !== undefined) findStrays({ current, logDirs });
fill({ brokers: described, current, brokerIds: [1], logDirs: logDirs ?? null });
console.log(convert("{}", "reassignment", { topics: ["orders"], topic: null }));
place({ brokers, topics, rules: [{ pod: "canary", ranges: [[0, 1]] }] });
