// What is known of the pasted cluster, and what is missing: asked for where it is missed.
import { LitElement, css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Broker } from "podstripe";
import { inRows } from "../../../bindings-wasm/elements/src/in-rows.js";
import { put, textOf } from "./fields.js";
import type { Inventory } from "./inventory.js";
import { EMPTY, type Cluster } from "./state.js";
import { panel } from "./styles.js";
import { count, counted } from "./words.js";

/** Brokers, and racks, that have a button each: beyond, ids are typed. */
const MOST = 120;

@customElement("inventory-panel")
export class InventoryPanel extends LitElement {
  @property({ attribute: false }) cluster: Cluster = EMPTY;
  @property({ attribute: false }) inventory: Inventory | undefined;
  @state() private said = "";

  static override styles = [
    panel,
    css`
      fieldset {
        display: flex;
        flex-wrap: wrap;
        gap: 0.25rem;
        min-width: 0;
        margin: 0.5rem 0;
        padding: 0;
        border: 0;
      }
      legend {
        margin-bottom: 0.25rem;
        font-size: 0.9rem;
      }
      .choice {
        max-width: 100%;
        overflow: hidden;
        min-width: 2rem;
        padding: 0.15rem 0.5rem;
        border: 1px solid var(--line);
        border-radius: 6px;
        background: none;
        color: inherit;
        font: inherit;
        font-size: 0.85rem;
        text-overflow: ellipsis;
        white-space: nowrap;
        cursor: pointer;
      }
      .choice[aria-pressed="true"] {
        border-color: var(--accent);
        background: var(--tint);
      }
      .choice:focus-visible {
        outline: 2px solid var(--accent);
      }
    `,
  ];

  override render() {
    const { inventory } = this;
    if (!inventory || inventory.brokers.length === 0) return nothing;
    return html`<h2>Cluster summary</h2>
      <ul>
        ${this.facts(inventory).map((fact) => html`<li>${fact}</li>`)}
      </ul>
      ${this.canary(inventory)}`;
  }

  private facts({ brokers, isListed, unlisted, topics, partitions, planned, hasSizes }: Inventory): string[] {
    const without = brokers.filter(({ rack }) => rack === undefined).length;
    const racks = new Set(brokers.flatMap(({ rack }) => rack ?? [])).size;
    const fenced = brokers.filter((broker) => broker.fenced).length;
    const of = counted(brokers.length, "broker");
    return [
      isListed ? `${of}${fenced > 0 ? `, ${count(fenced)} fenced` : ""}` : `${of}, inferred from replica lists`,
      without === 0
        ? racks > 0
          ? counted(racks, "rack")
          : "The brokers have no racks."
        : `Racks are unknown for ${without === brokers.length ? "all brokers" : counted(without, "broker")}: paste the output of kafka-cluster list-endpoints.`,
      ...(unlisted.length > 0 ? [`Referenced by topics but missing from the broker list: ${idsOf(unlisted)}.`] : []),
      topics.length > 0
        ? `${counted(topics.length, "topic")}, ${counted(partitions, "partition")}`
        : "No topics yet: paste the output of kafka-topics --describe.",
      ...(planned > 0 ? [`A plan for ${counted(planned, "partition")}`] : []),
      hasSizes
        ? "Replica sizes are known."
        : "Replica sizes are unknown: paste the output of kafka-log-dirs to see how much data a plan copies.",
    ];
  }

  /** By pressing brokers or racks, or as a list. */
  private canary({ brokers }: Inventory) {
    const { pod } = this.cluster;
    const own = brokers.filter((broker) => broker.pod === pod).map(({ id }) => id);
    const racks = new Map<string, number[]>();
    for (const { id, rack } of brokers) if (rack) racks.set(rack, [...(racks.get(rack) ?? []), id]);
    const button = (words: string, label: string, ids: readonly number[]) => {
      const isOwn = ids.every((id) => own.includes(id));
      const others = own.filter((id) => !ids.includes(id));
      return html`<button
        class="choice"
        aria-pressed=${isOwn}
        aria-label=${label}
        title=${label}
        @click=${() => this.choose(isOwn ? others : [...others, ...ids])}
      >
        ${words}
      </button>`;
    };
    return html`<fieldset>
        <legend>${own.length === 0 ? html`<b>Select the canary brokers</b>` : `In pod ${pod}: ${idsOf(own)}`}</legend>
        ${[...racks].slice(0, MOST).map(([rack, ids]) => button(`rack ${rack}`, `rack ${rack} in the canary pod`, ids))}
        ${brokers.length > MOST ? nothing : inRows(brokers.map(withoutPod)).map(({ id }) => button(String(id), `broker ${id} in the canary pod`, [id]))}
      </fieldset>
      <div class="field">
        <label for="ids">Or enter broker ids</label>
        <input
          id="ids"
          placeholder="4, 5, 10-12"
          .value=${own.join(", ")}
          aria-invalid=${this.said !== ""}
          @change=${(event: Event) => this.type(textOf(event), brokers)}
        />
      </div>
      ${this.said === "" ? nothing : html`<p class="fault" role="alert">${this.said}</p>`}`;
  }

  private type(text: string, brokers: readonly Broker[]): void {
    const ids = text
      .split(/[\s,]+/)
      .filter((part) => part !== "")
      .flatMap((part) => {
        const [, first = "", end = first] = /^(\d+)(?:-(\d+))?$/.exec(part) ?? [];
        if (first === "") return [NaN];
        return brokers.map(({ id }) => id).filter((id) => id >= Number(first) && id <= Number(end));
      });
    if (ids.some(Number.isNaN)) this.said = `"${text}" is not a list of broker ids. Example: 4, 5, 10-12.`;
    else if (text.trim() !== "" && ids.length === 0) this.said = `No broker id matches ${text}.`;
    else this.choose(ids);
  }

  private choose(ids: readonly number[]): void {
    this.said = "";
    put(this, { canary: [...new Set(ids)].sort((left, right) => left - right) });
  }
}

const withoutPod = ({ pod: _pod, ...broker }: Broker): Broker => broker;

const idsOf = (ids: readonly number[]): string =>
  ids.length > 12 ? `${count(ids.length)} brokers` : `broker${ids.length > 1 ? "s" : ""} ${ids.join(", ")}`;
