// Findings, as all of the page lists them: by their causes, the most harmful first.
import { html, nothing } from "lit";
import type { Cause, Finding } from "podstripe";
import type { Checked } from "./checked.js";
import { count, counted } from "./words.js";

/** Causes with their findings, then findings that have no cause. */
export const list = ({ findings, causes }: Checked) => {
  const others = findings.filter(({ cause }) => !causes.some(({ code }) => code === cause));
  return html`<ul class="findings">
    ${causes.map((cause) =>
      causeItem(
        cause,
        findings.filter((finding) => finding.cause === cause.code),
      ),
    )}
    ${items(others)}
  </ul>`;
};

function causeItem({ severity, message, advice, findings }: Cause, own: readonly Finding[]) {
  const all = Object.values(findings).reduce((sum, number) => sum + number, 0);
  // One finding that says the same again helps nobody.
  const isMore = own.length > 1 || own.some((finding) => finding.message !== message);
  return html`<li class=${severity}>
    <span><b>${severity}</b>: ${message}</span
    >${advice ? html`<div class="faint">Suggested fix: ${advice}.</div>` : nothing}
    ${
      isMore
        ? html`<details>
            <summary>${counted(all, "finding")}</summary>
            <ul class="scroll" tabindex="0" aria-label="Findings with this cause">
              ${items(own)}
            </ul>
            ${all > own.length ? html`<p class="faint">... and ${count(all - own.length)} more.</p>` : nothing}
          </details>`
        : nothing
    }
  </li>`;
}

/** Findings as the items of a list, the first word in the colour of their severity. */
const items = (findings: readonly Finding[]) =>
  findings.map(({ severity, message }) => html`<li class=${severity}><b>${severity}</b>: ${message}</li>`);

/** Without it, "nothing found" would say more than is known. */
export const gaps = ({ notChecked }: Pick<Checked, "notChecked">) =>
  notChecked.map(({ what, needs }) => html`<p class="faint">Not checked: ${what} (needs ${needs})</p>`);
