// The recommended canary pods, and the outcome of the selected one. Runs in a worker.
import { PlacementError } from "podstripe";
import type { OptionsOf, RecommendRequest, Recommendation, RecommendedChoice } from "podstripe";
import { memo } from "podstripe-elements/data";
import { ownExemptions } from "../my-cluster/exemptions.js";
import type { Cluster } from "../state.js";
import { current, type Subject } from "./subject.js";

export interface Outcome {
  /** Null if the selection cannot be planned. */
  choice: RecommendedChoice | null;
  /** The reasons why the selection does not work. */
  obstacles: string[];
}

const search = (cluster: Cluster, options: OptionsOf<RecommendRequest>): Recommendation =>
  current(cluster).model.recommend({
    pod: cluster.pod,
    exempt: ownExemptions(cluster),
    maxExposurePercent: cluster.maxExposure,
    minInsyncReplicas: cluster.minIsr || null,
    ...options,
  });

export const recommended = (cluster: Cluster): Recommendation => search(cluster, {});

/** Returns the best brokers for one point of the chart. */
export const recommendedAt = ({ cluster, interval }: { cluster: Cluster; interval: number }): Recommendation =>
  search(cluster, { interval });

/** Returns the best pod for a designed rule: one of the designed size, or else of any size. */
export function designedPod({ cluster, podSize }: { cluster: Cluster; podSize: number }): RecommendedChoice | null {
  const { topics } = current(cluster);
  const rule = { interval: cluster.interval, maxExposurePercent: 100 };
  // Without topics, the brokers and their racks decide. That also works if no topic is long enough for a canary.
  const attempts = topics.length > 0 ? [{ podSize }, {}] : [];
  for (const options of [...attempts, { podSize, current: [] }, { current: [] }]) {
    try {
      const [best] = search({ ...cluster, canary: null }, { ...rule, ...options }).choices;
      if (best) return best;
    } catch (fault) {
      if (!(fault instanceof PlacementError)) throw fault;
    }
  }
  return null;
}

export const outcome = (cluster: Cluster): Outcome => outcomeOf(current(cluster));

export const outcomeOf = memo(({ model, settings, canary }: Subject): Outcome => {
  const { brokers, minInsyncReplicas } = settings;
  const { pod, interval, exempt } = canary;
  const include = brokers.filter((broker) => broker.pod === pod).map(({ id }) => id);
  if (include.length === 0) return { choice: null, obstacles: ["no broker is in the canary pod"] };
  if (interval === 0) return { choice: null, obstacles: ["with an interval of 0, there are no canary partitions"] };
  try {
    const selection = { pod, interval, exempt, include, podSize: include.length };
    const { choices, nearest, findings } = model.recommend({
      ...selection,
      // A loaded rule would come first, with its own exemptions.
      rules: [],
      maxExposurePercent: 100,
      minInsyncReplicas,
    });
    const obstacles = findings.filter(({ severity }) => severity === "error").map(({ message }) => message);
    return { choice: choices[0] ?? nearest, obstacles };
  } catch (fault) {
    if (!(fault instanceof PlacementError)) throw fault;
    return { choice: null, obstacles: [fault.message.replace(/^include: /, "")] };
  }
});
