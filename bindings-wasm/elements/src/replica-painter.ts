// Columns that are wide enough for each partition's replicas.
//
// What colour says, shape says too: discs, rings and signs in them; in narrow columns bars of different heights.
import type { Colours } from "./colours.js";
import { HEAD, NOTCHED, SHAPED, type Sheet, type Window } from "./layout.js";
import { SIGNS, type Drawn, type SignName } from "./legend.js";
import { placesOf } from "./lines.js";
import { ADDING, LEADER, NOT_IN_ISR, PREFERRED, REMOVING } from "./replica.js";

export function paintReplicas(
  context: CanvasRenderingContext2D,
  sheet: Sheet,
  window: Window,
  column: number,
  colours: Colours,
  drawn: Drawn,
): void {
  const { lines, high: row, ids, replicas, factor, partitions } = sheet;
  const { from } = window;
  const end = Math.min(partitions.length, from + window.shown);
  paintCanaries(context, sheet, from, end, column, colours, drawn);
  const places = placesOf(lines);
  // Cells of the same sign are one path.
  const cells = new Map<SignName, Cell[]>();
  for (let at = from * factor; at < end * factor; at += 1) {
    const place = places[ids[at] ?? -1];
    if (place === undefined || lines[place]?.brokers.length !== 1) continue;
    const cell: Cell = [(Math.floor(at / factor) - from) * column, HEAD + place * row];
    for (const name of (column < SHAPED ? barsOf : signsOf)(replicas[at] ?? 0)) {
      const others = cells.get(name);
      if (others) others.push(cell);
      else cells.set(name, [cell]);
    }
  }
  const shapes = column < SHAPED ? barShapes(column, row) : signShapes(column, row);
  context.lineWidth = 1.5;
  for (const [name, shape] of Object.entries(shapes) as [SignName, Shape][]) {
    const own = cells.get(name);
    if (!own) continue;
    drawn.add(name);
    context.beginPath();
    for (const [left, top] of own) shape(context, left, top);
    context.strokeStyle = context.fillStyle = colours(SIGNS[name].colour);
    if (OUTLINED.has(name)) context.stroke();
    else context.fill();
  }
}

/** Its corner. */
type Cell = readonly [left: number, top: number];
/** Adds itself to the path, in the cell with this corner. */
type Shape = (context: CanvasRenderingContext2D, left: number, top: number) => void;

const barsOf = (replica: number): SignName[] => {
  if (replica & LEADER) return ["leaderBar"];
  if (replica & PREFERRED) return ["preferredBar"];
  return [replica & NOT_IN_ISR ? "notInIsrBar" : "followerBar"];
};

/** What stands for a replica, the most important last: a leader that is being removed has two. */
export const signsOf = (replica: number): SignName[] => {
  const leads: SignName[] = replica & LEADER ? ["leader"] : replica & PREFERRED ? ["preferred"] : [];
  if (replica & ADDING) return [...leads, "adding"];
  if (replica & REMOVING) return [...leads, "removing"];
  return leads.length > 0 ? leads : [replica & NOT_IN_ISR ? "notInIsr" : "follower"];
};

const OUTLINED = new Set<SignName>(["follower", "notInIsr", "adding", "removing"]);

function barShapes(column: number, row: number): { [N in SignName]?: Shape } {
  const wide = column > 3 ? column - 1 : column;
  const bar =
    (high: number): Shape =>
    (context, left, top) =>
      context.rect(left, top + row - 2 - high, wide, high);
  const whole = bar(row - 4);
  return { followerBar: bar(row / 2 - 2), notInIsrBar: bar(row / 4), leaderBar: whole, preferredBar: whole };
}

/** In the order in which they are painted: what is in a ring comes after the discs. */
function signShapes(column: number, row: number): { [N in SignName]?: Shape } {
  const size = Math.min(column, row, 22) / 2;
  const circle =
    (radius: number): Shape =>
    (context, left, top) => {
      context.moveTo(left + column / 2 + radius, top + row / 2);
      context.arc(left + column / 2, top + row / 2, radius, 0, 2 * Math.PI);
    };
  const ring = circle(size - 3);
  /** A ring, and lines through its middle. */
  const crossed =
    (...lines: [x: number, y: number][]): Shape =>
    (context, left, top) => {
      ring(context, left, top);
      for (const [x, y] of lines) {
        context.moveTo(left + column / 2 - x, top + row / 2 - y);
        context.lineTo(left + column / 2 + x, top + row / 2 + y);
      }
    };
  const [disc, arm] = [circle(size - 2), Math.max(2, size / 2 - 1)];
  return {
    follower: ring,
    notInIsr: crossed([size - 2, 2 - size]),
    leader: disc,
    preferred: disc,
    removing: crossed([arm, 0]),
    adding: crossed([arm, 0], [0, arm]),
  };
}

/** The ground under canary partitions, and a notch above each. */
function paintCanaries(
  context: CanvasRenderingContext2D,
  { pods, lines, high: row }: Sheet,
  from: number,
  end: number,
  column: number,
  colours: Colours,
  drawn: Drawn,
): void {
  const high = lines.length * row;
  for (let start = from; start < end; start += 1) {
    if (typeof pods[start] !== "string") continue;
    let next = start + 1;
    while (next < end && typeof pods[next] === "string") next += 1;
    context.fillStyle = colours("--tint");
    context.fillRect((start - from) * column, HEAD, (next - start) * column, high);
    drawn.add(column < NOTCHED ? "tint" : "canary");
    context.fillStyle = colours("--accent");
    for (let at = start; at < next && column >= NOTCHED; at += 1) notch(context, (at - from + 0.5) * column, column);
    start = next;
  }
}

function notch(context: CanvasRenderingContext2D, middle: number, column: number): void {
  const wide = Math.min(column, 10);
  context.beginPath();
  context.moveTo(middle - wide / 2, HEAD - 5);
  context.lineTo(middle + wide / 2, HEAD - 5);
  context.lineTo(middle, HEAD);
  context.fill();
}
