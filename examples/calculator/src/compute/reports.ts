// The library's reports on the clusters and plans of a chain. Several answers share each.
import type { Audit, BlastRadius, BrokerDisk, Cluster, Impact, LeaderCanary } from "podstripe";
import { cached } from "./cache.js";
import type { Chain } from "./chain.js";
import { canaryBrokers } from "./pods.js";
import { rackOption, type Step } from "./steps/step.js";

/** Comparing other intervals and pod sizes is the slow part of a blast radius. */
export const NO_WHAT_IF = { whatIf: { intervals: [], podSizes: [] } };

/** Returns undefined if no input lists the topics, or any broker. */
export const auditOf = cached(1, (cluster: Cluster): Audit | undefined =>
  cluster.summary.topics === null || cluster.brokers.length === 0
    ? undefined
    : cluster.audit({ allowEmpty: true, skipRemedies: true }),
);

/** Returns the ids that the cluster has. A broker may exist only after a change. */
export function existing(cluster: Cluster, ids: readonly number[]): number[] {
  const known = new Set(cluster.brokers.map(({ id }) => id));
  return ids.filter((id) => known.has(id));
}

/** Returns undefined without brokers or partitions. */
export const radiusOf = cached(3, (cluster: Cluster, brokerIds: readonly number[]): BlastRadius | undefined =>
  brokerIds.length > 0 && cluster.summary.partitions ? cluster.blastRadius(brokerIds, NO_WHAT_IF) : undefined,
);

export const withFailure = cached(1, (cluster: Cluster, ids: readonly number[]) => cluster.takeDown(ids));

/** Returns undefined if the step moves no existing partition. */
export const impactOf = cached(1, ({ start, plan, moves }: Step, throttle: number | null): Impact | undefined =>
  plan && moves ? start.impact(plan, { throttle, ...rackOption(start) }) : undefined,
);

/** The brokers that get a new build first. */
export interface Canaries {
  /** Without a pod of its own, today's cluster is measured on the brokers of the later one. */
  today: number[];
  after: number[];
  /** Present if the last canary change has chosen a leader canary. */
  leader: LeaderCanary | undefined;
}

export function canariesOf({ today, steps, end }: Chain): Canaries {
  const last = steps.findLast(({ change }) => change.kind === "canary");
  const own = canaryBrokers(today);
  const after = canaryBrokers(end);
  const isOutdated = last?.leaderCanary !== undefined && last.after !== end;
  return {
    today: own.length > 0 ? own : existing(today, after),
    after,
    leader: isOutdated ? leaderCanaryOf(end) : last?.leaderCanary,
  };
}

const leaderCanaryOf = cached(1, (cluster: Cluster) => cluster.rollout({ leaderCanary: true }).leaderCanary);

/** Returns the disks that a plan overfills for good. `after` stops at a full disk, so only the plan says by how much. */
export function overflowsOf({ steps, end }: Chain): BrokerDisk[] {
  const bytes = new Map(auditOf(end)?.disks.map((disk) => [disk.broker, disk.bytesAfter]));
  const disks = steps.flatMap(({ result }) => (result && "disks" in result ? result.disks : []));
  return disks.filter(
    ({ broker, bytesAfter, percentAfterNumber }) => (percentAfterNumber ?? 0) > 100 && bytesAfter === bytes.get(broker),
  );
}
