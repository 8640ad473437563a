// Findings, as all of the page lists them: by their causes, the most harmful first.
import { html, nothing, type TemplateResult } from "lit";
import type { Cause, Finding } from "podstripe";
import type { Checked } from "../analysis/checked.js";
import { isCovered } from "../analysis/objections.js";
import { withoutFlags } from "./labels.js";
import { count } from "./words.js";

/** Causes with their findings, then findings that have no cause. */
export const list = ({ findings, causes }: Pick<Checked, "findings" | "causes">) => {
  const others = findings.filter((finding) => !isCovered(finding, causes));
  return html`<ul class="findings">
    ${causes.map((cause) =>
      causeItem(
        cause,
        findings.filter((finding) => finding.cause === cause.code),
      ),
    )}
    ${others.map((finding) => item(finding))}
  </ul>`;
};

function causeItem({ severity, message, advice, findings }: Cause, own: readonly Finding[]) {
  const all = Object.values(findings).reduce((sum, number) => sum + number, 0);
  const addsDetail = own.length > 1 || own.some((finding) => finding.message !== message);
  const details = html`<ul class="scroll" tabindex="0" aria-label="Findings with this cause">
      ${own.map((finding) => html`<li>${withoutFlags(finding.message)}</li>`)}
    </ul>
    ${all > own.length ? html`<p class="faint">... and ${count(all - own.length)} more.</p>` : nothing}`;
  const fix = advice ? html`<p>Suggested fix: ${withoutFlags(advice)}.</p>` : nothing;
  return item({ severity, message }, advice || addsDetail ? [fix, addsDetail ? details : nothing] : undefined);
}

/** The whole message, which expands to its details if it has any. */
function item({ severity, message }: Pick<Finding, "severity" | "message">, details?: unknown): TemplateResult {
  const words = html`<b>${severity}</b>: ${withoutFlags(message)}`;
  return html`<li class=${severity}>
    ${
      details
        ? html`<details>
            <summary class="message">${words}</summary>
            ${details}
          </details>`
        : html`<div class="message">${words}</div>`
    }
  </li>`;
}

/** Without it, "nothing found" would say more than is known. */
export const gaps = ({ notChecked }: Pick<Checked, "notChecked">) =>
  notChecked.map(({ what, needs }) => html`<p class="faint">Not checked: ${what} (needs ${needs})</p>`);
