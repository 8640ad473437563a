// Findings, as all of the page lists them: by their causes, the most harmful first.
import { html, nothing } from "lit";
import type { Cause, Finding } from "podstripe";
import type { Checked } from "../analysis/checked.js";
import { isCovered } from "../analysis/objections.js";
import { count } from "./words.js";

/** Causes with their findings, then findings that have no cause. */
export const list = ({ findings, causes }: Checked) => {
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
      ${own.map((finding) => html`<li>${finding.message}</li>`)}
    </ul>
    ${all > own.length ? html`<p class="faint">... and ${count(all - own.length)} more.</p>` : nothing}`;
  return item({ severity, message }, [
    advice ? html`<p>Suggested fix: ${advice}.</p>` : nothing,
    addsDetail ? details : nothing,
  ]);
}

/** One line, which expands to the whole message and its details. */
const item = ({ severity, message }: Pick<Finding, "severity" | "message">, details: unknown = nothing) =>
  html`<li class=${severity}>
    <details>
      <summary><b>${severity}</b>: ${message}</summary>
      ${details}
    </details>
  </li>`;

/** Without it, "nothing found" would say more than is known. */
export const gaps = ({ notChecked }: Pick<Checked, "notChecked">) =>
  notChecked.map(({ what, needs }) => html`<p class="faint">Not checked: ${what} (needs ${needs})</p>`);
