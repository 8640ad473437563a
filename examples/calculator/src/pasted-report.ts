// What podstripe finds wrong with the pasted cluster and its plan, and what would mend it.
import { LitElement, css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import "@awesome.me/webawesome/dist/components/button/button.js";
import type { Checked } from "./checked.js";
import { gaps, list } from "./findings.js";
import type { Judgment } from "./judged.js";
import "./proposal-card.js";
import type { Proposal } from "./proposal.js";
import { panel } from "./styles.js";
import { counted } from "./words.js";

/** Says "anew" if somebody wants all topics placed anew. */
@customElement("pasted-report")
export class PastedReport extends LitElement {
  /** What it is about. */
  @property() name = "";
  @property({ attribute: false }) judgment: Judgment | undefined;
  @property({ attribute: false }) anew: Proposal | undefined;

  static override styles = [
    panel,
    css`
      .parts {
        display: grid;
        gap: 1rem 1.5rem;
        grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
        align-items: start;
      }
      .scroll {
        max-height: 22rem;
        overflow: auto;
      }
    `,
  ];

  override render() {
    if (!this.judgment) return nothing;
    const { topics, plan, cost } = this.judgment;
    return html`<h2>Findings: ${this.name}</h2>
      <div class="parts">
        ${plan ? this.findings("The pasted plan", plan) : nothing}
        ${topics ? this.findings("The topics", topics) : nothing}
        ${cost ? html`<proposal-card .proposal=${cost}></proposal-card>` : nothing}
        ${
          this.anew
            ? html`<proposal-card .proposal=${this.anew}></proposal-card>`
            : topics
              ? html`<p>
                  <wa-button size="s" appearance="outlined" @click=${() => this.dispatchEvent(new CustomEvent("anew"))}>
                    Generate a new assignment
                  </wa-button>
                  like kafka-reassign-partitions --generate
                </p>`
              : nothing
        }
      </div>`;
  }

  private findings(what: string, checked: Checked) {
    return html`<div class="checked">
      <p>
        ${what}, checked against the brokers and the rule:
        ${checked.found === 0 ? "no findings" : counted(checked.found, "finding")}.
      </p>
      ${list(checked)} ${gaps(checked)}
    </div>`;
  }
}
