// The changes that move replicas between brokers, apart from the canary.
import { load, merge, type Cluster, type Plan } from "podstripe";
import type { ChangeOf } from "../../state/changes.js";
import { rejectionText } from "../wording.js";
import { Incomplete, planned, rackOption, type Step } from "./step.js";

export function addStep(before: Cluster, change: ChangeOf<"add">): Step {
  const { count, brokers, rack, pod, diskBytes } = change;
  const known = new Set(before.brokers.map(({ id }) => id));
  const missing = brokers?.filter((id) => !known.has(id));
  const options = { rack: rack || null, pod: pod || null, diskBytes };
  const start = missing?.length === 0 ? before : before.addBrokers(missing ?? count, options);
  const added = start.brokers.map(({ id }) => id).filter((id) => !known.has(id));
  if (!change.fill) return { start, after: asNew(start, brokers?.filter((id) => known.has(id)) ?? []), added };
  const internalTopics = change.internalTopics || null;
  return { ...planned(start, (racks) => start.fill(brokers ?? added, { ...racks, internalTopics })), added };
}

/** Returns a cluster that knows these empty brokers to be new, so that no later change asks whether they were drained. */
function asNew(cluster: Cluster, newBrokers: number[]): Cluster {
  if (newBrokers.length === 0) return cluster;
  return load([cluster, JSON.stringify({ podstripeSnapshot: 6, settings: { rules: [], newBrokers }, unknown: [] })]);
}

export function retireStep(before: Cluster, { brokers, partial }: ChangeOf<"retire">): Step {
  if (brokers.length === 0) throw new Incomplete("Select the brokers to retire.");
  // In newer input, the brokers may already be gone.
  const present = presentIn(before, brokers);
  if (present.length === 0) return { start: before, after: before };
  return planned(before, (options) => before.drain(present, { ...options, partial }));
}

export const holdsReplica = ({ topics }: Cluster, id: number): boolean =>
  topics?.some(({ partitions }) => partitions.some(({ replicas }) => replicas.includes(id))) ?? false;

/** Returns the brokers that are listed or hold a replica. */
export const presentIn = (cluster: Cluster, ids: readonly number[]): number[] =>
  ids.filter((id) => cluster.brokers.some((broker) => broker.id === id) || holdsReplica(cluster, id));

export function rebalanceStep(before: Cluster, change: ChangeOf<"rebalance">): Step {
  const { maxMoves, bytesOnly, partial } = change;
  const internalTopics = change.internalTopics || null;
  return planned(before, (options) => before.rebalance({ ...options, maxMoves, bytesOnly, partial, internalTopics }));
}

/** Returns the plan in a text from any tool. Throws if there is none. */
export function planIn(text: string): Plan {
  const { plan, inputs } = merge({ inputs: [text] });
  const [{ error = null, what = null } = {}] = inputs;
  if (error) throw new Error(rejectionText(error, "a reassignment plan"));
  if (!plan) throw new Error(`this is ${what}, not a plan`);
  return plan;
}

export function pastedStep(before: Cluster, text: string): Step {
  if (text.trim() === "") throw new Incomplete("Paste a plan, or drop its file on the page.");
  const plan = planIn(text);
  // A saved plan also has its goal, and the state that it expects.
  const input = text.includes('"podstripePlan"') ? text : plan;
  const result = before.validate(input, rackOption(before));
  const step = { start: before, after: before.after(input), result, plan: input };
  // Only a plan that changes existing partitions has figures.
  if (result.overview.figures === undefined) return step;
  // This throws for a plan whose cost cannot be estimated, such as one for partitions that do not exist.
  before.impact(input, rackOption(before));
  return { ...step, moves: { plan, rollback: before.rollback(input).plan } };
}
