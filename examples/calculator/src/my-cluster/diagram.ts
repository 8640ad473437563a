// The diagram of one topic.
import { html, type TemplateResult } from "lit";
import { inRows, memo, type Grid } from "podstripe-elements/data";
import type { Drawn } from "../analysis/stands.js";

const NONE: Grid["broken"] = [];

const gridOf = memo(({ brokers, columns, conditions, violations }: Drawn, broken: Grid["broken"]): Grid => ({
  ...columns,
  rows: inRows(brokers, columns.ids),
  broken,
  conditions,
  violations,
}));

/** Keeps its place empty until the topic is known. */
export const diagram = (drawn: Drawn | null | undefined, broken = NONE, isStale = false): TemplateResult =>
  drawn
    ? html`<podstripe-matrix class=${isStale ? "old" : ""} .grid=${gridOf(drawn, broken)}></podstripe-matrix>`
    : html`<div class="coming"></div>`;
