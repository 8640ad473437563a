// Turns podstripe's figures for each broker into the bars of the cluster's picture.
import type { Broker, BrokerDisk, BrokerLoad } from "podstripe";
import type { Effect } from "../analysis/effect.js";
import { count, sizeOf } from "../controls/words.js";

export interface Bar {
  broker: Broker;
  /** "down", "cordoned", "full" or "". */
  state: string;
  /** The heights before and after the plan, from 0 to 100, or null if unknown. */
  before: number | null;
  after: number | null;
  /** The figure of the bar after the plan. */
  figure: string;
  /** The number of replicas that new partitions add. */
  added: number;
  /** All figures, for a tooltip and for screen readers. */
  details: string;
}

export interface Chart {
  /** What the bars measure. */
  measure: string;
  bars: Bar[];
}

export const isDown = ({ fenced, inControlledShutdown }: Broker): boolean => Boolean(fenced || inControlledShutdown);

interface Amount {
  before: number | null;
  after: number | null;
}

const UNKNOWN: Amount = { before: null, after: null };
const bytes = (size: number): string => sizeOf(BigInt(size));
const percent = (share: number): string => `${share}%`;

const percentOf = (disk?: BrokerDisk): Amount =>
  disk ? { before: disk.percentBeforeNumber, after: disk.percentAfterNumber } : UNKNOWN;
const bytesOf = (disk?: BrokerDisk): Amount =>
  disk ? { before: disk.bytesBeforeNumber, after: disk.bytesAfterNumber } : UNKNOWN;

function inWords(name: string, { before, after }: Amount, format: (value: number) => string): string | undefined {
  if (before === null) return undefined;
  return `${name} ${format(before)}${after === before ? "" : ` → ${after === null ? "unknown" : format(after)}`}`;
}

/** `created` is the load of new partitions. `isEmpty` is whether the cluster is known to have no topics. */
export function chartOf(
  brokers: readonly Broker[],
  effect: Effect | undefined,
  created: readonly BrokerLoad[] | undefined,
  isEmpty: boolean,
): Chart {
  const byBroker = <T extends { broker: number }>(rows: readonly T[] = []): Map<number, T> =>
    new Map(rows.map((row) => [row.broker, row]));
  const [loads, disks, additions] = [byBroker(effect?.load), byBroker(effect?.disks), byBroker(created)];
  const countOf = (id: number, name: "replicas" | "leaders"): Amount => {
    const load = loads.get(id);
    if (loads.size === 0 && !isEmpty) return UNKNOWN;
    const added = additions.get(id)?.[name] ?? 0;
    return { before: load?.[`${name}Before`] ?? 0, after: (load?.[`${name}After`] ?? 0) + added };
  };

  let scale = { measure: "Replicas", of: (id: number) => countOf(id, "replicas"), format: count, top: 1 };
  if (disks.size > 0 && effect?.disks.every(({ percentBefore }) => percentBefore !== null)) {
    const format = (share: number): string => percent(Math.round(share));
    scale = { measure: "Disk use", of: (id) => percentOf(disks.get(id)), format, top: 100 };
  } else if (disks.size > 0) scale = { measure: "Data", of: (id) => bytesOf(disks.get(id)), format: bytes, top: 1 };
  const top = brokers
    .map(({ id }) => scale.of(id))
    .reduce((most, { before, after }) => Math.max(most, before ?? 0, after ?? 0), scale.top);
  const height = (value: number | null): number | null => (value === null ? null : (100 * value) / top);

  const bars = brokers.map((broker): Bar => {
    const { id, pod } = broker;
    const [{ before, after }, disk] = [scale.of(id), disks.get(id)];
    const added = additions.get(id)?.replicas ?? 0;
    let state = broker.cordoned ? "cordoned" : "";
    if (effect?.overfull.includes(id)) state = "full";
    if (isDown(broker)) state = "down";
    const peak = disk?.percentPeak;
    const details = [
      state,
      pod && `pod ${pod}`,
      inWords("disk", percentOf(disk), percent),
      peak && peak !== disk.percentBefore && peak !== disk.percentAfter && `peak ${peak}%`,
      inWords("data", bytesOf(disk), bytes),
      inWords("replicas", countOf(id, "replicas"), count) ?? `replicas unknown${added > 0 ? ` + ${added}` : ""}`,
      inWords("leaders", countOf(id, "leaders"), count),
    ];
    return {
      broker,
      state,
      before: height(before),
      after: height(after),
      figure: after === null ? "?" : scale.format(after),
      added,
      details: details.filter(Boolean).join(", "),
    };
  });
  return { measure: scale.measure, bars };
}
