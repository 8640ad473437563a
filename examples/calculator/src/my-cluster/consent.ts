// Shows the verdict on a plan. One with errors is exported only once the user has accepted them.
import { html, nothing, type TemplateResult } from "lit";
import type { Verdict } from "../analysis/verdict.js";
import { checkbox } from "../controls/fields.js";
import { asSentence, gaps } from "../controls/findings.js";
import { facts, unmetRule } from "./plan-costs.js";

/** It is not part of the state, so a link or file cannot carry it. */
export class Consent {
  /** Each result has its own verdict, so consent never passes to another plan. */
  private accepted: Verdict | undefined;

  constructor(private readonly changed: () => void) {}

  allows(verdict: Verdict): boolean {
    return verdict.errors.length === 0 || this.accepted === verdict;
  }

  render(verdict: Verdict): TemplateResult {
    const { sentence, errors, warnings } = verdict;
    const accept = (isChecked: boolean): void => {
      this.accepted = isChecked ? verdict : undefined;
      this.changed();
    };
    const items = (severity: string, messages: readonly string[]): TemplateResult[] =>
      messages.map((words) => html`<li class=${severity.toLowerCase()}><b>${severity}</b> ${asSentence(words)}</li>`);
    return html`<div class="verdict">
      <div role=${errors.length > 0 ? "alert" : "status"}>
        <p><strong>${sentence}</strong></p>
        ${unmetRule(verdict)}
        <ul class="findings">
          ${items("Error", errors)} ${items("Warning", warnings)}
        </ul>
      </div>
      ${facts(verdict.risks)} ${gaps(verdict.checked)}
      ${errors.length > 0 ? checkbox("Export it despite the errors", this.allows(verdict), accept) : nothing}
    </div>`;
  }
}
