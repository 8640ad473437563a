// The numbers of the partitions, above their columns.
import type { Colours } from "./colours.js";
import type { Grid } from "./grid.js";
import { AXIS, type Window } from "./layout.js";

const SIZE = 10;

/** Every one, or every 2nd, 5th, 10th and so on, as far as there is room. */
export function paintAxis(
  context: CanvasRenderingContext2D,
  { partitions }: Grid,
  { from, shown }: Window,
  column: number,
  colours: Colours,
): void {
  const end = Math.min(partitions.length, from + shown);
  const wide = 0.6 * SIZE * String(partitions[end - 1] ?? 0).length;
  const step = stepOf((wide + 8) / column);
  context.fillStyle = colours("--faint");
  context.font = `${SIZE}px sans-serif`;
  context.textAlign = "center";
  const most = Math.max(wide / 2, (end - from) * column - wide / 2);
  for (let at = Math.ceil(from / step) * step; at < end; at += step) {
    const middle = (at - from + 0.5) * column;
    context.fillText(String(partitions[at]), Math.min(most, Math.max(wide / 2, middle)), AXIS - 4);
  }
}

/** The least of 1, 2, 5, 10, 20, ... that is no less. */
function stepOf(least: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, least)));
  return power * ([1, 2, 5].find((times) => times * power >= least) ?? 10);
}
