// The canary pod of a cluster, and the cluster with another one.
import type { Cluster, IsolationRule, RecommendedChoice } from "podstripe";
import { brokersNamed } from "../words.js";
import { withMembers } from "./place-request.js";

export const membersOf = (cluster: Cluster, pod: string | undefined): number[] =>
  pod === undefined ? [] : cluster.brokers.filter((broker) => broker.pod === pod).map(({ id }) => id);

/** Returns the brokers in the pod of the cluster's first rule. */
export const canaryBrokers = (cluster: Cluster): number[] => membersOf(cluster, cluster.rules[0]?.pod);

/** Returns the cluster with this rule, and exactly these brokers in its pod. No replica moves. */
export function withPod(cluster: Cluster, rule: IsolationRule, members: readonly number[]): Cluster {
  const known = new Set(cluster.brokers.map(({ id }) => id));
  const unknown = members.filter((id) => !known.has(id));
  if (unknown.length > 0) throw new Error(`the cluster has no ${brokersNamed(unknown)}`);
  const pods = withMembers(cluster.brokers, rule.pod, members).map(({ id, pod }) => [id, pod]);
  // `adopt` reads only these two fields.
  return cluster.adopt({ podsJson: JSON.stringify(Object.fromEntries(pods)), rule } as RecommendedChoice);
}
