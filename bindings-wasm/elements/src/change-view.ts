// The view of a planner's result: one topic after the change, with marks for what moves.
import type { Broker, Cluster, PartitionState } from "podstripe";
import { analyse, type Analysis } from "./analysis.js";
import { describeChange, describeConsequence } from "./change-sentence.js";
import { changeOf, type Change, type Move, type PlannerResult } from "./change.js";
import { isLoaded } from "./engine.js";
import { EMPTY, columnsOfRows } from "./grid.js";
import { inRows } from "./in-rows.js";
import type { Contents, Input } from "./input.js";
import { moveOverlay } from "./move-overlay.js";
import { planOf, projected } from "./projection.js";
import { confinedIn, rowsOf, type Assignment } from "./rows.js";
import { missingTopic, needsAnalysis, type Properties, type View } from "./view.js";

/** `given` is the contents of the `brokers` property, if that is a cluster. */
export async function changeView(
  result: PlannerResult | Input,
  given: Contents | undefined,
  properties: Properties,
): Promise<View> {
  const current = given?.current && rowsOf(given.current);
  const cluster = current && (properties.brokers as Cluster);
  const change = changeOf(result, current);
  const topic = properties.topic || (change.moves[0]?.topic ?? [...(current?.keys() ?? [])][0] ?? "");
  const moves = change.moves.filter((move) => move.topic === topic);
  if (current && moves.length === 0 && !current.has(topic)) throw missingTopic(topic);
  const part = { topic, moves, isWhole: Boolean(cluster) };
  if (!cluster && moves.length === 0) return { topic, sentence: describeChange(change, part), grid: EMPTY };

  const brokers = brokersOf(result, change, given?.brokers ?? (properties.brokers as readonly Broker[]));
  let rows = withMoves(current?.get(topic) ?? [], moves);
  let analysis: Analysis | undefined;
  if (needsAnalysis(properties) || properties.pod !== "" || (await isFreeToAnalyse(cluster, properties))) {
    const after = cluster ? await projectedOnce(result, cluster, change, properties) : planOf(change);
    analysis = await analyse({ current: after, brokers, settings: given?.settings }, properties);
    rows = rowsOf(after).get(topic) ?? rows;
  }
  const conditions = analysis?.topics.find((own) => own.topic === topic);
  const columns = columnsOfRows(rows, { pods: conditions?.pods ?? recordedPods(result, topic, rows.length) });
  const { broken } = properties;
  // A pod's share of only the changed partitions would say nothing about its blast radius.
  const consequence = broken.length > 0 || (cluster && properties.pod !== "") ? analysis?.sentence : undefined;
  return {
    topic,
    sentence: consequence ? describeConsequence(change, part, consequence) : describeChange(change, part),
    grid: {
      ...columns,
      rows: inRows(brokers, [...columns.ids, ...moves.flatMap(({ before }) => before ?? [])]),
      broken,
      conditions,
      overlay: moveOverlay({ kind: change.kind, moves }),
    },
  };
}

/** Returns whether the canary and health marks of the cluster after the change need no module to be downloaded. */
async function isFreeToAnalyse(cluster: Cluster | undefined, { engine }: Properties): Promise<boolean> {
  if (!cluster) return false;
  const hasMethods = typeof cluster.after === "function";
  if (engine) return hasMethods || engine.after !== undefined;
  return hasMethods && isLoaded();
}

/** Returns the pod of each column as far as the result records it. A placement does so for its new partitions. */
function recordedPods(result: PlannerResult | Input, topic: string, columns: number): (string | null)[] {
  const added = ("eligible" in result && confinedIn(result, topic)) || [];
  const existing = Array.from({ length: columns - added.length }, () => null);
  return [...existing, ...added];
}

/** Returns the given brokers, and those that only the result knows, such as the new brokers of a planned expansion. */
function brokersOf(result: PlannerResult | Input, { moves }: Change, given: readonly Broker[]): readonly Broker[] {
  const known = new Set(given.map(({ id }) => id));
  const load = "load" in result ? result.load.filter(({ broker }) => !known.has(broker)) : [];
  const brokers = [...given, ...load.map(({ broker, rack, pod }) => ({ id: broker, rack, pod }))];
  if (brokers.length > 0) return brokers;
  return [...new Set(moves.flatMap(({ after }) => after))].map((id) => ({ id }));
}

/** Returns a topic's partitions with the target replicas of the moves, and no claim about the leader or ISR of those. */
function withMoves(rows: readonly PartitionState[], moves: readonly Move[]): readonly PartitionState[] {
  const byId = new Map(rows.map((row) => [row.partition, row]));
  for (const { partition, after } of moves) byId.set(partition, { partition, replicas: after });
  return [...byId.values()];
}

/** The element asks again after every click, and neither a result nor a cluster changes. */
const projections = new WeakMap<object, { cluster: Cluster; after: Assignment }>();

async function projectedOnce(result: object, cluster: Cluster, change: Change, { engine }: Properties) {
  const known = projections.get(result);
  if (known?.cluster === cluster) return known.after;
  const after = await projected(cluster, change, engine);
  projections.set(result, { cluster, after });
  return after;
}
