// What a picture shows: brokers in rows, the partitions of a topic in columns.
import type { Broker, FlatPlacement, FlatTopic, PartitionState, TopicConditions } from "podstripe";
import type { Cell } from "./cell-words.js";
import type { Colours } from "./colours.js";
import type { Sheet, Window } from "./layout.js";
import type { Drawn } from "./legend.js";
import { PREFERRED, replicaOf } from "./replica.js";

export interface Columns {
  /** The id of each partition, ascending. */
  partitions: Int32Array;
  /** `factor` broker ids for each partition, -1 for none. */
  ids: Int32Array;
  /** What is known of the replica on each of them: the bits of `replica.ts`. */
  replicas: Uint8Array;
  factor: number;
  /** The pod that a rule confines each partition to. */
  pods: readonly (string | null)[];
  /** For a topic that grows, the column of its first new partition. */
  firstAdded?: number;
}

export interface Grid extends Columns {
  rows: readonly Broker[];
  broken: readonly number[];
  /** Column by column; undefined until podstripe has answered for these replicas and these broken brokers. */
  conditions: TopicConditions | undefined;
  /** The brokers whose replicas violate the rule, by partition id. */
  violations?: ReadonlyMap<number, readonly number[]>;
  overlay?: Overlay;
}

/** Marks on top of the replicas. They come with the grid, so that a page without them does not download their code. */
export interface Overlay {
  paint(
    context: CanvasRenderingContext2D,
    sheet: Sheet,
    window: Window,
    column: number,
    colours: Colours,
    drawn: Drawn,
  ): void;
  /** Returns the words for a cell, given those that it has without the overlay. */
  words(usual: string, sheet: Sheet, cell: Cell, window: Window, column: number): string;
}

export const EMPTY: Grid = {
  partitions: new Int32Array(0),
  ids: new Int32Array(0),
  replicas: new Uint8Array(0),
  factor: 1,
  pods: [],
  rows: [],
  broken: [],
  conditions: undefined,
};

/** One topic that could be placed. */
type Placed = Pick<FlatPlacement, "eligible"> & { topics: [FlatTopic] };

/** A topic that is to be created: nothing is known of it but where its replicas go. */
export function columnsOfPlaced({ eligible, topics: [topic] }: Placed): Columns {
  const { replicas: ids, replicationFactor: factor, specs } = topic;
  // Plain loops: there may be a million partitions, and this is done at each keystroke.
  const partitions = new Int32Array(ids.length / factor);
  for (let at = 0; at < partitions.length; at += 1) partitions[at] = at;
  const replicas = new Uint8Array(ids.length);
  for (let at = 0; at < replicas.length; at += factor) replicas[at] = PREFERRED;
  const pods = new Array<string | null>(partitions.length).fill(null);
  for (let at = 0; at < specs.length; at += 3) {
    const first = specs[at] ?? 0;
    const pod = eligible[specs[at + 2] ?? 0]?.pod ?? null;
    if (pod !== null) pods.fill(pod, first, first + (specs[at + 1] ?? 0));
  }
  return { partitions, ids, replicas, factor, pods };
}

/** Partitions of a listing or of a plan, in the order in which podstripe lists their conditions. */
export function columnsOfRows(rows: readonly PartitionState[], { pods }: Pick<Columns, "pods">): Columns {
  const sorted = [...rows].sort((left, right) => left.partition - right.partition);
  const factor = sorted.reduce((most, { replicas }) => Math.max(most, replicas.length), 1);
  const ids = new Int32Array(sorted.length * factor).fill(-1);
  const replicas = new Uint8Array(ids.length);
  sorted.forEach((row, column) => {
    ids.set(row.replicas, column * factor);
    replicas.set(
      row.replicas.map((id) => replicaOf(row, id)),
      column * factor,
    );
  });
  return { partitions: Int32Array.from(sorted, ({ partition }) => partition), ids, replicas, factor, pods };
}
