// Plans a topic under the canary rule. To create it with kafkajs: `await admin.createTopics(call)`.
import { place, toClientCall } from "podstripe";

const brokers = [1, 2, 3, 4, 5, 6].map((id) => ({
  id,
  rack: "abc"[id % 3],
  pod: id <= 3 ? "stable" : "canary",
}));
const placed = place({
  brokers,
  topics: [{ name: "payments", partitions: 4, replicationFactor: 3 }],
  canary: { pod: "canary", interval: 4 },
  seed: 42,
});
const call = toClientCall(placed, "kafkajs", "createTopics");
console.dir(call, { depth: null });
