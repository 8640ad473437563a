// Paints the marks of moves over the replicas: a plus where one arrives, a minus where one leaves, and a diamond for a
// new leader.
import type { Effects } from "./change.js";
import type { Colours } from "./colours.js";
import { HEAD, SHAPED, type Sheet, type Window } from "./layout.js";
import { SIGNS, type Drawn, type SignName } from "./legend.js";
import { EFFECTS, STACKED, tilesOf, type Marked, type Tile } from "./move-tiles.js";

/** A square by its centre and half of its side. */
interface Spot {
  x: number;
  y: number;
  radius: number;
}

/** The opacity of the paper that covers shades and bars, which would otherwise hide the small marks. */
const VEIL = 0.55;

export function paintMoves(
  marked: Marked,
  context: CanvasRenderingContext2D,
  sheet: Sheet,
  window: Window,
  column: number,
  colours: Colours,
  drawn: Drawn,
): void {
  const { lines, high } = sheet;
  const signs: Record<keyof Effects, SignName> = {
    arrives: "arrives",
    leaves: "leaves",
    leads: marked.kind === "election" ? "elected" : "newPreferred",
  };
  const colourOf = (effect: keyof Effects): string => colours(SIGNS[signs[effect]].colour);
  const paper = colours("--paper");

  /** Replaces the sign of one replica. */
  function paintReplica(tile: Tile, spot: Spot): void {
    if (tile.leads > 0) {
      // Covers the leader's disc, which is wider than the diamond at its corners.
      disc(context, spot, paper);
      diamond(context, { ...spot, radius: spot.radius + 1 }, colourOf("leads"));
      if (tile.arrives > 0) cross(context, { ...spot, radius: spot.radius / 2 }, "arrives", paper);
      return;
    }
    const effect = tile.arrives > 0 ? "arrives" : "leaves";
    disc(context, spot, colourOf(effect));
    disc(context, { ...spot, radius: spot.radius - Math.min(2, spot.radius / 4) }, paper);
    cross(context, { ...spot, radius: spot.radius / 2 }, effect, colourOf(effect));
  }

  /** Covers a tile of several replicas with a mark for each kind of effect in it. */
  function paintTile(tile: Tile, effects: readonly (keyof Effects)[], x: number, y: number): void {
    const width = (tile.end - tile.start) * column;
    context.fillStyle = paper;
    context.fillRect(x - width / 2, y - high / 2 + 1, width, high - 2);
    if (effects.length > 1) {
      // The frame keeps the marks of adjacent tiles apart.
      context.lineWidth = 1;
      context.strokeStyle = colours("--line");
      context.strokeRect(x - width / 2 + 0.5, y - high / 2 + 0.5, width - 1, high - 1);
    }
    const isStacked = high >= STACKED && width < high;
    const step = Math.min(12, ((isStacked ? high : width) - 3) / effects.length);
    const radius = Math.max(2, Math.min(step, isStacked ? width - 2 : high - 2) / 2 - 0.5);
    effects.forEach((effect, at) => {
      const offset = (at - (effects.length - 1) / 2) * step;
      const spot = isStacked ? { x, y: y + offset, radius } : { x: x + offset, y, radius };
      if (effect === "leads") diamond(context, spot, colourOf(effect));
      else cross(context, spot, effect, colourOf(effect));
    });
  }

  const tiles = tilesOf(marked, sheet, window, column);
  const isDetailed = (row: number): boolean => column >= SHAPED && lines[row]?.brokers.length === 1;
  context.fillStyle = paper;
  context.globalAlpha = VEIL;
  for (let row = 0; row < lines.length && tiles.length > 0; row += 1) {
    if (!isDetailed(row)) context.fillRect(0, HEAD + row * high, window.shown * column, high);
  }
  context.globalAlpha = 1;
  for (const tile of tiles) {
    const x = ((tile.start + tile.end) / 2 - window.from) * column;
    const y = HEAD + (tile.row + 0.5) * high;
    const effects = EFFECTS.filter((effect) => tile[effect] > 0);
    for (const effect of effects) drawn.add(signs[effect]);
    if (isDetailed(tile.row)) paintReplica(tile, { x, y, radius: Math.min(column, high, 22) / 2 - 1 });
    else paintTile(tile, effects, x, y);
  }
  // A moved partition has only a preferred leader. It looks like the leaders of the others, so one entry explains both.
  if (drawn.has("leader")) drawn.delete("preferred");
  if (drawn.has("leaderBar")) drawn.delete("preferredBar");
}

function disc(context: CanvasRenderingContext2D, { x, y, radius }: Spot, colour: string): void {
  context.fillStyle = colour;
  context.beginPath();
  context.arc(x, y, radius, 0, 2 * Math.PI);
  context.fill();
}

function diamond(context: CanvasRenderingContext2D, { x, y, radius }: Spot, colour: string): void {
  context.fillStyle = colour;
  context.beginPath();
  context.moveTo(x - radius, y);
  context.lineTo(x, y - radius);
  context.lineTo(x + radius, y);
  context.lineTo(x, y + radius);
  context.fill();
}

/** Paints a plus or a minus. */
function cross(
  context: CanvasRenderingContext2D,
  { x, y, radius }: Spot,
  effect: "arrives" | "leaves",
  colour: string,
): void {
  const thickness = radius < 3 ? 1.5 : 2;
  context.fillStyle = colour;
  context.fillRect(x - radius, y - thickness / 2, 2 * radius, thickness);
  if (effect === "arrives") context.fillRect(x - thickness / 2, y - radius, thickness, 2 * radius);
}
