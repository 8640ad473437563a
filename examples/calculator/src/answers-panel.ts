// What follows from the placement: what can be hurt, what to look out for, what to hand to Kafka's tools.
import { LitElement, css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { NamedRadius, Radius } from "podstripe";
import "./copy-button.js";
import { breaks } from "./fields.js";
import type { Checked } from "./checked.js";
import { gaps, list } from "./findings.js";
import type { As } from "./handed.js";
import type { Reach } from "./reached.js";
import { panel } from "./styles.js";
import { count, counted } from "./words.js";

@customElement("answers-panel")
export class AnswersPanel extends LitElement {
  @property({ attribute: false }) reach: Reach | undefined;
  /** What all of it is about. */
  @property() name = "";
  /** The topic that is drawn. */
  @property() topic = "";
  /** What to look out for; undefined as long as that is not known. */
  @property({ attribute: false }) preflight: Checked | undefined;
  /** Makes a text for one of Kafka's tools. */
  @property({ attribute: false }) hand: ((as: As) => Promise<string>) | undefined;
  /** Why nothing can be counted. */
  @property() fault = "";

  static override styles = [
    panel,
    css`
      .copied {
        display: grid;
        gap: 0.3rem;
        margin-bottom: 0.8rem;
      }
      @media print {
        h2:has(+ .copied),
        .copied {
          display: none;
        }
      }
      /* A rack may have a name of any length. */
      td:first-child {
        overflow-wrap: anywhere;
      }
      table + table {
        margin-top: 0.6rem;
      }
    `,
  ];

  override render() {
    if (this.fault)
      return html`<h2>Blast radius</h2>
        <p class="fault" role="status">${this.fault}</p>`;
    if (!this.reach) return nothing;
    const { preflight } = this;
    const { pods, racks, broken } = this.reach;
    return html`
      <h2>Blast radius in partitions: ${this.name}</h2>
      ${this.radii("pod", pods, broken)} ${racks.length > 1 ? this.radii("rack", racks, null) : nothing}
      ${preflight ? this.warnings(preflight) : nothing}
      ${
        this.topic === ""
          ? nothing
          : html`<h2>Export ${this.topic} as shown</h2>
              ${this.copied("create", "kafka-topics --create --replica-assignment")}
              ${this.copied("plan", "kafka-reassign-partitions --reassignment-json-file")}`
      }
    `;
  }

  private warnings(checked: Checked) {
    return html`<h2>Preflight: ${this.name}</h2>
      ${checked.found === 0 ? html`<p>No warnings.</p>` : list(checked)} ${gaps(checked)}`;
  }

  private copied(as: As, tool: string) {
    return html`<p class="copied">
      <code>${tool}</code>
      <copy-button
        id=${as}
        words="Copy ${as === "create" ? "assignment" : "plan"}"
        .text=${() => this.hand?.(as) ?? ""}
      ></copy-button>
    </p>`;
  }

  private radii(kind: string, rows: readonly NamedRadius[], broken: Radius | null) {
    if (rows.length === 0 && !broken) return nothing;
    const cells = ({ led, hosted, belowMinIsr, offline }: Radius) =>
      [led, hosted, belowMinIsr, offline].map(({ part }) => html`<td>${count(part)}</td>`);
    return html`<table>
      <thead>
        <tr>
          ${[kind, "led", "hosted", "< min ISR", "offline"].map((name) => html`<th scope="col">${name}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          (row) =>
            html`<tr>
              <td>
                <button
                  class="plain"
                  title="Fail or restore ${counted(row.brokers.length, "broker")}"
                  @click=${() => breaks(this, row.brokers)}
                >
                  ${row.name ?? `no ${kind}`}
                </button>
              </td>
              ${cells(row)}
            </tr>`,
        )}
        ${
          broken
            ? html`<tr class="fault">
                <td>failed</td>
                ${cells(broken)}
              </tr>`
            : nothing
        }
      </tbody>
    </table>`;
  }
}
