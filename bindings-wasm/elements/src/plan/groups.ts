// Groups the brokers by rack, and within a rack by pod.
import { NO_POD } from "../pod-colours.js";
import type { BrokerRow } from "./rows.js";

export interface PodGroup {
  /** Empty if the rack is not divided. */
  name: string;
  rows: BrokerRow[];
}

export interface RackGroup {
  name: string;
  brokers: number;
  pods: PodGroup[];
}

const { compare } = new Intl.Collator("en", { numeric: true });

function grouped(rows: readonly BrokerRow[], nameOf: (row: BrokerRow) => string): PodGroup[] {
  const groups = new Map<string, PodGroup>();
  for (const row of rows) {
    const name = nameOf(row);
    const group = groups.get(name) ?? { name, rows: [] };
    group.rows.push(row);
    groups.set(name, group);
  }
  return [...groups.values()].sort((left, right) => compare(left.name, right.name));
}

function rackName({ rack }: BrokerRow): string {
  if (typeof rack === "string") return `Rack ${rack}`;
  return rack === null ? "No rack" : "No known rack";
}

export function racksOf(rows: readonly BrokerRow[], byPod: boolean): RackGroup[] {
  const isDivided = byPod && rows.some(({ pod }) => pod !== null);
  return grouped(rows, rackName).map((rack) => ({
    name: rack.name,
    brokers: rack.rows.length,
    pods: grouped(rack.rows, ({ pod }) => (isDivided ? (pod ?? NO_POD) : "")),
  }));
}

/** Returns the pod with the fewest brokers if there are several, because that is usually the canary pod. */
export function smallestPod(rows: readonly BrokerRow[]): string {
  const pods = grouped(rows, ({ pod }) => pod ?? "").sort((left, right) => left.rows.length - right.rows.length);
  return pods.length > 1 ? (pods.find(({ name }) => name !== "")?.name ?? "") : "";
}
