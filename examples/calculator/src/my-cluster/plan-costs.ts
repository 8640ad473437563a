// The benefit, the cost, the risks and the changes of a plan.
import { html, nothing, type TemplateResult } from "lit";
import type { DiffSummary, OverviewLine, PartitionChange } from "podstripe";
import type { Tradeoff } from "../analysis/tradeoff.js";
import type { Verdict } from "../analysis/verdict.js";
import { gaps, list } from "../controls/findings.js";
import { withoutFlags } from "../controls/labels.js";
import { counted } from "../controls/words.js";

/** The plan in a sentence, without counts that are zero. */
export function changesOf({ partitions, replicasAdded, preferredLeaderChanges }: DiffSummary): string {
  const parts = [
    replicasAdded > 0 && counted(replicasAdded, "new replica"),
    preferredLeaderChanges > 0 &&
      counted(preferredLeaderChanges, "preferred leader changes", "preferred leaders change"),
  ];
  return `${counted(partitions, "partition changes", "partitions change")}: ${parts.filter(Boolean).join(", ")}.`;
}

/** Lists lines of an overview. */
export const facts = (lines: readonly OverviewLine[]): TemplateResult =>
  html`<dl class="facts">
    ${lines.map(
      ({ label, text, severity }) =>
        html`<div class=${severity ? "marked" : ""}>
          <dt>${label}</dt>
          <dd>${withoutFlags(text)}</dd>
        </div>`,
    )}
  </dl>`;

export const unmetRule = ({ unmet }: Verdict): unknown =>
  unmet ? html`<p class="unmet" role="note">${unmet}</p>` : nothing;

/** `more` follows the findings. */
export const risksCard = (verdict: Verdict, more: unknown = nothing): TemplateResult =>
  html`<div class="card risks ${verdict.errors.length > 0 ? "rejected" : ""}">
    <h3>Risks</h3>
    <p><strong>${verdict.sentence}</strong></p>
    ${unmetRule(verdict)} ${facts(verdict.risks)} ${list(verdict.checked, ["POD_DEPENDENCY"])} ${more}
    ${verdict.availability ? facts([{ ...verdict.availability, label: "today" }]) : nothing} ${gaps(verdict.checked)}
  </div>`;

export const tradeoffCards = ({ benefit, cost }: Tradeoff): TemplateResult =>
  html`<div class="card benefit">
      <h3>Benefit</h3>
      ${benefit.length > 0 ? facts(benefit) : html`<p class="faint">None of the measured figures improves.</p>`}
    </div>
    <div class="card cost">
      <h3>Cost</h3>
      ${facts(cost)}
    </div>`;

export const changesTable = (changes: readonly PartitionChange[]) =>
  html`<table class="changes">
    <tbody>
      ${changes.map(
        ({ topic, partition, before, after, reason }) =>
          html`<tr>
            <th scope="row">${topic}-${partition}</th>
            <td><del>${before?.join(", ")}</del> → ${after?.join(", ")}</td>
            <td class="faint">${reason}</td>
          </tr>`,
      )}
    </tbody>
  </table>`;
