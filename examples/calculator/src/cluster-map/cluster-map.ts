// The picture of the cluster: a bar for each broker, grouped by rack.
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { styled } from "podstripe-elements/diagram";
import { podColours } from "../charts/pod-colours.js";
import { panel } from "../controls/styles.js";
import { count, counted } from "../controls/words.js";
import type { Bar, Chart } from "./bars.js";
import { mapStyles } from "./styles.js";

/** The tasks that take brokers. */
export type Purpose = "drain" | "isolate";

export interface Picked {
  purpose: Purpose;
  id: number;
}

const PURPOSES = {
  drain: { label: "to drain", hint: "Select the brokers to drain.", action: "Drain it" },
  isolate: { label: "in the canary pod", hint: "Select brokers for the canary pod.", action: "Put it in the pod" },
};

/** The number of brokers up to which each size of bar is used. More brokers are not drawn. */
const SIZES = { large: 24, medium: 96, small: 2000 };

/** Dispatches "picked" when the user selects a broker for a task. */
@customElement("cluster-map")
export class ClusterMap extends LitElement {
  @property({ attribute: false }) chart: Chart = { measure: "", bars: [] };
  /** The name of the canary pod. */
  @property() pod = "";
  @property({ attribute: false }) drained: readonly number[] | undefined;
  /** What a click selects a broker for. Without it, a click offers both tasks. */
  @property() purpose: Purpose | undefined;
  /** The broker that last had the focus. It is the picture's only tab stop. */
  @state() private active: number | undefined;

  static override styles = [panel, mapStyles];

  protected override willUpdate(changed: PropertyValues): void {
    if (changed.has("purpose") && !this.matches(":focus-within")) this.active = undefined;
  }

  override render(): TemplateResult {
    const { bars, measure } = this.chart;
    const [size] = Object.entries(SIZES).find(([, most]) => bars.length <= most) ?? [];
    if (!size) return html`<p>The picture shows up to ${count(SIZES.small)} brokers.</p>`;
    const racks = new Map<string, Bar[]>();
    for (const bar of bars) {
      const { rack } = bar.broker;
      const name = typeof rack === "string" ? `Rack ${rack}` : rack === null ? "No rack" : "Rack unknown";
      racks.set(name, [...(racks.get(name) ?? []), bar]);
    }
    const sorted = [...racks].sort(([left], [right]) => left.localeCompare(right, "en", { numeric: true }));
    const inPods = bars.map(({ broker }) => broker).filter(({ pod }) => pod);
    const { domain, range } = podColours(inPods, this.pod);
    const colours = new Map(domain.map((pod, at) => [pod, range[at] ?? ""]));
    const active = bars.find(({ broker }) => broker.id === this.active);
    const tabStop = active ?? sorted[0]?.[1][0];
    const digits = Math.max(...bars.map(({ broker }) => String(broker.id).length));
    const isPlanned = bars.some(({ before, after }) => before !== after);
    return html`<div class="row head">
        <h2>${measure} per broker${isPlanned ? ", after the plan" : ""}</h2>
        ${this.legend(colours)}
      </div>
      <div class="racks ${size}" ${styled({ "--digits": String(digits) })} @keydown=${moveFocus}>
        ${sorted.map(
          ([name, own]) =>
            html`<div class="rack" role="group" aria-label=${name} ${styled({ "--brokers": String(own.length) })}>
              <p><b>${name}</b> <span class="faint">${counted(own.length, "broker")}</span></p>
              <div>${own.map((bar) => this.button(bar, bar === tabStop, colours.get(bar.broker.pod ?? "")))}</div>
            </div>`,
        )}
      </div>
      <p class="row details">${this.details(active)}</p>`;
  }

  private isChosen({ broker }: Bar, purpose: Purpose): boolean {
    return purpose === "isolate" ? broker.pod === this.pod : (this.drained?.includes(broker.id) ?? false);
  }

  private pick(detail: Picked): void {
    // The button of an action disappears, so the focus returns to its broker.
    if (!this.purpose) this.renderRoot.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
    this.dispatchEvent(new CustomEvent("picked", { detail }));
  }

  private button(bar: Bar, isTabStop: boolean, colour = "var(--follower)"): TemplateResult {
    const { broker, state: mark, before, after, figure, added, details } = bar;
    const [{ id }, { purpose }] = [broker, this];
    const [from, to] = [before ?? 0, after ?? before ?? 0];
    const clicked = (): void => {
      this.active = id;
      if (purpose) this.pick({ purpose, id });
    };
    return html`<button
      class="${mark} ${this.isChosen(bar, "isolate") ? "canary" : ""} ${this.isChosen(bar, "drain") ? "drained" : ""}"
      tabindex=${isTabStop ? 0 : -1}
      title=${details}
      aria-label="broker ${id}${mark === "down" ? " down" : ""}${purpose ? ` ${PURPOSES[purpose].label}` : ""}"
      aria-pressed=${purpose ? this.isChosen(bar, purpose) : nothing}
      ${styled({ "--pod": colour })}
      @focus=${() => (this.active = id)}
      @click=${clicked}
    >
      <span class="figure">${mark === "down" ? mark : figure}</span>
      <span class="bar">
        ${added > 0 ? html`<b class="added">${added > 2 ? `+${count(added)}` : "●".repeat(added)}</b>` : nothing}
        ${after === null && mark !== "down" ? html`<b>?</b>` : nothing}
        ${from === to ? nothing : html`<i class=${to > from ? "gain" : "loss"} ${styled({ height: `${Math.abs(to - from)}%` })}></i>`}
        <i ${styled({ height: `${Math.min(from, to)}%` })}></i>
      </span>
      <span class="id">${id}</span>
    </button>`;
  }

  /** Lists only what is drawn. */
  private legend(colours: ReadonlyMap<string, string>): unknown[] {
    const { bars } = this.chart;
    const key = (name: string, words: string, isDrawn: (bar: Bar) => boolean): unknown =>
      bars.some(isDrawn) ? html`<span class="key"><i class=${name}></i>${words}</span>` : nothing;
    return [
      [...colours].map(([pod, colour]) => html`<span class="key"><i ${styled({ "--pod": colour })}></i>${pod}</span>`),
      key("gain", "gained", ({ before, after, added }) => added === 0 && (after ?? 0) > (before ?? 0)),
      key("dot", "new replica", ({ added }) => added > 0),
      key("loss", "freed", ({ before, after }) => after !== null && after < (before ?? 0)),
      ["down", "cordoned", "full"].map((mark) =>
        key(mark, mark === "full" ? "too full" : mark, (bar) => bar.state === mark),
      ),
    ];
  }

  private details(bar: Bar | undefined): TemplateResult {
    const hint = this.purpose ? PURPOSES[this.purpose].hint : "Select a broker to see its figures, or to plan for it.";
    if (!bar) return html`<span class="faint">${hint}</span>`;
    const { id } = bar.broker;
    const action = (purpose: Purpose): unknown =>
      this.purpose || this.isChosen(bar, purpose)
        ? nothing
        : html`<button class="plain" @click=${() => this.pick({ purpose, id })}>${PURPOSES[purpose].action}</button>`;
    return html`<span><b>Broker ${id}</b>: ${bar.details}</span> ${action("drain")} ${action("isolate")}`;
  }
}

/** Left and right go to the next broker, and up and down to the next rack. */
function moveFocus(event: KeyboardEvent): void {
  const own = event.target as HTMLButtonElement;
  const all = [...(event.currentTarget as HTMLElement).querySelectorAll("button")];
  const rack = own.closest(".rack");
  const buttonsOf = (group?: Element | null): HTMLButtonElement[] => [...(group?.querySelectorAll("button") ?? [])];
  const across = (other?: Element | null): HTMLButtonElement | undefined =>
    buttonsOf(other)[buttonsOf(rack).indexOf(own)] ?? buttonsOf(other).at(-1);
  const next = {
    ArrowLeft: all[all.indexOf(own) - 1],
    ArrowRight: all[all.indexOf(own) + 1],
    ArrowUp: across(rack?.previousElementSibling),
    ArrowDown: across(rack?.nextElementSibling),
    Home: all[0],
    End: all.at(-1),
  }[event.key];
  if (!next || event.altKey || event.metaKey) return;
  event.preventDefault();
  next.focus();
}
