// Collects what a result says about each broker.
import type { Broker, BrokerDisk, BrokerLoad } from "podstripe";
import { isAboutFullDisk, isPlacement, type PlanResult } from "./result.js";

/** A figure before and after a plan. Null is unknown. */
export interface Amount {
  before: number | null;
  after: number | null;
}

/** What is wrong with a broker. Planners give an avoided broker no replicas or no leadership, such as a cordoned one. */
export type Condition = "down" | "full" | "avoided";

export interface BrokerRow {
  id: number;
  /** Null if the broker has no rack, and undefined if it may have one. */
  rack: string | null | undefined;
  pod: string | null;
  condition: Condition | undefined;
  /** The reasons for the condition, such as "cordoned". */
  reasons: readonly string[];
  /** Whether the plan was asked to drain it. */
  isDrained: boolean;
  disk: BrokerDisk | undefined;
  replicas: Amount;
  leaders: Amount;
  /** The number of replicas that new partitions add. */
  added: number;
}

export const UNKNOWN: Amount = { before: null, after: null };

export const isDown = ({ fenced, inControlledShutdown }: Broker): boolean => Boolean(fenced || inControlledShutdown);

/** Some other results have lists of the same names that are not about brokers. */
function byBroker<Row extends { broker: number }>(rows: readonly Row[] | undefined): Map<number, Row> {
  const listed: readonly Row[] = Array.isArray(rows) ? rows : [];
  return new Map(listed.filter(({ broker }) => typeof broker === "number").map((row) => [row.broker, row]));
}

type Counts = Pick<BrokerRow, "replicas" | "leaders">;

/** Returns the counts of each broker across all topics. The map is empty if they are unknown. */
function countsOf(result: PlanResult): Map<number, Counts> {
  const counts = new Map<number, Counts>();
  if (result.brokers) {
    for (const [id, change] of byBroker(result.brokers)) {
      counts.set(id, {
        replicas: { before: change.replicasBefore, after: change.replicasAfter },
        leaders: { before: change.leadersBefore, after: change.leadersAfter },
      });
    }
  } else if (!isPlacement(result)) {
    for (const [id, load] of byBroker(result.load)) {
      const leaders = load.currentLeaders ?? load.leaders;
      counts.set(id, {
        replicas: { before: load.replicas, after: load.replicas },
        leaders: { before: leaders, after: leaders },
      });
    }
  }
  return counts;
}

/** Returns the brokers that a result names, sorted by id. Its `null` rack stands for both none and unknown. */
function brokersIn(result: PlanResult): Broker[] {
  const loads = byBroker(result.load);
  const ids = new Set([...loads.keys(), ...byBroker(result.brokers).keys(), ...byBroker(result.disks).keys()]);
  return [...ids]
    .sort((left, right) => left - right)
    .map((id) => ({ id, rack: loads.get(id)?.rack ?? undefined, pod: loads.get(id)?.pod ?? null }));
}

/** `brokers` replaces the result's own, and `placed` is the load of new partitions. */
export function rowsOf(
  result: PlanResult,
  brokers: readonly Broker[] | undefined,
  placed: readonly BrokerLoad[] | undefined,
): BrokerRow[] {
  const counts = countsOf(result);
  const disks = byBroker(result.disks);
  const doubts = byBroker(result.doubtful);
  const additions = byBroker(isPlacement(result) ? result.load : placed);
  const drained = new Set(result.goal?.empties);
  const full = new Set(result.findings?.filter(isAboutFullDisk).flatMap((finding) => finding.brokers ?? []));

  return (brokers ?? brokersIn(result)).map((broker) => {
    const { id } = broker;
    const doubt = doubts.get(id);
    const reasons = new Set(doubt?.reasons);
    if (broker.cordoned) reasons.add("cordoned");
    if (full.has(id)) reasons.add("too full");
    let condition: Condition | undefined;
    if (doubt?.down || isDown(broker)) condition = "down";
    else if (full.has(id)) condition = "full";
    else if (reasons.size > 0) condition = "avoided";

    const addition = additions.get(id);
    const amountOf = (name: keyof Counts): Amount => {
      if (counts.size === 0) return UNKNOWN;
      // A result may leave out the brokers that have no replicas.
      const amount = counts.get(id)?.[name];
      return { before: amount?.before ?? 0, after: (amount?.after ?? 0) + (addition?.[name] ?? 0) };
    };
    return {
      id,
      rack: broker.rack,
      pod: broker.pod ?? null,
      condition,
      reasons: [...reasons],
      isDrained: drained.has(id),
      disk: disks.get(id),
      replicas: amountOf("replicas"),
      leaders: amountOf("leaders"),
      added: addition?.replicas ?? 0,
    };
  });
}
