// The picture of the brokers: a bar for each, grouped by rack and pod.
import { html, nothing, type TemplateResult } from "lit";
import { podColours } from "../pod-colours.js";
import { styled } from "../styled.js";
import { count, counted } from "../words.js";
import { moveFocus } from "./focus.js";
import { racksOf, smallestPod, type PodGroup, type RackGroup } from "./groups.js";
import { DISK_USE, NEW_REPLICAS, changes, detailsOf, type Measure } from "./measures.js";
import type { BrokerRow } from "./rows.js";

export interface Picture {
  rows: readonly BrokerRow[];
  measures: readonly Measure[];
  measure: Measure;
  /** The pod to highlight, or an empty string. */
  pod: string;
  byPod: boolean;
  selected: readonly number[] | undefined;
  selectedLabel: string;
  /** The broker that last had the focus. It is the only tab stop among the brokers. */
  active: BrokerRow | undefined;
  onMeasure: (measure: Measure) => void;
  onFocus: (row: BrokerRow) => void;
  onSelect: (row: BrokerRow) => void;
  /** With it, the names of racks and pods are buttons. */
  onSelectGroup: ((rows: readonly BrokerRow[]) => void) | undefined;
}

/** What all bars share. */
interface Scale {
  top: number;
  colours: ReadonlyMap<string, string>;
  tabStop: BrokerRow | undefined;
}

/** The number of brokers up to which each size of bar is used. More brokers are not drawn. */
const SIZES = { large: 24, medium: 96, small: 400, tiny: 5000 };

export function picture(view: Picture): TemplateResult {
  const { rows, measure } = view;
  const [size] = Object.entries(SIZES).find(([, most]) => rows.length <= most) ?? [];
  if (!size) return html`<p>The picture shows up to ${count(SIZES.tiny)} brokers.</p>`;
  const racks = racksOf(rows, view.byPod);
  const inPods = rows.filter(({ pod }) => pod !== null);
  const { domain, range } = podColours(inPods, view.pod || smallestPod(rows));
  const amounts = rows.map(measure.of);
  const scale: Scale = {
    top: Math.max(measure.top, ...amounts.flatMap(({ before, after }) => [before ?? 0, after ?? 0])),
    colours: new Map(domain.map((pod, at) => [pod, range[at] ?? ""])),
    tabStop: view.active ?? racks[0]?.pods[0]?.rows[0],
  };
  // A column is wide enough for the longest id, and where they are shown, for the longest figure.
  const labels = rows.map(({ id }) => String(id));
  if (rows.length <= SIZES.medium) labels.push(...amounts.map(({ after }) => measure.format(after ?? 0)));
  const letters = Math.max(...labels.map(({ length }) => length));
  const isPlanned = rows.some((row) => changes(measure, row));
  // Only a disk has a limit, which the background of its bar shows.
  const classes = [size, isPlanned && "planned", measure === DISK_USE && "limited"].filter(Boolean).join(" ");
  // A few brokers may spread out. Among many, a rack with a row of its own would get wider bars than the others.
  const stretch = Math.min(Math.max(24 / rows.length, 1.15), 2.5);
  return html`<div class="head">
      <h2>${measure.name} per broker${isPlanned ? ", after the plan" : ""}</h2>
      ${measureSwitch(view)}
    </div>
    <div
      class="racks ${classes}"
      ${styled({ "--letters": String(letters), "--stretch": String(stretch) })}
      @keydown=${moveFocus}
    >
      ${racks.map((rack) => rackGroup(rack, view, scale))}
    </div>
    <div class="foot">
      <p class="details" part="details">${details(view.active)}</p>
      <p class="legend">${legend(view, scale)}</p>
    </div>`;
}

function measureSwitch({ measures, measure, onMeasure }: Picture): unknown {
  if (measures.length < 2) return nothing;
  const choice = (own: Measure): TemplateResult =>
    html`<label>
      <input type="radio" name="measure" .checked=${own === measure} @change=${() => onMeasure(own)} />${own.name}
    </label>`;
  return html`<div class="switch" role="radiogroup" aria-label="What the bars show">${measures.map(choice)}</div>`;
}

function rackGroup({ name, brokers, pods }: RackGroup, view: Picture, scale: Scale): TemplateResult {
  const podGroup = (pod: PodGroup): TemplateResult =>
    html`<div class="pod" ${styled({ "--brokers": String(pod.rows.length), "--name": String(pod.name.length) })}>
      ${pod.name ? html`<p title=${pod.name}>${pod.name}</p>` : nothing}
      <div class="bars">${pod.rows.map((row) => button(row, view, scale))}</div>
    </div>`;
  const rows = pods.flatMap((pod) => pod.rows);
  return html`<div class="rack" role="group" aria-label=${name} ${styled({ "--brokers": String(brokers) })}>
    <p><b>${groupName(name, rows, view)}</b> <span class="faint">${counted(brokers, "broker")}</span></p>
    <div class="pods">${pods.map(podGroup)}</div>
  </div>`;
}

function groupName(name: string, rows: readonly BrokerRow[], { onSelectGroup }: Picture): unknown {
  return onSelectGroup ? html`<button class="group" @click=${() => onSelectGroup(rows)}>${name}</button>` : name;
}

function button(row: BrokerRow, view: Picture, scale: Scale): TemplateResult {
  const { id, condition } = row;
  const { measure, selected, selectedLabel } = view;
  const added = measure === NEW_REPLICAS ? 0 : row.added;
  const { before, after } = measure.of(row);
  const isDown = condition === "down";
  const figure = after === null ? "?" : measure.format(after);
  const former = before === null ? figure : measure.format(before);
  const isChanged = former !== figure && !isDown;
  const from = (100 * (before ?? 0)) / scale.top;
  const to = (100 * (after ?? before ?? 0)) / scale.top;
  const classes = [condition, isChanged && "changed", row.isDrained && "drained", row.pod === view.pod && "canary"];
  return html`<button
    class=${classes.filter(Boolean).join(" ")}
    tabindex=${row === scale.tabStop ? 0 : -1}
    title=${detailsOf(row)}
    aria-label=${[`broker ${id}`, isDown && "down", selected && selectedLabel].filter(Boolean).join(" ")}
    aria-pressed=${selected ? selected.includes(id) : nothing}
    ${styled({ "--pod": scale.colours.get(row.pod ?? "") ?? "var(--follower)" })}
    @focus=${() => view.onFocus(row)}
    @click=${() => view.onSelect(row)}
  >
    <s class="former">${isChanged ? former : ""}</s>
    <span class="figure">${isDown ? "down" : figure}</span>
    <span class="bar">
      ${added > 0 ? html`<b class="added">${added > 2 ? `+${count(added)}` : "●".repeat(added)}</b>` : nothing}
      ${after === null && !isDown ? html`<b>?</b>` : nothing}
      ${from === to ? nothing : html`<i class=${to > from ? "gain" : "loss"} ${styled({ height: `${Math.abs(to - from)}%` })}></i>`}
      <i ${styled({ height: `${Math.min(from, to)}%` })}></i>
    </span>
    <span class="id">${id}</span>
  </button>`;
}

/** Lists only what is drawn. */
function legend(view: Picture, { colours }: Scale): unknown[] {
  const { rows, measure } = view;
  const podKey = ([pod, colour]: [string, string]): TemplateResult => {
    const members = rows.filter((row) => row.pod === pod);
    return html`<span><i ${styled({ "--pod": colour })}></i>${groupName(pod, members, view)}</span>`;
  };
  const key = (name: string, words: string, isDrawn: (row: BrokerRow) => boolean): unknown =>
    rows.some(isDrawn) ? html`<span><i class=${name}></i>${words}</span>` : nothing;
  const growthOf = (row: BrokerRow): number => {
    const { before, after } = measure.of(row);
    return before === null || after === null ? 0 : after - before;
  };
  const avoided = rows.filter(({ condition }) => condition === "avoided");
  const reasons = [...new Set(avoided.flatMap((row) => row.reasons))].join(" or ");
  return [
    [...colours].map(podKey),
    key("gain", "gained", (row) => growthOf(row) > 0),
    key("dot", "new replica", ({ added }) => added > 0 && measure !== NEW_REPLICAS),
    key("loss", "freed", (row) => growthOf(row) < 0),
    key("drained", "to drain", ({ isDrained }) => isDrained),
    key("down", "down", ({ condition }) => condition === "down"),
    key("full", "too full", ({ condition }) => condition === "full"),
    key("avoided", reasons, ({ condition }) => condition === "avoided"),
  ];
}

function details(row: BrokerRow | undefined): TemplateResult {
  if (!row) return html`<slot name="hint" class="faint">Select a broker to see its figures.</slot>`;
  return html`<span><b>Broker ${row.id}</b>: ${detailsOf(row)}</span> <slot name="actions"></slot>`;
}
