// The picture: the load of each broker, or the partitions of one topic.
import { blastRadius, type Broker, type Cluster, type LeaderCanary, type TopicState } from "podstripe";
import { betweenAudits, columnsOfRows } from "podstripe-elements/data";
import type { PlanResult } from "podstripe-elements/plan";
import type { Scenario, View } from "../../state/state.js";
import { chainOf, type Chain, type Report } from "../chain.js";
import { NO_WHAT_IF, auditOf, canariesOf, existing, overflowsOf, withFailure } from "../reports.js";
import { hostedColumns, type Diagram } from "./diagram.js";

export type PictureQuestion = Scenario & View;

export interface Picture {
  /** The brokers at the selected time. */
  brokers: readonly Broker[];
  /** The name of the canary pod. */
  pod: string | undefined;
  /** For the picture of the brokers. */
  load?: PlanResult;
  /** For the picture of a topic. After the changes, today's diagram comes first. `leader` is a leader canary. */
  partitions?: { topic: string; diagrams: Diagram[]; leader?: number };
}

export async function picture(question: PictureQuestion, report?: Report): Promise<Picture> {
  const chain = await chainOf(question, report);
  const shown = question.time === "after" ? chain.end : chain.today;
  const common = { brokers: shown.brokers, pod: shown.rules[0]?.pod };
  if (question.picture === "brokers") return { ...common, load: loadOf(chain, shown, question) };
  return { ...common, partitions: partitionsOf(chain, shown, question) };
}

/** Returns the names of the topics after all changes, which fields suggest. */
export async function topicNames(scenario: Scenario): Promise<string[]> {
  return (await chainOf(scenario)).end.topics?.map(({ name }) => name) ?? [];
}

function loadOf(chain: Chain, shown: Cluster, { failed }: View): PlanResult {
  const { today } = chain;
  const down = existing(shown, failed);
  const after = auditOf(down.length > 0 ? withFailure(shown, down) : shown);
  if (!after) return { load: [] };
  const before = auditOf(today);
  // A failure is drawn on its own, so that the picture shows one thing at a time.
  if (!before || shown === today || down.length > 0) return betweenAudits(after, after);
  return betweenAudits(before, after, overflowsOf(chain));
}

function partitionsOf(chain: Chain, shown: Cluster, view: View): Picture["partitions"] {
  const name = topicOf(chain, shown, view.topic);
  if (name === undefined) return undefined;
  const canaries = canariesOf(chain);
  const leader = view.failed.length === 0 ? canaries.leader : undefined;
  const times = view.time === "after" && view.failed.length === 0 ? (["today", "after"] as const) : [view.time];
  const diagrams = times.flatMap((time) => {
    const cluster = time === "after" ? chain.end : chain.today;
    const stored = cluster.topics?.find((own) => own.name === name);
    if (!stored) return [];
    const topic = leader && time === "after" ? duringSoak(stored, leader) : stored;
    const diagram = diagramOf(cluster, topic, existing(cluster, view.failed));
    const exposed = leader ? ledColumns(topic, leader.broker) : hostedColumns(diagram.columns, canaries[time]);
    const hasCanary = view.failed.length === 0 && (leader !== undefined || canaries[time].length > 0);
    // Today's rows have the later pods, so that the two diagrams can be compared row by row.
    const brokers = chain.today.rules.length === 0 ? withPodsOf(chain.end, cluster.brokers) : cluster.brokers;
    return { ...diagram, time, brokers, exposed: hasCanary ? exposed : undefined };
  });
  const [earlier, later] = diagrams;
  const known = earlier?.columns.partitions.length ?? 0;
  if (later && later.columns.partitions.length > known) later.columns.firstAdded = known;
  return { topic: name, diagrams, leader: leader?.broker };
}

/** The number of partitions that a diagram shows best. */
const READABLE = 20;

/** Returns the chosen topic, or else a readable one that the last change affects, or that has a problem. */
function topicOf({ steps }: Chain, shown: Cluster, chosen: string): string | undefined {
  const topics = shown.topics?.filter(({ partitions }) => partitions.length > 0) ?? [];
  const last = steps.at(-1);
  const candidates = [
    [chosen],
    last?.placement?.topics.map(({ name }) => name) ?? [],
    last?.moves?.plan.partitions.map(({ topic }) => topic) ?? [],
    auditOf(shown)?.findings.flatMap(({ topic, severity }) => (severity === "info" ? [] : (topic ?? []))) ?? [],
  ].map((names) => {
    const named = new Set(names);
    return topics.filter(({ name }) => named.has(name));
  });
  const distance = ({ partitions }: TopicState): number => Math.abs(partitions.length - READABLE);
  const best = candidates.find(({ length }) => length > 0) ?? topics;
  return best.toSorted((left, right) => distance(left) - distance(right))[0]?.name;
}

function withPodsOf({ brokers: later }: Cluster, brokers: readonly Broker[]): Broker[] {
  const pods = new Map(later.map(({ id, pod }) => [id, pod]));
  return brokers.map((broker) => ({ ...broker, pod: pods.get(broker.id) }));
}

function diagramOf(cluster: Cluster, topic: TopicState, failed: number[]): Omit<Diagram, "time" | "brokers"> {
  const { partitions } = blastRadius({
    brokers: cluster.brokers,
    rules: cluster.rules,
    current: [topic],
    minInsyncReplicas: cluster.summary.settings?.minInsyncReplicas,
    brokerIds: failed.length > 0 ? failed : null,
    listPartitions: true,
    ...NO_WHAT_IF,
  });
  const [conditions] = partitions;
  const violations = new Map<number, number[]>();
  for (const { code, topic: name, partition = -1, brokers = [] } of auditOf(cluster)?.findings ?? []) {
    const isViolation = code === "CANARY_OUTSIDE_POD" || code === "ORDINARY_INSIDE_POD";
    if (isViolation && name === topic.name) violations.set(partition, brokers);
  }
  // A plan leaves the leaders of its partitions unknown. The preferred leaders then stand for all, with one sign.
  const isMixed = topic.partitions.some(({ leader }) => leader === undefined);
  const rows = isMixed ? topic.partitions.map((row) => ({ ...row, leader: undefined })) : topic.partitions;
  return { columns: columnsOfRows(rows, conditions ?? { pods: [] }), conditions, violations, failed };
}

/** Returns the topic while a leader canary has the new build. Its broker is first in the chosen lists, and last in others. */
function duringSoak(topic: TopicState, { broker, partitions }: LeaderCanary): TopicState {
  const chosen = new Set(partitions.filter((own) => own.topic === topic.name).map(({ partition }) => partition));
  const reordered = topic.partitions.map((row) => {
    if (!row.replicas.includes(broker)) return row;
    const others = row.replicas.filter((id) => id !== broker);
    return {
      ...row,
      leader: undefined,
      replicas: chosen.has(row.partition) ? [broker, ...others] : [...others, broker],
    };
  });
  return { ...topic, partitions: reordered };
}

/** Returns, for each column, whether the broker is its preferred leader. */
const ledColumns = ({ partitions }: TopicState, broker: number): boolean[] =>
  partitions.toSorted((left, right) => left.partition - right.partition).map(({ replicas }) => replicas[0] === broker);
