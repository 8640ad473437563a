// The order in which a new build comes to a subject's brokers, and what each step can reach.
import { blastRadius, rollout } from "podstripe";
import type { Radius, Rollout } from "podstripe";
import { isolatedOf, type Isolated } from "./isolated.js";
import { subjectOf, type Asked, type Subject } from "./subject.js";
import type { Step } from "./worker.js";

export interface RolledOut extends Omit<Rollout, "steps" | "notes"> {
  subject: Pick<Subject, "name" | "canary">;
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

/** `atOnce`: how many brokers may be down together; 0: as many as the topics allow. */
export const rolledOut = ({ state, atOnce }: { state: Asked; atOnce: number }, step: (step: Step) => void): RolledOut =>
  rolloutOf(subjectOf(state), atOnce, step);

export function rolloutOf(subject: Subject, atOnce: number, step: (step: Step) => void): RolledOut {
  const { name, brokers, topics: current, canary, minIsr: minInsyncReplicas } = subject;
  const shared = { brokers, current, canary, minInsyncReplicas };
  const { notes: _notes, ...order } = rollout({ ...shared, atOnce: atOnce === 0 ? null : atOnce });
  const reachOf = (brokerIds: number[]): Reach => {
    const { radius } = blastRadius({ ...shared, brokerIds, whatIf: { intervals: [], podSizes: [] } });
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
  return { ...order, steps, subject: { name, canary }, isolated: isolatedOf(subject) };
}
