// The risks that follow from a list of changes, and that no single call of the library can give.
import type { Cluster, LeaderCanary } from "podstripe";
import type { Risk } from "podstripe-elements/data";
import type { ChangeOf } from "../state/changes.js";
import type { Exempt } from "../state/fields.js";
import { brokersNamed, firstOf } from "../words.js";
import { clusterBefore, type Chain } from "./chain.js";
import { auditOf } from "./reports.js";
import { obstaclesOfPod } from "./steps/canary.js";
import { holdsReplica, presentIn } from "./steps/moves.js";
import type { Step } from "./steps/step.js";

const MOVES_TWICE = "this may move data that an earlier change has moved; another order may copy more or less";
const PUBLISHES = "the export publishes other pods or another rule, which then apply to every operator";

export function risksInChain(chain: Chain, step: Chain["steps"][number]): Risk[] {
  const { change } = step;
  const at = chain.steps.indexOf(step);
  const before = clusterBefore(chain, at) ?? step.start;
  const warnings: string[] = [];
  if (change.kind === "canary" && change.brokers && !step.leaderCanary) warnings.push(...obstaclesOfPod(step.start));
  if (change.kind === "canary" && change.exempt) warnings.push(...ofExemptions(chain.end, change.exempt));
  if (change.kind === "canary" && change.exempt && step.leaderCanary)
    warnings.push(...ofLeaderCanary(step.leaderCanary, change.exempt));
  if (change.kind === "add") warnings.push(...ofAddition(before, change));
  if (change.kind === "retire") warnings.push(...ofRetirement(before, chain.end, change), ...unlistedLogs(step));
  const risks = warnings.map((text): Risk => ({ kind: "warning", text }));
  const followsMoves = chain.steps.slice(0, at).some(({ moves }) => moves);
  if (change.kind === "canary" && step.moves && followsMoves) risks.push({ kind: "info", text: MOVES_TWICE });
  // For another change, the rule comes from an older link, and nobody has asked to publish it.
  const isIntended = change.kind === "canary" || change.kind === "add";
  if (publishes(chain.steps, at)) risks.push({ kind: isIntended ? "warning" : "error", text: PUBLISHES });
  return risks;
}

/** A leader canary has no rule, so it may be chosen to lead a topic that the user wants to keep out. */
function ofLeaderCanary({ partitions }: LeaderCanary, { topics, prefixes }: Exempt): string[] {
  const led = new Set(partitions.map(({ topic }) => topic));
  const names = [...led].filter((name) => topics.includes(name) || prefixes.some((prefix) => name.startsWith(prefix)));
  if (names.length === 0) return [];
  return [
    `the topics to keep out apply only to a pod, so this leader canary would lead ${firstOf(names, 6)}; ` +
      "to prevent that, exempt them when you run podstripe deploy",
  ];
}

function ofAddition(cluster: Cluster, change: ChangeOf<"add">): string[] {
  const { brokers } = cluster;
  const warnings: string[] = [];
  const racks = [...new Set(brokers.flatMap(({ rack }) => rack ?? []))].sort();
  if (change.rack !== "" && racks.length > 0 && !racks.includes(change.rack)) {
    warnings.push(`rack ${change.rack} is new, so check its spelling; the cluster has ${firstOf(racks, 6)}`);
  }
  const isInUse = (id: number): boolean => brokers.some((broker) => broker.id === id) && holdsReplica(cluster, id);
  const used = change.brokers?.filter(isInUse) ?? [];
  if (used.length > 0)
    warnings.push(`the cluster already has replicas on ${brokersNamed(used)}; remove this change if it is done`);
  return warnings;
}

function ofExemptions({ topics }: Cluster, exempt: Exempt): string[] {
  const names = topics?.map(({ name }) => name) ?? [];
  const unknown = [
    ...exempt.topics.filter((name) => !names.includes(name)),
    ...exempt.prefixes.filter((prefix) => !names.some((name) => name.startsWith(prefix))).map((prefix) => `${prefix}*`),
  ];
  return unknown.length > 0 ? [`no topic matches ${firstOf(unknown)}, so check the topics to keep out of the pod`] : [];
}

function ofRetirement(before: Cluster, end: Cluster, { brokers }: ChangeOf<"retire">): string[] {
  const warnings: string[] = [];
  const present = presentIn(before, brokers);
  const gone = brokers.filter((id) => !present.includes(id));
  if (gone.length > 0) warnings.push(`the cluster has no ${brokersNamed(gone)}; remove this change if it is done`);
  // The plan may be partial, or a later change may use the brokers again.
  const used = auditOf(end)?.load.filter(({ broker, replicas }) => replicas > 0 && brokers.includes(broker)) ?? [];
  if (used.length > 0) {
    const named = brokersNamed(used.map(({ broker }) => broker));
    warnings.push(`replicas are on ${named} after the last change, so they cannot be stopped`);
  }
  return warnings;
}

/** If such logs are not leftovers, their replicas are lost with the brokers. The page folds notes, so these are warnings. */
const unlistedLogs = ({ result }: Step): string[] =>
  result?.notes?.filter(({ code }) => code === "LISTING_MAY_BE_PARTIAL").map(({ message }) => message) ?? [];

/** Returns whether the cluster has published other pods or another rule than a step needs. */
export function publishes(steps: readonly Step[], at: number): boolean {
  const [earlier, own] = [steps[at - 1], steps[at]].map((step) => step?.start);
  if (!own?.summary.settings?.published?.rules.length) return false;
  if (!earlier) return own.summary.conflict !== undefined;
  const keyOf = ({ rules, brokers }: Cluster): string =>
    JSON.stringify([rules, brokers.map(({ id, pod }) => [id, pod])]);
  return keyOf(earlier) !== keyOf(own);
}
