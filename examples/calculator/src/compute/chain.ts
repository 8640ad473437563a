// Makes the changes in order. Each starts from the result of the one before.
import { PlacementError, type Cluster } from "podstripe";
import type { Change } from "../state/changes.js";
import type { Scenario, Source } from "../state/state.js";
import { contentOf } from "../state/text.js";
import { cached } from "./cache.js";
import { todayOf } from "./cluster.js";
import { mergedOf, textsOf } from "./inputs.js";
import { canaryStep } from "./steps/canary.js";
import { addStep, pastedStep, rebalanceStep, retireStep } from "./steps/moves.js";
import { Incomplete, type Step } from "./steps/step.js";
import { createStep, growStep } from "./steps/topics.js";
import { faultText } from "./wording.js";

export interface Chain {
  today: Cluster;
  /** A step for each change, up to the first that cannot be made. */
  steps: (Step & { change: Change })[];
  /** Why the next change cannot be made. The later ones wait. */
  obstacle?: Obstacle;
  /** The cluster after the last step. */
  end: Cluster;
}

export interface Obstacle {
  message: string;
  /** Whether the change only lacks a value. */
  isIncomplete: boolean;
}

/** Tells the page which change is being planned. */
export type Report = (progress: string) => void;

export async function chainOf({ cluster, changes }: Scenario, report?: Report): Promise<Chain> {
  const { cluster: today } = await todayOf(cluster);
  const chain: Chain = { today, steps: [], end: today };
  for (const [at, change] of changes.entries()) {
    report?.(`change ${at + 1} of ${changes.length}`);
    const step = await stepAfter(chain.end, await withPlanOfInputs(change, cluster));
    if ("message" in step) return { ...chain, obstacle: step };
    chain.steps.push(step);
    chain.end = step.after;
  }
  return chain;
}

/** Returns the cluster that a change starts from, or undefined if an earlier change cannot be made. */
export function clusterBefore({ today, steps }: Chain, at: number): Cluster | undefined {
  return at === 0 ? today : steps[at - 1]?.after;
}

/** Gives a change the plan among the inputs, if it stands for that. */
export async function withPlanOfInputs(change: Change, source: Source): Promise<Change> {
  if (change.kind !== "plan" || change.text !== null || source.kind !== "loaded") return change;
  const { plan } = await mergedOf(textsOf(source.inputs));
  return { ...change, text: plan ? JSON.stringify(plan) : "" };
}

/** It keeps the current step, a pinned one, and the one that an undo returns to. */
const stepAfter = cached(3, async (before: Cluster, change: Change): Promise<Chain["steps"][number] | Obstacle> => {
  try {
    return { ...(await stepOf(before, change)), change };
  } catch (fault) {
    // After an internal error, the worker must be replaced.
    if (fault instanceof PlacementError && fault.code === "INTERNAL_ERROR") throw fault;
    return { message: faultText(fault), isIncomplete: fault instanceof Incomplete };
  }
});

async function stepOf(before: Cluster, change: Change): Promise<Step> {
  switch (change.kind) {
    case "canary":
      return canaryStep(before, change);
    case "add":
      return addStep(before, change);
    case "retire":
      return retireStep(before, change);
    case "rebalance":
      return rebalanceStep(before, change);
    case "create":
      return createStep(before, change);
    case "grow":
      return growStep(before, change);
    case "plan":
      return pastedStep(before, await contentOf(change.text ?? ""));
  }
}
