// Shows a result's overview: its verdict, its figures and its risks. Core has written every sentence.
import { html, nothing, type TemplateResult } from "lit";
import type { OverviewFigure } from "podstripe";
import { capitalized, counted } from "../words.js";
import type { PlanResult } from "./result.js";
import { RISK_KINDS, isRisk, risksOf, type Risk } from "./risks.js";

/** Beyond this many entries, infos and notes are folded. The other kinds never are. */
const UNFOLDED = 5;

function verdictSign(result: PlanResult): unknown {
  const worst = risksOf(result)[0]?.kind;
  if (worst === "error") return html`<span class="sign error" role="img" aria-label="Errors">×</span>`;
  if (worst === "warning" || result.verdict === "findings") {
    return html`<span class="sign warning" role="img" aria-label="Warnings">!</span>`;
  }
  return result.verdict === "fine" ? html`<span class="sign fine" role="img" aria-label="Fine">✓</span>` : nothing;
}

export function verdict(result: PlanResult): unknown {
  if (!result.overview) return nothing;
  return html`${verdictSign(result)}<span>${capitalized(result.overview.headline)}</span>`;
}

export function figures({ overview }: PlanResult): unknown {
  if (!overview?.figures) return nothing;
  const figure = ({ label, value, before, detail, severity }: OverviewFigure): TemplateResult =>
    html`<div class=${severity ?? ""} part="figure">
      <dt>${capitalized(label)}</dt>
      <dd class="value">
        ${before ? html`<span class="before">${before} →</span>` : nothing}
        ${value ?? html`<span class="faint">unknown</span>`}
      </dd>
      <dd class="faint">${detail}</dd>
    </div>`;
  return html`<dl class="figures" part="figures">${overview.figures.map(figure)}</dl>`;
}

function entryList(entries: readonly Risk[]): unknown {
  if (entries.length === 0) return nothing;
  const item = ({ kind, text, advice }: Risk): TemplateResult =>
    html`<li class=${kind}>
      <span class="sign ${kind}" aria-hidden="true">${RISK_KINDS[kind].sign}</span>
      <span
        ><b>${RISK_KINDS[kind].word}</b>
        ${text}${advice ? html`<span class="advice">${capitalized(advice)}</span>` : nothing}</span
      >
    </li>`;
  return html`<ul>
    ${entries.map(item)}
  </ul>`;
}

export function risks(result: PlanResult): unknown {
  const entries = risksOf(result);
  const shown = entries.filter(({ kind }, at) => at < UNFOLDED || (kind !== "info" && kind !== "note"));
  const folded = entries.slice(shown.length);
  const lines = [
    ...(result.overview?.lines.filter((line) => !isRisk(line, result)) ?? []),
    ...(result.overview?.notChecked.map(({ what, needs }) => ({
      label: "not checked",
      text: `${what} (needs ${needs})`,
    })) ?? []),
  ];
  if (entries.length + lines.length === 0) return nothing;
  const fold = html`<details>
    <summary>Details${folded.length > 0 ? ` and ${counted(folded.length, "more remark")}` : ""}</summary>
    ${entryList(folded)}
    <dl>
      ${lines.map(
        ({ label, text }) =>
          html`<dt>${capitalized(label)}</dt>
            <dd>${text}</dd>`,
      )}
    </dl>
  </details>`;
  return html`<div class="risks" part="risks">
    ${entryList(shown)}${folded.length + lines.length > 0 ? fold : nothing}
  </div>`;
}
