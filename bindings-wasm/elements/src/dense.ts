// Several partitions a pixel: how many replicas fall on each, as shades.
//
// A row has two lanes, leaders above and followers below. A pixel is the darker the more replicas of each broker it
// stands for, next to the fullest pixel of its lane in the picture, and amber if one of them is not in the ISR; the tint under it says what part of its partitions is confined. The
// pixels are made at once, as bytes: tens of thousands of rectangles take longer to draw than the placement to make.
import type { Colours } from "./colours.js";
import { columnOf, type Sheet, type Window } from "./layout.js";
import type { Drawn } from "./legend.js";
import { placesOf, type Line } from "./lines.js";
import { LEADER, NOT_IN_ISR, PREFERRED } from "./replica.js";

/** An image of all rows, `width` pixels wide. */
export function paintDense(
  { lines, high: row, partitions, ids, replicas, factor, pods }: Sheet,
  { from, shown }: Window,
  width: number,
  colours: Colours,
  drawn: Drawn,
): HTMLCanvasElement {
  const wide = columnOf(width, shown);
  const end = Math.min(partitions.length, from + shown);
  const pixels = Math.ceil(width);
  const places = placesOf(lines);
  const lane = (): Lane => new Lane(pixels, lines);
  const [leaders, followers, lagging] = [lane(), lane(), lane()];
  const [all, confined] = [new Uint32Array(pixels), new Uint32Array(pixels)];
  for (let column = from; column < end; column += 1) {
    const left = Math.floor((column - from) * wide);
    all[left] = (all[left] ?? 0) + 1;
    if (typeof pods[column] === "string") confined[left] = (confined[left] ?? 0) + 1;
    for (let at = column * factor; at < (column + 1) * factor; at += 1) {
      const place = places[ids[at] ?? -1];
      if (place === undefined) continue;
      const replica = replicas[at] ?? 0;
      (replica & (LEADER | PREFERRED) ? leaders : followers).add(place, left);
      if (replica & NOT_IN_ISR) lagging.add(place, left);
    }
  }
  if (confined.some((count) => count > 0)) drawn.add("tint");
  drawn.add("leaderShade").add("followerShade");
  if (lagging.most() > 0) drawn.add("notInIsrShade");
  const canvas = document.createElement("canvas");
  [canvas.width, canvas.height] = [pixels, lines.length * row];
  const context = canvas.getContext("2d");
  if (!context || lines.length === 0) return canvas;
  const image = context.createImageData(canvas.width, canvas.height);
  const words = new Uint32Array(image.data.buffer);
  const ground = shades(colours("--paper"), colours("--tint"));
  // A column that is wider than a pixel is counted on its first one.
  const first = Uint32Array.from(all, (_, left) =>
    wide <= 1 ? left : Math.floor((Math.ceil((left + 1) / wide) - 1) * wide),
  );
  const grounds = Uint32Array.from(first, (at) => ground(all[at] ? (confined[at] ?? 0) / (all[at] ?? 1) : 0));
  const half = Math.floor((row - 2) / 2);
  const line = new Uint32Array(pixels);
  const shade = (lane: Lane, most: number, at: number, colour: Shades): void => {
    for (let left = 0; left < pixels; left += 1) {
      const count = lane.counts[at * pixels + (first[left] ?? 0)] ?? 0;
      if (count > 0) line[left] = colour(count / (most * (lines[at]?.brokers.length ?? 1)));
    }
  };
  const put = (top: number, high: number): void => {
    for (let y = top; y < top + high; y += 1) words.set(line, y * pixels);
    line.set(grounds);
  };
  const [leader, follower, late] = ["--leader", "--follower", "--warning"].map((name) =>
    shades(colours("--paper"), colours(name), LIGHTEST),
  ) as [Shades, Shades, Shades];
  const most = [leaders.most(), followers.most(), lagging.most()] as const;
  line.set(grounds);
  for (let at = 0; at < lines.length; at += 1) {
    put(at * row, row);
    shade(leaders, most[0], at, leader);
    put(at * row + 1, half);
    shade(followers, most[1], at, follower);
    shade(lagging, most[2], at, late);
    put(at * row + 1 + half, half);
  }
  context.putImageData(image, 0, 0);
  return canvas;
}

/** One replica still shows, where the fullest pixel has many. */
const LIGHTEST = 0.35;

/** How many replicas fall on each pixel of each row. */
class Lane {
  readonly counts: Uint32Array;

  constructor(
    private readonly pixels: number,
    private readonly lines: Sheet["lines"],
  ) {
    this.counts = new Uint32Array(pixels * lines.length);
  }

  add(row: number, left: number): void {
    const at = row * this.pixels + left;
    this.counts[at] = (this.counts[at] ?? 0) + 1;
  }

  /** The most for each broker of a row. */
  most(): number {
    const inRow = ({ brokers }: Line, at: number): number =>
      this.counts.subarray(at * this.pixels, (at + 1) * this.pixels).reduce((most, count) => Math.max(most, count), 0) /
      brokers.length;
    return Math.max(0, ...this.lines.map(inRow));
  }
}

/** From one colour to another, by parts: pixels as an image's words have them. */
type Shades = (part: number) => number;

function shades(from: string, to: string, least = 0): Shades {
  const [start, end] = [channels(from), channels(to)];
  const table = Array.from({ length: 65 }, (_, step) => {
    const part = least + ((1 - least) * step) / 64;
    const [red = 0, green = 0, blue = 0] = start.map((value, at) =>
      Math.round(value + part * ((end[at] ?? 0) - value)),
    );
    return (0xff000000 | (blue << 16) | (green << 8) | red) >>> 0;
  });
  return (part) => table[Math.round(64 * Math.min(1, part))] ?? 0;
}

/** Red, green and blue of "rgb(1, 2, 3)". */
const channels = (colour: string): number[] => (colour.match(/\d+/g) ?? []).slice(0, 3).map(Number);
