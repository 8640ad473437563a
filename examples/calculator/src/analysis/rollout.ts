// The order in which a new build comes to a subject's brokers, and what each step can reach.
import { load } from "podstripe";
import type { Canary, Radius, Rollout } from "podstripe";
import { isolatedIn, type Isolated } from "./isolated.js";
import { placed } from "./placed.js";
import { ruleOf } from "./request.js";
import type { Cluster, Setting } from "../state.js";
import { viewed } from "./subject.js";
import type { Step } from "../workers/step.js";

export interface RolledOut extends Omit<Rollout, "steps" | "notes"> {
  canary: Canary;
  isolated: Isolated;
  steps: RolloutStep[];
}

export type Reach = Pick<Radius, "hosted" | "belowMinIsr" | "offline">;

export type RolloutStep = Rollout["steps"][number] & {
  /** While the brokers of this step are down. */
  meanwhile: Reach;
  /** If the new build fails on all brokers that have it after this step. */
  soFar: Reach;
};

/** `atOnce` is the number of brokers that may be down together, or 0 for as many as the topics allow. */
export function rolledOut(
  { of, atOnce }: { of: Setting | Cluster; atOnce: number },
  step: (step: Step) => void,
): RolledOut {
  const { model, settings, canary } =
    "texts" in of
      ? viewed(of)
      : {
          // A design has dedicated controllers, and all of its replicas are in sync.
          model: load(null, { brokers: of.brokers, current: [], voters: [] }).after(placed(of)),
          ...ruleOf(of),
          settings: { ...ruleOf(of), minInsyncReplicas: of.minIsr },
        };
  const { notes: _notes, ...order } = model.rollout({ ...settings, atOnce: atOnce === 0 ? null : atOnce });
  const reachOf = (brokerIds: number[]): Reach => {
    const { radius } = model.blastRadius({ ...settings, brokerIds, whatIf: { intervals: [], podSizes: [] } });
    if (!radius) throw new Error("no blast radius was returned for these brokers");
    const { hosted, belowMinIsr, offline } = radius;
    return { hosted, belowMinIsr, offline };
  };
  const renewed: number[] = [];
  const steps = order.steps.map((own, at) => {
    step({ done: at, of: order.steps.length, words: `step ${at + 1} of ${order.steps.length}` });
    renewed.push(...own.brokers);
    return { ...own, meanwhile: reachOf(own.brokers), soFar: reachOf(renewed) };
  });
  return { ...order, steps, canary, isolated: isolatedIn({ model, settings }) };
}
