// The load of each broker, today and after a task's moves. Runs in a worker.
import type { Reassigned } from "podstripe";
import { withoutUnshown } from "podstripe-elements/data";
import type { PlanResult } from "podstripe-elements/plan";
import type { Cluster, Text } from "../state.js";
import { known } from "./inventory.js";
import { emptyPlan, omissions } from "./omissions.js";
import { fewestMoves } from "./subject.js";

/** The part of a plan that the headline and the picture show. It is ready before the plan's costs are. */
export interface Effect {
  result: PlanResult;
  /** Absent if the plan is empty. */
  summary?: Reassigned["summary"];
  /** The headline of the planner's overview. */
  headline?: string;
}

function effectOf(planned: Reassigned | undefined): Effect {
  if (!planned) return { result: { load: [] } };
  return {
    result: withoutUnshown(planned),
    summary: planned.plan.partitions.length > 0 ? planned.summary : undefined,
    headline: planned.overview.headline,
  };
}

export const effect = (cluster: Cluster): Effect => effectOf(fewestMoves(cluster));

/** Returns today's load, and the signs that the input omits some of it. */
export function usage(texts: readonly Text[]): Effect & { omissions: string[] } {
  const { model } = known(texts);
  return { ...effectOf(emptyPlan(model)), omissions: omissions(model).map(({ message }) => message) };
}
