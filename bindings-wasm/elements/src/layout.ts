// Where things are in the picture, in pixels.
import type { Grid } from "./grid.js";
import type { Line } from "./lines.js";

/** The columns that are shown. */
export interface Window {
  from: number;
  shown: number;
}

/** A grid with its rows as they are drawn. */
export interface Sheet extends Grid {
  lines: readonly Line[];
  /** How high each of them is. */
  high: number;
}

/** Above the rows: the partitions' numbers, and under them room for the marks of each column. */
export const AXIS = 14;
export const HEAD = AXIS + 22;

const [LOWEST, HIGHEST] = [12, 28];
/** So high that all rows have room in `room`, as long as their names can be read. */
export const highOf = (lines: number, room: number): number =>
  Math.max(LOWEST, Math.min(HIGHEST, Math.floor(room / Math.max(1, lines))));
export const heightOf = ({ lines, high }: Sheet): number => HEAD + lines.length * high;

const WIDEST = 34;
/** How wide a column is. */
export const columnOf = (width: number, shown: number): number => Math.min(WIDEST, width / Math.max(1, shown));

/** The least width of a column that has room for a sign in a ring. */
export const SHAPED = 12;
/** The least width at which each partition has a bar of its own. */
export const BARRED = 1.5;
/** The least width at which a canary partition has a notch. */
export const NOTCHED = 3;

/** Whether replicas are shades: several partitions share a pixel, or bands have no room for numbers. */
export const isDense = ({ lines }: Sheet, column: number): boolean =>
  column < BARRED || (column < SHAPED && lines.some(({ brokers }) => brokers.length > 1));
