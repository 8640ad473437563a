// @ts-check
// Loads a cluster, plans its isolation, and shows what a bad canary build could reach afterwards.
import { readFileSync } from "node:fs";
import { load } from "podstripe";

const snapshot = readFileSync("examples/data/kafka-4.4/cluster.json");

const pods = { stable: [0, 1, 2], canary: [3, 4, 5] };
const cluster = load(snapshot, { pods, canary: { pod: "canary", interval: 5 } });
const plan = cluster.isolate({ internalTopics: true });
console.log(`audit: ${cluster.audit().verdict}; ${plan.moves.length} partitions to move`);
for (const [when, state] of Object.entries({ today: cluster, "after the plan": cluster.after(plan) })) {
  const { radius } = state.blastRadius({ pod: "canary" });
  console.log(`${when}: ${radius?.hosted.percent}% of the partitions are on the canary pod`);
}
