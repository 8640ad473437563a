// The blast radius of each pod and rack.
import { LitElement, css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { NamedRadius, Radius } from "podstripe";
import { breaks } from "./fields.js";
import type { Reach } from "../analysis/reached.js";
import { panel } from "./styles.js";
import { count, counted } from "./words.js";

@customElement("answers-panel")
export class AnswersPanel extends LitElement {
  @property({ attribute: false }) reach: Reach | undefined;
  /** Why nothing can be counted. */
  @property() fault = "";

  static override styles = [
    panel,
    css`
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
    const { pods, racks, broken } = this.reach;
    return html`
      <h2>Blast radius in partitions</h2>
      ${this.radii("pod", pods, broken)} ${racks.length > 1 ? this.radii("rack", racks, null) : nothing}
    `;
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
