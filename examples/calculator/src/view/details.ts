// The folds below the risks. One is open at a time.
import { html, nothing, type TemplateResult } from "lit";
import type { Details, Fold } from "../compute/answers/details.js";
import { capitalized, count } from "../words.js";
import { timeLabel } from "./answer.js";
import type { Page } from "./page.js";

const FOLDS: Record<Fold, string> = {
  health: "Health",
  topics: "Topics",
  moves: "What each change moves",
  rollout: "The order in which brokers get a new build",
};

export function details(page: Page): TemplateResult {
  const { last, current, fault } = page.answers.planner.get("details");
  const fold = (name: Fold): TemplateResult => {
    const isOpen = page.ui.fold === name;
    const toggled = ({ target }: Event): void => {
      if ((target as HTMLDetailsElement).open !== isOpen) page.show({ fold: isOpen ? undefined : name });
    };
    let content: unknown = nothing;
    if (isOpen && fault !== undefined) content = html`<p class="fault">${capitalized(fault)}.</p>`;
    else if (isOpen && last?.question.fold === name) content = contentOf(FOLDS[name], last.answer);
    return html`<details .open=${isOpen} @toggle=${toggled}>
      <summary>${FOLDS[name]}</summary>
      <div class=${current ? "" : "stale"}>${content}</div>
    </details>`;
  };
  const names = (Object.keys(FOLDS) as Fold[]).filter((name) => name !== "moves" || page.state.changes.length > 0);
  return html`<section class="card folds" aria-labelledby="details">
    <h2 id="details">Details <span class="when">${timeLabel(page)}</span></h2>
    ${names.map(fold)}
  </section>`;
}

function contentOf(title: string, { lines, table }: Details): TemplateResult {
  return html`${
    lines.length > 0
      ? html`<dl class="lines">
          ${lines.map(
            ({ label, text }) =>
              html`<dt>${label}</dt>
                <dd>${text}</dd>`,
          )}
        </dl>`
      : nothing
  }
  ${
    table
      ? html`<div class="scroll" tabindex="0" role="group" aria-label=${title}>
            <table>
              <thead>
                <tr>
                  ${table.columns.map((name) => html`<th scope="col">${name}</th>`)}
                </tr>
              </thead>
              <tbody>
                ${table.rows.map(
                  (row) =>
                    html`<tr>
                      ${row.map((cell) => html`<td>${cell}</td>`)}
                    </tr>`,
                )}
              </tbody>
            </table>
          </div>
          ${table.omitted > 0 ? html`<p class="faint">${count(table.omitted)} more are not listed.</p>` : nothing}`
      : nothing
  }`;
}
