// A pasted or generated plan: its changes, benefit and cost, and buttons to copy it.
import { LitElement, css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import "../controls/copy-button.js";
import { emptyCanary } from "../controls/empty-canary.js";
import { list } from "../controls/findings.js";
import { Consent } from "./consent.js";
import { changesOf, changesTable, facts } from "./plan-costs.js";
import type { Proposal } from "../analysis/proposal.js";
import { panel } from "../controls/styles.js";
import { count } from "../controls/words.js";

@customElement("proposal-card")
export class ProposalCard extends LitElement {
  @property({ attribute: false }) proposal: Proposal | undefined;
  /** Whether a newer proposal is pending. */
  @property({ type: Boolean }) disabled = false;
  private readonly consent = new Consent(() => this.requestUpdate());

  static override styles = [
    panel,
    css`
      :host {
        padding: 0.7rem 0.9rem;
        border: 1px solid var(--line);
        border-radius: 8px;
      }
    `,
  ];

  override render() {
    if (!this.proposal) return nothing;
    const { name, fault, summary, changes = [], tradeoff, costFault, files, canary, isolated, verdict } = this.proposal;
    if (!summary || !verdict) {
      return html`<h3>${name}</h3>
        <p class="fault">No plan: ${fault}</p>`;
    }
    const changed = summary.partitions - summary.unchanged;
    const isDisabled = this.disabled || !this.consent.allows(verdict);
    return html`
      <h3>${name}</h3>
      <p class="lead">${changed > 0 ? changesOf({ ...summary, partitions: changed }) : "No partition changes."}</p>
      ${isolated && canary ? emptyCanary(isolated, canary) : nothing}
      ${tradeoff ? facts([...tradeoff.benefit, ...tradeoff.cost]) : html`<p class="faint">Cannot estimate the cost: ${costFault}</p>`}
      ${files && verdict.errors.length > 0 ? this.consent.render(verdict) : [facts(verdict.risks), list(verdict.checked)]}
      ${
        files
          ? html`<p class="row">
              <copy-button words="Copy this plan" ?disabled=${isDisabled} .text=${() => files.plan}></copy-button>
              <copy-button
                words="Copy its rollback"
                ?disabled=${isDisabled}
                .text=${() => files.rollback}
              ></copy-button>
            </p>`
          : html`<p class="fault">The plan has errors, so it cannot be copied.</p>`
      }
      ${
        changed > 0
          ? html`<details>
              <summary>Changes</summary>
              <div class="scroll" tabindex="0" role="region" aria-label="Changes of: ${name}">
                ${changesTable(changes)}
              </div>
              ${changed > changes.length ? html`<p>... and ${count(changed - changes.length)} more in the full plan.</p>` : nothing}
            </details>`
          : nothing
      }
    `;
  }
}
