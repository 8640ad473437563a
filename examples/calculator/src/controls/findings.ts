// Findings, as all of the page lists them: by their causes, the most harmful first.
import { html, nothing, type TemplateResult } from "lit";
import type { Cause, Finding } from "podstripe";
import type { Checked } from "../analysis/checked.js";
import { isCovered } from "../analysis/objections.js";
import { withoutFlags } from "./labels.js";
import { count, counted } from "./words.js";

/** The longest clause of a message that is shown as its remedy. */
const SHORT = 100;

/** Lists causes with their findings, and then findings without a cause. The infos are collapsed, except those in `unfolded`. */
export const list = ({ findings, causes }: Pick<Checked, "findings" | "causes">, unfolded: readonly string[] = []) => {
  const others = findings.filter((finding) => !isCovered(finding, causes));
  const items = (areInfos: boolean): TemplateResult[] => {
    const isShown = ({ severity, code }: Cause | Finding): boolean =>
      (severity === "info" && !unfolded.includes(code)) === areInfos;
    const ofCause = (cause: Cause): Finding[] => findings.filter((finding) => finding.cause === cause.code);
    return [
      ...causes.filter(isShown).map((cause) => causeItem(cause, ofCause(cause))),
      ...others.filter(isShown).map((finding) => item(finding)),
    ];
  };
  const infos = items(true);
  return html`<ul class="findings">
    ${items(false)}
    ${
      infos.length === 0
        ? nothing
        : html`<li>
            <details class="infos">
              <summary class="faint">${counted(infos.length, "note")}</summary>
              <ul class="findings">
                ${infos}
              </ul>
            </details>
          </li>`
    }
  </ul>`;
};

function causeItem(cause: Cause, own: readonly Finding[]) {
  const all = Object.values(cause.findings).reduce((sum, number) => sum + number, 0);
  const addsDetail = own.length > 1 || own.some((finding) => finding.message !== cause.message);
  const details = html`<ul class="scroll" tabindex="0" aria-label="Findings with this cause">
      ${own.map((finding) => html`<li>${withoutFlags(finding.message)}</li>`)}
    </ul>
    ${all > own.length ? html`<p class="faint">... and ${count(all - own.length)} more.</p>` : nothing}`;
  return item(cause, cause.advice, addsDetail ? details : undefined);
}

/** Shows the first clause of a message and its remedy. The whole message and any details are folded. */
function item(finding: Pick<Finding, "severity" | "message" | "topic">, advice?: string | null, details?: unknown) {
  const { severity, topic } = finding;
  const message = withoutFlags(finding.message);
  const fact = factOf(message);
  const last = severity === "info" ? undefined : message.split("; ").slice(1).at(-1);
  const remedy = advice ? withoutFlags(advice) : last && last.length <= SHORT ? last : undefined;
  const isWhole = message === fact || message === `${fact}; ${remedy}`;
  const words = html`${severity === "info" ? nothing : html`<b>${asSentence(severity).slice(0, -1)}</b>`}
  ${asSentence(fact, topic)} ${remedy ? html`<span class="remedy">${asSentence(remedy)}</span>` : nothing}`;
  return html`<li class=${severity}>
    ${
      details || !isWhole
        ? html`<details>
            <summary class="message">${words}</summary>
            ${isWhole ? nothing : html`<p>${asSentence(message, topic)}</p>`} ${details}
          </details>`
        : html`<div class="message">${words}</div>`
    }
  </li>`;
}

/** A message has the form "[subject: ]fact[: consequence][; remedy]". Unlike a subject, a fact has a verb. */
function factOf(message: string): string {
  const parts = (message.split("; ")[0] ?? "").split(": ");
  const at = parts.findIndex((part) => / (is|are|has|have|would|could|cannot) /.test(part));
  return parts.slice(0, at < 0 ? undefined : at + 1).join(": ");
}

/** Adds a capital and a full stop. A name at the start keeps its case. */
export const asSentence = (text: string, name?: string): string =>
  `${name && text.startsWith(name) ? text : text.replace(/^[a-z](?=[a-z]*( |$))/, (first) => first.toUpperCase())}.`;

/** Without it, "nothing found" would say more than is known. */
export const gaps = ({ notChecked }: Pick<Checked, "notChecked">) =>
  notChecked.length === 0
    ? nothing
    : html`<details class="gaps">
        <summary class="faint">${counted(notChecked.length, "check")} skipped for lack of input</summary>
        ${notChecked.map(({ what, needs }) => html`<p>Not checked: ${what} (needs ${needs})</p>`)}
      </details>`;
