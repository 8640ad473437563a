// What sets of brokers can hurt.
import type { BlastRadius, Radius } from "podstripe";
import { countOf } from "./condition.js";

export interface Reach extends Pick<BlastRadius, "pods" | "racks"> {
  /** What the broken brokers take with them. */
  broken: (Radius & { goesUnderMinIsr: number }) | null;
}

export const reachOf = ({ pods, racks, radius, partitions }: BlastRadius): Reach => ({
  pods,
  racks,
  broken: radius && { ...radius, goesUnderMinIsr: countOf("goesUnderMinIsr", partitions) },
});
