import { place } from "podstripe";
import { ClusterError, create, load } from "podstripe/kafka";

// The shapes of @platformatic/kafka's declarations.
declare const admin: { createTopics(options: { topics: string[] }): Promise<{ id: string }[]> };
declare const metadata: { brokers: Map<number, { host: string; port: number; rack: string | undefined | null }> };

const topics = [{ name: "orders", partitions: 24, replicationFactor: 3 }];
const cluster = await load(admin, { consumer: undefined, parts: ["brokers", "topics"], racks: { 1: "a" } });
try {
  const { ok, topics: outcomes } = await create(admin, cluster.place(topics, { balance: true }));
  console.log(ok, outcomes[0]?.status === "created");
} catch (error) {
  if (error instanceof ClusterError) console.log(error.code);
}
console.log(place({ brokers: metadata, topics }), cluster.drain({ brokerIds: [1], to: [2] }));
