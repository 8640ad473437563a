// The load of each broker, today and after a task's moves. Runs in a worker.
import type { BalanceStep, BrokerChange, BrokerDisk, Reassigned } from "podstripe";
import type { Cluster, Text } from "../state.js";
import { known } from "./inventory.js";
import { emptyPlan, isPartialView, omissions } from "./omissions.js";
import { fewestMoves } from "./subject.js";

/** The part of a plan that the headline and the picture show. It is ready before the plan's costs are. */
export interface Effect {
  load: BrokerChange[];
  disks: BrokerDisk[];
  /** The brokers whose disks the plan takes over their limit. */
  overfull: number[];
  /** For a rebalance, the balance before and after it. */
  balance?: Record<"before" | "after", BalanceStep>;
  /** Absent if the plan is empty. */
  summary?: Reassigned["summary"];
  hasErrors: boolean;
  /** Whether the planner could not see the whole cluster. */
  isPartial?: boolean;
}

function effectOf(planned: Reassigned | undefined): Effect {
  if (!planned) return { load: [], disks: [], overfull: [], hasErrors: false };
  const [before, after] = [planned.progress?.[0], planned.progress?.at(-1)];
  return {
    load: planned.brokers,
    disks: planned.disks,
    overfull: planned.findings.flatMap(({ code, brokers = [] }) =>
      code === "DISK_FULL" || code === "DISK_NEARLY_FULL" ? brokers : [],
    ),
    balance: before && after && { before, after },
    summary: planned.plan.partitions.length > 0 ? planned.summary : undefined,
    hasErrors: planned.counts.error > 0,
    isPartial: planned.findings.some(isPartialView),
  };
}

export const effect = (cluster: Cluster): Effect => effectOf(fewestMoves(cluster));

/** Returns today's load, and the signs that the input omits some of it. */
export function usage(texts: readonly Text[]): Effect & { omissions: string[] } {
  const { model } = known(texts);
  return { ...effectOf(emptyPlan(model)), omissions: omissions(model).map(({ message }) => message) };
}
