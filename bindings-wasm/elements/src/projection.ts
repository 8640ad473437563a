// The topics of a cluster after a change.
import type { Cluster, PartitionState, Plan } from "podstripe";
import type { Change } from "./change.js";
import { defaultEngine } from "./engine.js";
import type { Engine } from "./index.js";
import { contentsOf } from "./input.js";
import type { Assignment } from "./rows.js";

export function planOf({ moves }: Change): Plan {
  return {
    version: 1,
    partitions: moves.map(({ topic, partition, after }) => ({ topic, partition, replicas: after })),
  };
}

/** Returns the cluster's topics once the change has completed. podstripe decides which replicas are then in sync. */
export async function projected(cluster: Cluster, change: Change, engine: Engine | undefined): Promise<Assignment> {
  if (change.kind === "election") return elected(contentsOf(cluster).current ?? [], change);
  const plan = planOf(change);
  if (typeof cluster.after === "function") return contentsOf(cluster.after(plan)).current ?? [];
  const after = engine?.after ? engine.after(cluster, plan) : defaultEngine.after(cluster, plan);
  return contentsOf(await after).current ?? [];
}

function elected(current: Assignment, { moves }: Change): Assignment {
  // Only a list of topics has leaders.
  if (!("length" in current)) return current;
  const listed = new Set(moves.map(({ topic, partition }) => `${topic}-${partition}`));
  return current.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((row) => (listed.has(`${topic.name}-${row.partition}`) ? withLeader(row) : row)),
  }));
}

/** Kafka elects the preferred leader only if it is in sync. */
function withLeader(row: PartitionState): PartitionState {
  const [preferred] = row.replicas;
  return preferred === undefined || row.isr?.includes(preferred) === false ? row : { ...row, leader: preferred };
}
