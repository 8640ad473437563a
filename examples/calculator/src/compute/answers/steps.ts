// What the list of changes shows about each, and what their forms need.
import type { Broker, LeaderCanary } from "podstripe";
import type { Outcome } from "../../state/edits.js";
import type { Exempt } from "../../state/fields.js";
import type { Scenario } from "../../state/state.js";
import { chainOf, clusterBefore, type Chain, type Obstacle, type Report } from "../chain.js";
import { canaryBrokers } from "../pods.js";
import { canariesOf } from "../reports.js";
import { worded } from "../wording.js";

export interface StepView {
  /** The brokers that the change starts with. Empty while it waits for an earlier change. */
  brokers: readonly Broker[];
  obstacle?: Obstacle;
  made?: Made;
}

export interface Made extends Outcome {
  /** The headline of the library's result. */
  headline: string | undefined;
  /** Its first error. */
  error: string | undefined;
  hasPlan: boolean;
  /** The pod and the rule that a canary change has resulted in. */
  pod?: { pod: string; brokers: number[]; interval: number | null; exempt: Exempt };
  /** The broker of a leader canary. */
  leader: number | undefined;
}

export async function steps(scenario: Scenario, report?: Report): Promise<StepView[]> {
  const chain = await chainOf(scenario, report);
  // Later changes can lead to another leader canary, and that is the one which a deployment would choose.
  const lastCanary = chain.steps.findLast(({ change }) => change.kind === "canary");
  const { leader } = canariesOf(chain);
  return scenario.changes.map((_, at) => {
    const step = chain.steps[at];
    return {
      brokers: clusterBefore(chain, at)?.brokers ?? [],
      obstacle: at === chain.steps.length ? chain.obstacle : undefined,
      made: step && madeOf(step, step === lastCanary ? leader : undefined),
    };
  });
}

function madeOf(
  { change, start, result, plan, added, total, leaderCanary }: Chain["steps"][number],
  leader?: LeaderCanary,
): Made {
  const error = result?.overview?.risks?.find(({ severity }) => severity === "error");
  const made: Made = {
    headline: result?.overview && worded(result.overview.headline),
    error: error && worded(error.message),
    hasPlan: plan !== undefined,
    added,
    total,
    leader: (leader ?? leaderCanary)?.broker,
  };
  const [rule] = start.rules;
  if (change.kind !== "canary" || leaderCanary || !rule) return made;
  const { topics = [], prefixes = [], internal = false } = rule.exempt ?? {};
  const exempt = { topics, prefixes, internal };
  return { ...made, pod: { pod: rule.pod, brokers: canaryBrokers(start), interval: rule.interval ?? null, exempt } };
}
