// The brokers: made of a few numbers, or one by one in a table.
import { LitElement, css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Broker } from "podstripe";
import { clusterOf, podsOf, shapeOf, withPods, type Pods } from "../cluster.js";
import { change, numberField, put, selectField, textOf } from "../controls/fields.js";
import { PRESETS, isSetting } from "./presets.js";
import { EXAMPLE, type Setting } from "../state.js";
import { panel } from "../controls/styles.js";
import { count, counted } from "../controls/words.js";

const STATES = ["up", "fenced", "shutting down", "cordoned"] as const;
/** Brokers that are built at most: what Kafka runs is far below. */
const MOST_BUILT = 10_000;
/** Rows of the table. */
const MOST_ROWS = 300;

@customElement("cluster-panel")
export class ClusterPanel extends LitElement {
  @property({ attribute: false }) setting: Setting = EXAMPLE;
  @state() private isOpen = false;
  @state() private said = "";

  static override styles = [
    panel,
    css`
      .scroll {
        max-height: 18rem;
        overflow: auto;
      }
      th {
        text-align: start;
      }
      td {
        padding: 0;
      }
      td input,
      td select {
        box-sizing: border-box;
        width: 100%;
        padding: 0.2rem;
        border: 0;
        background: none;
        color: inherit;
        font: inherit;
      }
      .id {
        width: 3.2em;
      }
      td input:focus-visible,
      td select:focus-visible {
        outline: 2px solid var(--accent);
      }
      option {
        background: var(--paper);
      }
    `,
  ];

  private get brokers(): readonly Broker[] {
    return this.setting.brokers;
  }

  override render() {
    const { racks, perRack } = shapeOf(this.brokers);
    return html`
      <h2>Cluster</h2>
      <p>${this.summary}</p>
      ${selectField(
        "Preset",
        PRESETS.find(({ setting }) => isSetting(this.setting, setting))?.name ?? "",
        PRESETS.map(({ name }) => [name, name]),
        (own) => change(this, { design: PRESETS.find(({ name }) => name === own)?.setting ?? this.setting }),
        "custom",
      )}
      <details>
        <summary>Generate brokers</summary>
        <div class="fields">
          ${numberField("Racks", racks, (racks) => this.build(racks, perRack ?? 1), { isBuilder: true })}
          ${numberField("Brokers per rack", perRack, (perRack) => this.build(racks, perRack), { min: 1, isBuilder: true })}
        </div>
        <p class="fault" role="status">${this.said}</p>
      </details>
      <details>
        <summary>Choose the canary pod</summary>
        ${this.canary}
      </details>
      <details @toggle=${({ target }: Event) => (this.isOpen = (target as HTMLDetailsElement).open)}>
        <summary>Edit brokers</summary>
        ${this.isOpen ? this.table : nothing}
      </details>
    `;
  }

  /** Which brokers are in the canary pod, as far as a few words can say it. */
  private get canary() {
    const pods = podsOf(this.brokers, this.setting.pod);
    const racks = [...new Set(this.brokers.flatMap(({ rack }) => rack ?? []))].sort();
    return html`<div class="fields">
      ${selectField(
        "Canary brokers",
        pods === undefined ? "" : "rack" in pods ? `rack ${pods.rack}` : "some",
        [["some", "first brokers of each rack"], ...racks.map((name) => [`rack ${name}`, `rack ${name}`] as const)],
        (own) => this.choose(own === "some" ? { perRack: 1 } : { rack: own.replace(/^rack /, "") }),
        "custom",
      )}
      ${
        pods && "perRack" in pods
          ? numberField("Canary brokers per rack", pods.perRack, (perRack) => this.choose({ perRack }), {
              min: 1,
              isBuilder: true,
            })
          : nothing
      }
    </div>`;
  }

  private get summary(): string {
    const some = (name: "rack" | "pod"): string => {
      const names = new Set(this.brokers.flatMap((broker) => broker[name] ?? []));
      return names.size > 0 ? counted(names.size, name) : `no ${name}s`;
    };
    return `${counted(this.brokers.length, "broker")}, ${some("rack")}, ${some("pod")}`;
  }

  private get table() {
    return html`<div class="scroll">
        <table>
          <thead>
            <tr>
              ${["id", "rack", "pod", "state"].map((name) => html`<th scope="col">${name}</th>`)}
              <td></td>
            </tr>
          </thead>
          <tbody>
            ${this.brokers.slice(0, MOST_ROWS).map((broker, at) => this.row(broker, at))}
          </tbody>
        </table>
      </div>
      ${this.brokers.length > MOST_ROWS ? html`<p class="faint">Only the first ${MOST_ROWS} brokers are shown.</p>` : nothing}
      <p class="row">
        <button class="button" @click=${this.add}>Add a broker</button>
      </p>`;
  }

  private row(broker: Broker, at: number) {
    const { id } = broker;
    const field = (name: "id" | "rack" | "pod", put: (text: string) => Partial<Broker>) =>
      html`<td class=${name}>
        <input
          aria-label="${name} of broker ${id}"
          .value=${String(broker[name] ?? "")}
          @change=${(event: Event) => this.put(at, put(textOf(event)))}
        />
      </td>`;
    return html`<tr>
      ${field("id", (text) => ({ id: Number(text) }))} ${field("rack", (text) => ({ rack: text || null }))}
      ${field("pod", (text) => ({ pod: text || null }))}
      <td>
        <select aria-label="state of broker ${id}" @change=${(event: Event) => this.put(at, stateOf(textOf(event)))}>
          ${STATES.map((name) => html`<option ?selected=${name === stateName(broker)}>${name}</option>`)}
        </select>
      </td>
      <td>
        <button class="plain" aria-label="remove broker ${id}" title="remove" @click=${() => this.drop(at)}>✕</button>
      </td>
    </tr>`;
  }

  private put(at: number, part: Partial<Broker>): void {
    put(this, { brokers: this.brokers.map((broker, other) => (other === at ? { ...broker, ...part } : broker)) });
  }

  private drop(at: number): void {
    put(this, { brokers: this.brokers.filter((_, other) => other !== at) });
  }

  private add(): void {
    const id = this.brokers.reduce((highest, broker) => Math.max(highest, broker.id), -1) + 1;
    const { rack = null, pod = null } = this.brokers.at(-1) ?? {};
    put(this, { brokers: [...this.brokers, { id, rack, pod }] });
  }

  private build(racks: number, perRack: number): void {
    const isWhole = Number.isInteger(racks) && Number.isInteger(perRack) && racks >= 0 && perRack > 0;
    if (!isWhole || Math.max(1, racks) * perRack > MOST_BUILT) {
      this.said = `Cannot generate ${racks} racks of ${perRack} brokers. Use whole numbers, at least 1 broker per rack and at most ${count(MOST_BUILT)} in total.`;
      return;
    }
    this.said = "";
    const { pod } = this.setting;
    const brokers = withPods(clusterOf(racks, perRack), podsOf(this.brokers, pod) ?? { perRack: 1 }, pod);
    put(this, { brokers, broken: [] });
  }

  private choose(pods: Pods): void {
    put(this, { brokers: withPods(this.brokers, pods, this.setting.pod) });
  }
}

function stateName({ fenced, inControlledShutdown, cordoned }: Broker): (typeof STATES)[number] {
  if (inControlledShutdown) return "shutting down";
  if (cordoned) return "cordoned";
  return fenced ? "fenced" : "up";
}

function stateOf(name: string): Partial<Broker> {
  return {
    fenced: name === "fenced",
    inControlledShutdown: name === "shutting down",
    cordoned: name === "cordoned",
  };
}
