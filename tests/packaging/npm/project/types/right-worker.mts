import init, { PlacementError, diff, load, place, toClientCall, toReassignmentJson } from "podstripe/worker";
import type { Cluster, KafkajsCreateTopics, Recommendation } from "podstripe/worker";

await init();
const { signal } = new AbortController();
const cluster: Cluster = await load(["snapshot", "settings"], { signal });
const found: Recommendation = await cluster.recommend({ maxExposurePercent: 5, signal });
const adopted: Cluster = await cluster.adopt(found.choices[0]!, { signal });
const plan = await adopted.isolate();
const placed = await place({ brokers: adopted, topics: [{ name: "t", partitions: 1, replicationFactor: 1 }], signal });

export const texts: string[] = [
  await toReassignmentJson(plan),
  await toReassignmentJson(placed),
  await toReassignmentJson(plan, { allowErrors: true }),
  await cluster.toJson(),
];
export const call: KafkajsCreateTopics = await toClientCall(placed, "kafkajs", "createTopics");
export const counts: (number | undefined)[] = [cluster.brokers.length, (await cluster.topics)?.length];
export const code = (error: unknown) => error instanceof PlacementError && error.code;
await diff(cluster, await adopted.after(plan), null, { signal });
await cluster.drain({ brokerIds: [1], signal });

// @ts-expect-error: an option keeps its type.
await cluster.recommend({ maxExposurePercent: "5" });
// @ts-expect-error: an unknown option is rejected.
await cluster.audit({ unknown: 1 });
// @ts-expect-error: a result is a promise.
export const early: Recommendation = cluster.recommend();
