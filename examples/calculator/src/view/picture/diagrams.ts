// The diagram of one topic, today and after the changes.
import { html, nothing, type TemplateResult } from "lit";
import { inRows, type Grid } from "podstripe-elements/data";
import { HEAD } from "podstripe-elements/diagram";
import type { Diagram } from "../../compute/answers/diagram.js";
import type { Picture } from "../../compute/answers/picture.js";
import { toggled, withView } from "../../state/edits.js";
import { count, counted } from "../../words.js";
import type { Page } from "../page.js";

/** A new grid would be painted again, so each diagram keeps its own. */
const grids = new WeakMap<Diagram, Grid>();

function gridOf(diagram: Diagram): Grid {
  const { brokers, columns, conditions, violations, exposed, failed = [] } = diagram;
  const grid = grids.get(diagram) ?? {
    ...columns,
    // The marks of exposure take the place of the tint of canary partitions.
    ...(exposed && { pods: [], overlay: overlayOf(exposed) }),
    rows: inRows(brokers, columns.ids),
    broken: failed,
    conditions,
    violations,
  };
  grids.set(diagram, grid);
  return grid;
}

/** Tints the exposed columns, and puts a bar above each, so that colour is not the only sign. */
function overlayOf(exposed: readonly boolean[]): Grid["overlay"] {
  return {
    paint(context, { lines, high }, { from, shown }, width, colours) {
      const gap = width > 6 ? 1 : 0;
      context.fillStyle = colours("--broken");
      for (let at = from; at < from + shown; at += 1) {
        if (!exposed[at]) continue;
        const left = (at - from) * width + gap;
        context.globalAlpha = 0.16;
        context.fillRect(left, HEAD, width - 2 * gap, lines.length * high);
        context.globalAlpha = 1;
        context.fillRect(left, HEAD - 5, width - 2 * gap, 5);
      }
    },
    words: (usual, _sheet, { column }) => (exposed[column] ? `${usual} A bad build can reach it.` : usual),
  };
}

export function diagrams(page: Page, { partitions }: Picture): TemplateResult {
  if (!partitions?.diagrams.length) return html`<p class="faint">There is no partition to draw.</p>`;
  const fail = ({ detail }: CustomEvent<readonly number[]>): void =>
    page.set(withView(page.state, { failed: toggled(page.state.view.failed, detail) }));
  // A phone has the two diagrams above each other, so their rows are lower.
  const share = partitions.diagrams.length > 1 && innerWidth < 600 ? 0.25 : undefined;
  const reached = partitions.leader === undefined ? "exposed" : `led by broker ${partitions.leader}`;
  const figure = (diagram: Diagram): TemplateResult => {
    const all = `${counted(diagram.columns.partitions.length, "partition")} of ${partitions.topic}`;
    const exposed = diagram.exposed?.filter(Boolean).length;
    const time = diagram.time === "today" ? "Today" : "After";
    return html`<figure>
      <figcaption>
        <b>${time}</b> ${exposed === undefined ? all : `${count(exposed)} of the ${all} ${reached}`}
      </figcaption>
      <podstripe-matrix
        role="group"
        aria-label="Diagram, ${diagram.time}"
        .windowShare=${share}
        .grid=${gridOf(diagram)}
        @broken=${fail}
      ></podstripe-matrix>
    </figure>`;
  };
  const hasMarks = partitions.diagrams.some(({ exposed }) => exposed);
  return html`<div class="diagrams">${partitions.diagrams.map(figure)}</div>
    <p class="faint key">
      ${hasMarks ? html`<span><i class="exposed"></i> Exposed: a bad build on the canary can reach this partition.</span>` : nothing}
      <span>Select a broker, rack or pod to fail it.</span>
    </p>`;
}
