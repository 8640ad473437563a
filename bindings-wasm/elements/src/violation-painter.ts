// Frames the replicas that violate the placement rule.
import type { Colours } from "./colours.js";
import { HEAD, SHAPED, type Sheet, type Window } from "./layout.js";
import { SIGNS, type Drawn } from "./legend.js";

export function paintViolations(
  context: CanvasRenderingContext2D,
  { violations, partitions, lines, high }: Sheet,
  { from, shown }: Window,
  column: number,
  colours: Colours,
  drawn: Drawn,
): void {
  if (!violations?.size) return;
  const rowOf = new Map(lines.flatMap(({ brokers }, row) => brokers.map(({ id }) => [id, row] as const)));
  context.strokeStyle = context.fillStyle = colours(SIGNS.violation.colour);
  context.lineWidth = 1.5;
  partitions.subarray(from, from + shown).forEach((partition, at) => {
    for (const broker of violations.get(partition) ?? []) {
      const row = rowOf.get(broker);
      if (row === undefined) continue;
      const [left, top] = [at * column, HEAD + row * high];
      // Narrow columns have no room for a frame, so they are underlined.
      if (column >= SHAPED) context.strokeRect(left + 1, top + 1, column - 2, high - 2);
      else context.fillRect(left, top + high - 3, Math.max(1, column), 3);
      drawn.add(column >= SHAPED ? "violation" : "violationBar");
    }
  });
}
