// Above each column what is the matter with its partition, or would be without the broken brokers.
import type { Colours } from "./colours.js";
import { MARKS, markOf, type Mark } from "./condition.js";
import type { Grid } from "./grid.js";
import { AXIS, BARRED, HEAD, SHAPED, type Window } from "./layout.js";
import { SIGNS, type Drawn, type SignName } from "./legend.js";

/** Where there is no room for a sign: a bar, the higher the worse. */
const BARS: { [M in Mark]: [SignName, number] } = {
  offline: ["offlineBar", 12],
  underMinIsr: ["underMinIsrBar", 8],
  goesOffline: ["offlineBar", 12],
  goesUnderMinIsr: ["underMinIsrBar", 8],
  losesLeader: ["losesLeaderBar", 4],
};

/** Where several partitions share a pixel, a mark is the fainter the rarer it is there. */
export function paintMarks(
  context: CanvasRenderingContext2D,
  { conditions, partitions }: Grid,
  { from, shown }: Window,
  column: number,
  colours: Colours,
  drawn: Drawn,
): void {
  if (!conditions) return;
  const end = Math.min(partitions.length, from + shown);
  const each = column >= BARRED ? 1 : 1 / column;
  context.textAlign = "center";
  for (let start = from, x = 0; start < end; x += 1) {
    const next = Math.min(end, Math.max(start + 1, Math.ceil(from + (x + 1) * each)));
    const counts = new Map<Mark, number>();
    for (let at = start; at < next; at += 1) {
      const mark = markOf(conditions, at);
      if (mark) counts.set(mark, (counts.get(mark) ?? 0) + 1);
    }
    const left = column >= BARRED ? x * column : x;
    // Higher bars are behind lower ones.
    for (const mark of counts.size > 0 ? MARKS : []) {
      const count = counts.get(mark);
      if (count === undefined) continue;
      if (column >= SHAPED) {
        paintSign(context, mark, left, column, colours);
        drawn.add(mark);
        continue;
      }
      const [name, high] = BARS[mark];
      context.fillStyle = colours(SIGNS[name].colour);
      context.globalAlpha = 0.25 + (0.75 * count) / (next - start);
      context.fillRect(left, HEAD - 2 - high, Math.max(1, column > 3 ? column - 1 : column), high);
      drawn.add(name);
    }
    start = next;
  }
  context.globalAlpha = 1;
}

function paintSign(
  context: CanvasRenderingContext2D,
  mark: Mark,
  left: number,
  column: number,
  colours: Colours,
): void {
  const { glyph, colour, isFilled } = { isFilled: false, ...SIGNS[mark] };
  const size = Math.min(12, column);
  context.font = `${size}px sans-serif`;
  context.fillStyle = colours(colour);
  if (isFilled) {
    const wide = Math.min(column - 1, size + 2);
    context.fillRect(left + (column - wide) / 2, AXIS + 1, wide, HEAD - AXIS - 7);
    context.fillStyle = colours("--paper");
  }
  context.fillText(glyph, left + column / 2, HEAD - 9);
}
