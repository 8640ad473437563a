import podstripe = require("podstripe");
import init, { PlacementError, type Placement } from "podstripe";
import native = require("podstripe-node");
import { ClusterError } from "podstripe/kafka";
import { place } from "podstripe/place";
import { load } from "podstripe/worker";

const request: podstripe.PlaceRequest = {
  brokers: [{ id: 1, rack: null }],
  topics: [{ name: "orders", partitions: 1, replicationFactor: 1 }],
};

async function main(): Promise<void> {
  await init();
  const cluster = await load(request.brokers);
  const placements: Placement[] = [native.place(request), place(request), await cluster.place(request.topics)];
  console.log(...placements.map((placed) => podstripe.toReplicaAssignment(placed)), ClusterError.name);
  try {
    // @ts-expect-error: the declarations are not `any`.
    place({ brokers: request.brokers });
  } catch (error) {
    if (error instanceof PlacementError) console.log(error.code);
  }
}
void main();
