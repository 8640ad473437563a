// How a grid is painted, on whatever has the canvas's methods: the page's canvas, or a file of SVG.
import { paintAxis } from "./axis-painter.js";
import { paintBands } from "./band-painter.js";
import type { Colours } from "./colours.js";
import { paintDense } from "./dense.js";
import { HEAD, columnOf, heightOf, isDense, type Sheet, type Window } from "./layout.js";
import { SIGNS, type Drawn } from "./legend.js";
import { nameOf } from "./lines.js";
import { paintMarks } from "./mark-painter.js";
import { paintReplicas } from "./replica-painter.js";
import { LONGEST_NAME, labeller } from "./short-names.js";
import { paintViolations } from "./violation-painter.js";

/** Gives the signs that it drew. */
export function paint(
  context: CanvasRenderingContext2D,
  sheet: Sheet,
  window: Window,
  width: number,
  colours: Colours,
): Drawn {
  const { lines, high, broken } = sheet;
  const drawn: Drawn = new Set();
  const column = columnOf(width, window.shown);
  if (isDense(sheet, column)) context.drawImage(paintDense(sheet, window, width, colours, drawn), 0, HEAD);
  else {
    paintReplicas(context, sheet, window, column, colours, drawn);
    paintBands(context, sheet, window, column, colours, drawn);
  }
  sheet.overlay?.paint(context, sheet, window, column, colours, drawn);
  paintViolations(context, sheet, window, column, colours, drawn);
  const added = Math.max(0, (sheet.firstAdded ?? Infinity) - window.from);
  if (added < window.shown) {
    context.lineWidth = 2;
    context.strokeStyle = colours(SIGNS.added.colour);
    context.strokeRect(added * column, HEAD, (window.shown - added) * column - 1, lines.length * high - 1);
    drawn.add("added");
  }
  paintAxis(context, sheet, window, column, colours);
  paintMarks(context, sheet, window, column, colours, drawn);
  const dead = new Set(broken);
  lines.forEach(({ brokers }, at) => {
    const top = HEAD + at * high;
    context.lineWidth = 1;
    context.strokeStyle = colours("--line");
    if (at > 0 && lines[at - 1]?.brokers[0]?.pod !== brokers[0]?.pod) line(context, top, width);
    if (brokers.every(({ fenced }) => fenced)) {
      hatch(context, top, high, width);
      drawn.add("fencedLine");
    }
    const lost = brokers.filter(({ id }) => dead.has(id)).length;
    if (lost === 0) return;
    const sign = lost === brokers.length ? "brokenLine" : "brokenSome";
    drawn.add(sign);
    context.lineWidth = 2;
    context.strokeStyle = colours(SIGNS[sign].colour);
    context.setLineDash(sign === "brokenSome" ? [4, 6] : []);
    // Under the numbers of a band, and through all that a broker has.
    line(context, sign === "brokenSome" ? top + high - 1 : top + high / 2, width);
    context.setLineDash([]);
  });
  return drawn;
}

/** Room above and around a picture that is kept. */
const CAPTION = 30;
const MARGIN = 8;

/** How large a picture is with its names. */
export function sizeOf(sheet: Sheet, width: number): { width: number; height: number } {
  return { width: width + namesWidth(sheet) + MARGIN, height: CAPTION + heightOf(sheet) + MARGIN };
}

/** The same with its names, under the sentence that goes with it, on paper: a picture that is kept. */
export function paintNamed(
  context: CanvasRenderingContext2D,
  caption: string,
  sheet: Sheet,
  window: Window,
  width: number,
  colours: Colours,
): Drawn {
  const { high } = sheet;
  const size = sizeOf(sheet, width);
  const names = namesWidth(sheet);
  context.fillStyle = colours("--paper");
  context.fillRect(0, 0, size.width, size.height);
  context.fillStyle = colours("--ink");
  context.font = "14px sans-serif";
  context.textAlign = "left";
  context.fillText(caption, 0, 20);
  context.font = nameFont(high);
  context.textAlign = "right";
  shortNames(sheet).forEach((name, at) => context.fillText(name, names - MARGIN, CAPTION + HEAD + (at + 0.7) * high));
  context.save();
  context.translate(names, CAPTION);
  const drawn = paint(context, sheet, window, width, colours);
  context.restore();
  return drawn;
}

const nameFont = (row: number): string => `${Math.min(12, row - 3)}px sans-serif`;

/** Returns the name of each row, with long pod and rack names shortened. */
export function shortNames({ rows, lines }: Sheet): string[] {
  const podLabel = labeller(rows, "pod", LONGEST_NAME);
  const rackLabel = labeller(rows, "rack", LONGEST_NAME);
  return lines.map(({ brokers, path }) => {
    const labelled = brokers.map((own) => ({ ...own, pod: podLabel(own.pod ?? ""), rack: rackLabel(own.rack ?? "") }));
    return nameOf({ brokers: labelled, path });
  });
}

function namesWidth(sheet: Sheet): number {
  const context = document.createElement("canvas").getContext("2d");
  if (!context) return 0;
  context.font = nameFont(sheet.high);
  return Math.max(0, ...shortNames(sheet).map((name) => context.measureText(name).width)) + 2 * MARGIN;
}

/** A fenced broker's row. */
function hatch(context: CanvasRenderingContext2D, top: number, row: number, width: number): void {
  context.beginPath();
  for (let left = 0; left < width; left += 8) {
    context.moveTo(left, top + row - 1);
    context.lineTo(left + row - 2, top + 1);
  }
  context.stroke();
}

function line(context: CanvasRenderingContext2D, y: number, width: number): void {
  context.beginPath();
  context.moveTo(0, y);
  context.lineTo(width, y);
  context.stroke();
}
