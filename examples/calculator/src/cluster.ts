// Clusters made of a few numbers.
import type { Broker } from "podstripe";
import type { Cluster } from "./state.js";

export interface Shape {
  /** 0: brokers have no racks. */
  racks: number;
  /** Null where racks have more or fewer. */
  perRack: number | null;
}

/** Racks a, b, c, ... of as many brokers each. */
export function clusterOf(racks: number, perRack: number): Broker[] {
  return Array.from({ length: Math.max(1, racks) * perRack }, (_, id) =>
    racks > 0 ? { id, rack: rackName(Math.floor(id / perRack)) } : { id },
  );
}

/** The brokers of each rack. */
function byRack(brokers: readonly Broker[]): Map<string, Broker[]> {
  const racks = new Map<string, Broker[]>();
  for (const broker of brokers) racks.set(broker.rack ?? "", [...(racks.get(broker.rack ?? "") ?? []), broker]);
  return racks;
}

export function shapeOf(brokers: readonly Broker[]): Shape {
  const racks = byRack(brokers);
  const sizes = new Set([...racks.values()].map(({ length }) => length));
  return {
    racks: racks.has("") ? racks.size - 1 : racks.size,
    perRack: sizes.size === 1 ? ([...sizes][0] ?? 0) : null,
  };
}

/** The canary pod: a whole rack, or the first so many brokers of each rack. */
export type Pods = { rack: string } | { perRack: number };

/** The same brokers, in the canary pod or out of it. */
export function withPods(brokers: readonly Broker[], pods: Pods, canary: string): Broker[] {
  const ids = "rack" in pods ? brokers.filter(({ rack }) => rack === pods.rack) : firsts(brokers, pods.perRack);
  return inPods(
    brokers,
    ids.map(({ id }) => id),
    canary,
  );
}

const firsts = (brokers: readonly Broker[], perRack: number): Broker[] =>
  [...byRack(brokers).values()].flatMap((own) => own.slice(0, perRack));

/** How the canary pod was made, where it can be said in these words. */
export function podsOf(brokers: readonly Broker[], canary: string): Pods | undefined {
  const own = brokers.filter(({ pod }) => pod === canary);
  const rack = own[0]?.rack;
  const isThose = (others: readonly Broker[]): boolean =>
    others.length === own.length && others.every(({ pod }) => pod === canary);
  if (own.length === 0) return undefined;
  if (rack && isThose(brokers.filter((broker) => broker.rack === rack))) return { rack };
  const perRack = Math.ceil(own.length / byRack(brokers).size);
  return isThose(firsts(brokers, perRack)) ? { perRack } : undefined;
}

/** The same brokers, some of them in the canary pod. The others stay in theirs, and have one where none is known. */
export function inPods(brokers: readonly Broker[], ids: readonly number[], canary: string): Broker[] {
  const chosen = new Set(ids);
  const other = canary === "stable" ? "other" : "stable";
  return brokers.map((broker) => {
    const own = broker.pod && broker.pod !== canary ? broker.pod : other;
    return { ...broker, pod: chosen.has(broker.id) ? canary : own };
  });
}

const LETTERS = "abcdefghijklmnopqrstuvwxyz";
const rackName = (at: number): string =>
  at < LETTERS.length
    ? LETTERS.charAt(at)
    : `${rackName(Math.floor(at / LETTERS.length) - 1)}${LETTERS.charAt(at % LETTERS.length)}`;

/** Returns the pasted brokers with the pods that the user selected, if any. */
export const brokersOf = (brokers: Broker[], { canary, pod }: Pick<Cluster, "canary" | "pod">): Broker[] =>
  canary ? inPods(brokers, canary, pod) : brokers;

/** Returns the ids of the selected pod's brokers, sorted. */
export const membersOf = (brokers: Broker[], selection: Pick<Cluster, "canary" | "pod">): number[] =>
  brokersOf(brokers, selection)
    .filter(({ pod }) => pod === selection.pod)
    .map(({ id }) => id)
    .sort((left, right) => left - right);
