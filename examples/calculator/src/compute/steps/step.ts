// The result of one change.
import type { Cluster, LeaderCanary, Placement, Plan, PlanInput, Reassigned, Validation } from "podstripe";

export interface Step {
  /** The cluster that the plan is for. It has the change's brokers, pods and rule, but no replica has moved. */
  start: Cluster;
  after: Cluster;
  /** The result of the library's call, if the change needed one. */
  result?: Reassigned | Placement | Validation;
  /** Absent if no partition changes. */
  plan?: PlanInput;
  /** Absent unless the plan moves existing partitions. */
  moves?: { plan: Plan; rollback: Plan };
  placement?: Placement;
  /** The ids of the brokers that the change adds. */
  added?: number[];
  /** The partition count of the topic that the change grows. */
  total?: number;
  leaderCanary?: LeaderCanary;
}

/** Thrown for a change that lacks a value which only the user can give. The page shows it as a hint. */
export class Incomplete extends Error {}

/** Returns whether plans ignore racks only because none is known. The command would refuse to make them. */
export const ignoresRacks = ({ summary, brokers }: Cluster): boolean =>
  summary.settings?.rackAware !== false && brokers.every(({ rack }) => rack === undefined);

/** Returns the option with which a cluster without any known rack can still be planned for. */
export const rackOption = (cluster: Cluster): { rackAware?: false } =>
  ignoresRacks(cluster) ? { rackAware: false } : {};

/** Returns the step of a planner, which `plan` calls with the options about racks. */
export function planned(start: Cluster, plan: (options: { rackAware?: false }) => Reassigned): Step {
  const { partitions } = start.summary;
  if (partitions === null) throw new Incomplete("Load the cluster's topics first.");
  if (partitions === 0) return { start, after: start };
  const result = plan(rackOption(start));
  if (result.plan.partitions.length > 0) {
    const moves = { plan: result.plan, rollback: result.rollback };
    return { start, after: start.after(result), result, plan: result, moves };
  }
  if (result.counts.error === 0) return { start, after: start.after(result), result };
  const isReason = ({ severity, message }: { severity: string; message: string }): boolean =>
    severity === "error" || message.startsWith("no plan is returned");
  throw new Error(
    result.overview.risks
      ?.filter(isReason)
      .map(({ message }) => message)
      .join("; "),
  );
}
