import { load, toClientCall, type Cluster, type KafkajsReassignments, type Reassigned } from "podstripe";
import * as worker from "podstripe/worker";

const rule = { pod: "canary", interval: 10 };
const topic = { name: "orders", partitions: 4 };
const cluster = load("snapshot", { rules: rule, retiring: 3, groups: { id: "billing", topics: ["orders"] } });
load("brokers", "topics");
load("brokers", "topics", { rules: rule });

export const plans: Reassigned[] = [
  cluster.drain([3]),
  cluster.drain(3, { to: new Set([4, 5]), topics: "orders" }),
  cluster.drain({ brokerIds: 3 }),
  cluster.fill("3,4"),
  cluster.balanceLeaders(),
  cluster.balanceLeaders(3),
  cluster.isolate({ rules: rule, excludeTopics: "orders" }),
];
cluster.createStep(cluster.place(topic, { excludeBrokers: 3 }));
cluster.addPartitions("orders", { totalPartitions: 9 });
export const moves: KafkajsReassignments = toClientCall(cluster.drain(3), "kafkajs", "alterPartitionReassignments");
export const released: Parameters<Cluster["drain"]>[0] = { pod: "canary" };

const { signal } = new AbortController();
const remote = await worker.load("snapshot", { rules: rule, signal });
export const promised: Reassigned[] = [
  await remote.drain([3], { maxMoves: 5, signal }),
  await remote.drain({ brokerIds: 3, signal }),
  await remote.isolate({ rules: rule }, { signal }),
];
await remote.addPartitions("orders", { totalPartitions: 9 });
await remote.place(topic);

// @ts-expect-error: brokers must be selected.
cluster.drain();
// @ts-expect-error: brokers are selected in one way only.
cluster.drain([3], { pod: "canary" });
// @ts-expect-error: a topic's name is no number.
cluster.isolate({ topics: 3 });
// @ts-expect-error: an id is no boolean.
await remote.drain(true);
export const lowered: Reassigned = cluster.changeReplicationFactor(2, { allowFewerReplicas: true, newBrokers: 4 });
