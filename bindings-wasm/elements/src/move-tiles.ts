// Groups the marks of moves into tiles. A tile is one cell, or several adjacent ones where columns are too narrow.
import type { Change, Effects, Move } from "./change.js";
import { SHAPED, type Sheet, type Window } from "./layout.js";
import { placesOf } from "./lines.js";

/** The moves of one topic, by partition id. */
export interface Marked {
  kind: Change["kind"];
  moves: ReadonlyMap<number, Move & Effects>;
}

export const EFFECTS = ["arrives", "leaves", "leads"] as const;

/** The number of each effect in one row, from column `start` up to but excluding `end`. */
export interface Tile extends Record<keyof Effects, number> {
  row: number;
  start: number;
  end: number;
}

/** The row height from which three marks fit above each other. In lower rows, they are side by side. */
export const STACKED = 20;

/** Returns the tiles with a mark among the visible columns, which are `column` pixels wide. */
export function tilesOf({ moves }: Marked, sheet: Sheet, { from, shown }: Window, column: number): Tile[] {
  const { lines, partitions, high } = sheet;
  const leastWidth = high >= STACKED ? SHAPED : 2 * SHAPED;
  const span = column >= SHAPED ? 1 : Math.ceil(leastWidth / column);
  const last = Math.min(partitions.length, from + shown);
  const places = placesOf(lines);
  const tiles = new Map<number, Tile>();
  for (let at = from; at < last; at += 1) {
    const move = moves.get(partitions[at] ?? -1);
    if (!move) continue;
    const start = at - ((at - from) % span);
    for (const effect of EFFECTS) {
      for (const id of move[effect]) {
        const row = places[id];
        if (row === undefined) continue;
        const key = start * lines.length + row;
        const tile = tiles.get(key) ?? {
          row,
          start,
          end: Math.min(last, start + span),
          arrives: 0,
          leaves: 0,
          leads: 0,
        };
        tile[effect] += 1;
        tiles.set(key, tile);
      }
    }
  }
  return [...tiles.values()];
}
