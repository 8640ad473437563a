// A canary: a pod with its rule and the moves that isolate it, or a leader canary, which moves nothing.
import { PlacementError } from "podstripe";
import type { Cluster, IsolationRule, LeaderCanary, OptionsOf, RecommendRequest, Recommendation } from "podstripe";
import type { ChangeOf } from "../../state/changes.js";
import { cached } from "../cache.js";
import { canaryBrokers, withPod } from "../pods.js";
import { faultText } from "../wording.js";
import { Incomplete, planned, rackOption, type Step } from "./step.js";

type Canary = ChangeOf<"canary">;

/** The interval of KIP-1095's example. */
const USUAL_INTERVAL = 10;

const recommend = (cluster: Cluster, options: OptionsOf<RecommendRequest>): Recommendation =>
  cluster.recommend({ ...rackOption(cluster), ...options });

const unconstrained = cached(3, recommend);

/** The parts of a change that a recommendation must respect. It chooses the brokers and the interval itself. */
export type Wishes = Pick<Canary, "maxExposure" | "exempt">;

export function recommendationFor(cluster: Cluster, { maxExposure, exempt }: Wishes): Recommendation {
  if (cluster.summary.topics === null) throw new Incomplete("Load the cluster's topics first.");
  return unconstrained(cluster, { maxExposurePercent: maxExposure, exempt });
}

/** A leader canary has no rule, so the topics that stay out of a pod do not affect it. */
export const leaderCanaryFor = (cluster: Cluster, { maxExposure }: Wishes): LeaderCanary | undefined =>
  recommendationFor(cluster, { maxExposure, exempt: null }).leaderCanary;

export function canaryStep(before: Cluster, change: Canary): Step {
  const isOpen = change.brokers === null && change.size === null && change.interval === null;
  if (change.way === "leader") return leaderStep(before, change);
  if (!isOpen) return isolated(withSelection(before, change), change);
  if (before.rules.length > 0) return isolated(before, change);

  const found = recommendationFor(before, change);
  const [best] = found.choices;
  if (change.way === null && found.leaderCanary && (found.prefersLeaderCanary || !best))
    return leaderStep(before, change);
  if (!best) throw new Error(obstaclesOf(found));
  return isolated(before.adopt(best), change);
}

function leaderStep(cluster: Cluster, change: Canary): Step {
  const leaderCanary = leaderCanaryFor(cluster, change);
  if (!leaderCanary) throw new Error("a leader canary needs at least three live brokers");
  return { start: cluster, after: cluster, leaderCanary };
}

const isolated = (start: Cluster, { partial, internalTopics }: Canary): Step =>
  planned(start, (options) => start.isolate({ ...options, partial, internalTopics }));

/** Returns the cluster with the pod and the rule of the change. */
function withSelection(before: Cluster, change: Canary): Cluster {
  const { brokers, size, interval, pod, exempt } = change;
  if (brokers?.length === 0) throw new Incomplete("Select the brokers of the pod.");
  if (brokers) {
    // What the change leaves open is as in the cluster's rule, or else as in a recommendation.
    const usual = (): Pick<IsolationRule, "pod" | "exempt"> => before.rules[0] ?? recommendationFor(before, change);
    const rule = {
      pod: pod ?? usual().pod,
      interval: interval ?? before.rules[0]?.interval ?? USUAL_INTERVAL,
      exempt: exempt ?? usual().exempt,
    };
    return withPod(before, rule, brokers);
  }
  // The user has asked for this interval, so its exposure is no obstacle.
  const maxExposurePercent = interval === null ? change.maxExposure : 100;
  const found = recommend(before, { pod, podSize: size, interval, exempt, maxExposurePercent });
  const choice = found.choices[0] ?? found.nearest;
  if (!choice) throw new Error(obstaclesOf(found));
  return before.adopt(choice);
}

/** Returns why no pod works. */
export function obstaclesOf({ findings, overview }: Recommendation): string {
  const errors = findings.filter(({ code, severity }) => severity === "error" || code === "NO_WORKING_POD");
  return errors.length > 0 ? errors.map(({ message }) => message).join("; ") : overview.headline;
}

/** Returns why `recommend` would not offer the cluster's pod. The user may still select it. */
export const obstaclesOfPod = cached(1, (cluster: Cluster): string[] => {
  const { pod, interval, exempt = {} } = cluster.rules[0] ?? {};
  const include = canaryBrokers(cluster);
  try {
    // The cluster's own rule would be judged in place of the selection.
    const selection = { pod, interval, exempt, include, podSize: include.length, canary: { interval: 0 } };
    const found = recommend(cluster, { ...selection, maxExposurePercent: 100 });
    return found.choices.length > 0 ? [] : [`this pod does not work: ${obstaclesOf(found)}`];
  } catch (fault) {
    if (!(fault instanceof PlacementError) || fault.code === "INTERNAL_ERROR") throw fault;
    return [`this pod does not work: ${faultText(fault)}`];
  }
});
