// Turns a sample, a design or loaded input into a cluster. Nothing after this depends on which it was.
import { load, type Cluster } from "podstripe";
import { zonesOf } from "../state/design.js";
import { designOf, type Source } from "../state/state.js";
import { cachedByValue } from "./cache.js";
import { snapshotOf } from "./designed.js";
import { withDiskSize } from "./disks.js";
import { clusterOfInputs, described, mergedInputsOf } from "./inputs.js";
import { membersOf, withPod } from "./pods.js";
import { worded } from "./wording.js";

export interface Today {
  cluster: Cluster;
  /** Whether the rule is the one that an older link assumed. */
  isAssumed: boolean;
  /** How loaded settings differ from the published ones, which are used in their place. */
  outdated: string | undefined;
}

/** It keeps two clusters, because a pinned design may differ from the current one. */
export const todayOf = cachedByValue(2, async (source: Source): Promise<Today> => {
  const given = await clusterOf(source);
  const outdated = given.summary.conflict;
  let cluster = outdated === undefined ? given : asPublished(given);
  if (source.kind === "loaded" && source.diskBytes !== null) cluster = withDiskSize(cluster, source.diskBytes);
  const assumed = withAssumedRule(cluster, source);
  return { cluster: assumed, isAssumed: assumed !== cluster, outdated };
});

async function clusterOf(source: Source): Promise<Cluster> {
  if (source.kind === "loaded") return clusterOfInputs(source.inputs, source.minIsr);
  const design = designOf(source);
  // A design has dedicated controllers.
  return load(snapshotOf(design), { canary: design.rule, minInsyncReplicas: design.minIsr, voters: [] });
}

/** Returns the cluster with its published pods and rules. `apply` would reject a plan for any others. */
function asPublished(cluster: Cluster): Cluster {
  const { rules = [], pods = {} } = cluster.summary.settings?.published ?? {};
  const podOf = new Map(Object.entries(pods).flatMap(([pod, ids]) => ids.map((id) => [id, pod] as const)));
  const labels = new Map(cluster.brokers.map(({ id }) => [id, podOf.get(id) ?? null]));
  return load(cluster, { canary: { interval: 0, exempt: {} }, rules, pods: labels });
}

function withAssumedRule(cluster: Cluster, { assumed }: Source): Cluster {
  if (!assumed) return cluster;
  const { brokers, ...rule } = assumed;
  const known = new Set(cluster.brokers.map(({ id }) => id));
  const members = brokers?.filter((id) => known.has(id)) ?? membersOf(cluster, rule.pod);
  if (members.length === 0) return cluster;
  if (brokers) return withPod(cluster, rule, members);
  const [own, other] = cluster.rules;
  // Those versions could not express several rules, or one without an interval, and then used the cluster's.
  if (other || (own && !own.interval)) return cluster;
  const { topics = [], prefixes = [], internal = false } = own?.exempt ?? {};
  const isSame = JSON.stringify({ topics, prefixes, internal }) === JSON.stringify(rule.exempt);
  return isSame && own?.pod === rule.pod && own.interval === rule.interval ? cluster : load(cluster, { canary: rule });
}

/** What the page says about the cluster itself. */
export interface Inventory {
  brokers: number;
  racks: number;
  topics: number | null;
  partitions: number | null;
  /** The rule that an older link assumed, if it applies. */
  assumed: { interval: number; brokers: number[] } | undefined;
  inputs: { what: string; fault: string | undefined }[];
  /** The facts that no input has. */
  missing: Fact[];
  /** Whether a topic does not show its `min.insync.replicas`. */
  lacksMinIsr: boolean;
  /** Whether the sizes of replicas are known, but no disk's size is. */
  lacksDiskSize: boolean;
  /** Whether a plan is among the inputs, beside the topics that it is for. */
  hasPlan: boolean;
}

export type Fact = "topics" | "brokers" | "sizes";

export async function inventory(source: Source): Promise<Inventory> {
  const { cluster, isAssumed } = await todayOf(source);
  const { brokers, topics, partitions, sizes } = cluster.summary;
  const merged = source.kind === "loaded" ? await mergedInputsOf(source.inputs) : undefined;
  const missing: Fact[] = [];
  if (topics === null) missing.push("topics");
  if (!merged?.brokersListed || brokers.some(({ rack }) => rack === undefined)) missing.push("brokers");
  if (sizes === 0 && partitions !== 0) missing.push("sizes");
  const [rule] = cluster.rules;
  return {
    brokers: brokers.length,
    racks: zonesOf(brokers),
    topics,
    partitions,
    assumed: isAssumed ? { interval: rule?.interval ?? 0, brokers: membersOf(cluster, rule?.pod) } : undefined,
    inputs:
      merged?.inputs.map((own) => ({
        what: described(own),
        fault: own.error ? worded(own.error.message) : undefined,
      })) ?? [],
    missing: merged ? missing : [],
    lacksMinIsr: (merged?.topicsWithoutMinIsr ?? 0) > 0,
    // Parsing the snapshot of a large cluster takes seconds, so it is searched.
    lacksDiskSize: sizes > 0 && merged?.snapshot.includes('"disks":[') === false,
    hasPlan: Boolean(merged?.plan?.partitions.length) && merged?.inputs.some((own) => own.topics !== null) === true,
  };
}
