// The risks, one line each. A long list folds the remarks that need no action.
import { html, nothing, type TemplateResult } from "lit";
import { RISK_KINDS } from "podstripe-elements/data";
import type { ListedRisk } from "../compute/answers/review.js";
import { capitalized, counted, stopped } from "../words.js";
import { timeLabel } from "./answer.js";
import type { Page } from "./page.js";

/** Beyond this many entries, infos and notes are folded. The other kinds never are. */
const UNFOLDED = 4;

const isFolded = ({ kind }: ListedRisk, at: number): boolean => at >= UNFOLDED && (kind === "info" || kind === "note");

function riskList(all: readonly ListedRisk[]): TemplateResult {
  const item = ({ kind, change, text, advice }: ListedRisk): TemplateResult =>
    html`<li class=${kind}>
      <span class="sign" aria-hidden="true">${RISK_KINDS[kind].sign}</span>
      <span>
        <b>${RISK_KINDS[kind].word}${change ? ` in change ${change}` : ""}:</b> ${stopped(text)}
        ${advice ? html`<span class="faint">${stopped(capitalized(advice))}</span>` : nothing}
      </span>
    </li>`;
  return html`<ul class="risk-list">
    ${all.map(item)}
  </ul>`;
}

export function risks(page: Page): TemplateResult {
  const { last, current, fault } = page.answers.planner.get("review");
  const all = last?.answer.risks;
  const remarks = all?.filter(isFolded) ?? [];
  const listed = all?.filter((risk, at) => !isFolded(risk, at)) ?? [];
  const failure = last?.question.failed.length ? ", during the failure" : "";
  const isFine = all && last?.answer.isChecked && !listed.some(({ kind }) => kind === "error" || kind === "warning");
  return html`<section class="card" aria-labelledby="risks">
    <h2 id="risks" tabindex="-1">Risks <span class="when">${timeLabel(page, last?.question.time)}${failure}</span></h2>
    <div class=${current || !last ? "" : "stale"}>
      ${all ? nothing : html`<p>${fault === undefined ? "Checking…" : `Not checked: ${stopped(fault)}`}</p>`}
      ${isFine ? html`<p class="fine"><span class="sign" aria-hidden="true">✓</span> No warnings or errors.</p>` : nothing}
      ${listed.length > 0 ? riskList(listed) : nothing}
      ${
        remarks.length > 0
          ? html`<details class="remarks">
              <summary>${counted(remarks.length, "more remark")}</summary>
              ${riskList(remarks)}
            </details>`
          : nothing
      }
    </div>
  </section>`;
}
