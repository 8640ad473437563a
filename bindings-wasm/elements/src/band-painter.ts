// Bands of brokers where columns are wide: how many replicas of each partition are in one, and whether its leader is.
import type { Colours } from "./colours.js";
import { HEAD, type Sheet, type Window } from "./layout.js";
import { SIGNS, type Drawn } from "./legend.js";
import { placesOf } from "./lines.js";
import { LEADER, NOT_IN_ISR, PREFERRED } from "./replica.js";

export function paintBands(
  context: CanvasRenderingContext2D,
  { lines, high, ids, replicas, factor, partitions }: Sheet,
  { from, shown }: Window,
  column: number,
  colours: Colours,
  drawn: Drawn,
): void {
  const places = placesOf(lines);
  const end = Math.min(partitions.length, from + shown);
  context.textAlign = "center";
  context.font = `${Math.min(12, high - 3)}px sans-serif`;
  context.lineWidth = 1;
  for (let at = from; at < end; at += 1) {
    const cells = new Map<number, { count: number; bits: number }>();
    for (let own = at * factor; own < (at + 1) * factor; own += 1) {
      const place = places[ids[own] ?? -1];
      if (place === undefined || lines[place]?.brokers.length === 1) continue;
      const { count, bits } = cells.get(place) ?? { count: 0, bits: 0 };
      cells.set(place, { count: count + 1, bits: bits | (replicas[own] ?? 0) });
    }
    for (const [place, { count, bits }] of cells) {
      const [left, top] = [(at - from) * column + 1.5, HEAD + place * high + 1.5];
      const [wide, tall] = [column - 3, high - 3];
      const leads = (bits & (LEADER | PREFERRED)) !== 0;
      const sign = leads ? "ledNumber" : "number";
      drawn.add(sign);
      context.fillStyle = context.strokeStyle = colours(SIGNS[sign].colour);
      if (leads) context.fillRect(left, top, wide, tall);
      else context.strokeRect(left, top, wide, tall);
      if (bits & NOT_IN_ISR) {
        drawn.add("notInIsrBar");
        context.fillStyle = colours(SIGNS.notInIsrBar.colour);
        context.fillRect(left, top + tall - 3, wide, 3);
      }
      context.fillStyle = colours(leads ? "--paper" : "--ink");
      context.fillText(String(count), left + wide / 2, top + tall / 2 + 4);
    }
  }
}
