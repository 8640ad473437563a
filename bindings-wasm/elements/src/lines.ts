// The rows of the picture: a broker each, or bands of brokers where there are too many to tell apart.
//
// A band is a rack within a pod, or a whole pod where there are too many racks, or a run of brokers where neither is
// known. An open band is shown by what is in it, the other bands stay.
import type { Broker } from "podstripe";
import { counted } from "./words.js";

export interface Line {
  brokers: readonly Broker[];
  /** The bands that it is in, the outermost first, and itself if it is one: it is opened by opening all of them. */
  path: readonly string[];
}

/** Rows at most, as long as no band is open. */
export const MOST = 40;
/** Rows at most with an open band; the least that one is opened into. */
const [MOST_OPEN, LEAST_OPEN] = [48, 12];
/** Runs of brokers of which no rack is known. */
const RUNS = 20;

/** `brokers` are in the order of the rows, and `open` is the path of the band that is open. */
export function linesOf(brokers: readonly Broker[], open: readonly string[]): Line[] {
  return split(brokers, MOST, open, []);
}

function split(brokers: readonly Broker[], room: number, open: readonly string[], path: readonly string[]): Line[] {
  const parts = partsOf(brokers, room);
  return parts.flatMap((part): Line[] => {
    if (part.length === 1) return [{ brokers: part, path }];
    const own = [...path, `${part[0]?.id} ${part.length}`];
    if (open[path.length] !== own[path.length]) return [{ brokers: part, path: own }];
    return split(part, Math.max(LEAST_OPEN, MOST_OPEN - parts.length), open, own);
  });
}

function partsOf(brokers: readonly Broker[], room: number): (readonly Broker[])[] {
  if (brokers.length <= room) return brokers.map((broker) => [broker]);
  const pods = runs(brokers, (left, right) => left.pod === right.pod);
  const racks = pods.flatMap((pod) =>
    runs(pod, (left, right) => left.rack === right.rack).flatMap((rack) =>
      rack[0]?.rack ? [rack] : cut(rack, Math.ceil((RUNS * rack.length) / brokers.length)),
    ),
  );
  const fits = [racks, pods].find(({ length }) => length > 1 && length <= room);
  return fits ?? cut(brokers, Math.min(room, Math.ceil(Math.sqrt(brokers.length))));
}

function runs(brokers: readonly Broker[], isSame: (left: Broker, right: Broker) => boolean): Broker[][] {
  const all: Broker[][] = [];
  for (const broker of brokers) {
    const last = all.at(-1);
    if (last?.[0] && isSame(last[0], broker)) last.push(broker);
    else all.push([broker]);
  }
  return all;
}

/** As many parts, as even as can be. */
const cut = (brokers: readonly Broker[], parts: number): (readonly Broker[])[] =>
  Array.from({ length: parts }, (_, at) =>
    brokers.slice(Math.round((at * brokers.length) / parts), Math.round(((at + 1) * brokers.length) / parts)),
  );

/** Which row each broker is in, at its id: an array is read quicker than a map, millions of times a picture. */
export function placesOf(lines: readonly Line[]): readonly (number | undefined)[] {
  const places: (number | undefined)[] = [];
  lines.forEach(({ brokers }, at) => brokers.forEach(({ id }) => (places[id] = at)));
  return places;
}

/** Which brokers: "4", "4 to 19", "33 brokers", and in an open band "4 … 97". */
export function wordOf({ brokers, path }: Line): string {
  const [first, last] = [brokers[0]?.id ?? 0, brokers.at(-1)?.id ?? 0];
  if (brokers.length === 1) return String(first);
  const isRun = brokers.every(({ id }, at) => id === first + at);
  if (isRun) return `${first} to ${last}`;
  return path.length > 1 ? `${first} … ${last}` : counted(brokers.length, "broker");
}

/** What all its brokers have in common: "pod canary, rack a", "fenced". */
export function whereOf({ brokers }: Line): string {
  const [first] = brokers;
  const { pod, rack } = first ?? {};
  const isIn = (name: "pod" | "rack") => brokers.every((broker) => broker[name] === first?.[name]);
  return [
    pod && isIn("pod") && `pod ${pod}`,
    rack && isIn("rack") && `rack ${rack}`,
    brokers.every(({ fenced }) => fenced) && "fenced",
  ]
    .filter(Boolean)
    .join(", ");
}

/** Where a row's brokers are, and which: "pod canary, rack a, 4". */
export const nameOf = (line: Line): string => [whereOf(line), wordOf(line)].filter(Boolean).join(", ");
