import { readFileSync } from "node:fs";
import * as whole from "podstripe";
import * as placer from "podstripe/place";

const { brokers } = whole.readBrokers(readFileSync(process.argv[2], "utf8"));
const topics = [{ name: "orders", partitions: 4, replicationFactor: 3 }];
for (const { place, toReplicaAssignment } of [whole, placer]) {
  process.stdout.write(`${toReplicaAssignment(place({ brokers, topics, seed: 42 }))}\n`);
}
