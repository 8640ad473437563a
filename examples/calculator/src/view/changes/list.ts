// The list of changes. One has its form open.
import { html, nothing, type TemplateResult } from "lit";
import { keyed } from "lit/directives/keyed.js";
import type { StepView } from "../../compute/answers/steps.js";
import { CHANGE_NAMES, newChange, type Change } from "../../state/changes.js";
import { withChangeAdded, withChangeMoved, withChangeRemoved } from "../../state/edits.js";
import { capitalized, stopped } from "../../words.js";
import type { Page } from "../page.js";
import { canaryForm } from "./canary.js";
import { formOf } from "./form.js";
import { addForm, planForm, rebalanceForm, retireForm } from "./moves.js";
import { titleOf } from "./titles.js";
import { createForm, growForm } from "./topics.js";

export function addChange(page: Page, change: Change): void {
  const at = page.state.changes.length;
  page.set(withChangeAdded(page.state, change));
  const hasField = change.kind !== "canary";
  const focus = `#change-${at} ${hasField ? ".form :is(input, textarea)" : ".title"}`;
  page.show({ open: at, selected: [], editsCluster: false }, focus);
}

export function changeList(page: Page): TemplateResult {
  const { changes } = page.state;
  const adder = (kind: Change["kind"]): TemplateResult =>
    html`<button class="chip" @click=${() => addChange(page, newChange(kind))}>${CHANGE_NAMES[kind]}</button>`;
  return html`<section class="card changes" aria-labelledby="changes">
    <h2 id="changes">Changes</h2>
    ${
      changes.length > 0
        ? html`<ol>
            ${changes.map((change, at) => item(page, change, at))}
          </ol>`
        : html`<p class="faint">
            Add a change to see what it gains and costs. Each starts from the result of the one before.
          </p>`
    }
    <div class="row adders" role="group" aria-label="Add a change">
      ${(Object.keys(CHANGE_NAMES) as Change["kind"][]).map(adder)}
    </div>
  </section>`;
}

function item(page: Page, change: Change, at: number): TemplateResult {
  const { state, ui } = page;
  const { step } = formOf(page, at, change);
  const isOpen = ui.open === at;
  const move = (name: "up" | "down", sign: string, to: number): unknown => {
    const isPossible = to >= 0 && to < state.changes.length;
    const clicked = (): void => {
      if (!isPossible) return;
      page.set(withChangeMoved(state, at, to));
      page.show({ open: isOpen ? to : undefined }, `#change-${to} .${name}`);
    };
    if (state.changes.length === 1) return nothing;
    return html`<button
      class="icon ${name}"
      aria-label="Move change ${at + 1} ${name}"
      aria-disabled=${!isPossible}
      @click=${clicked}
    >
      ${sign}
    </button>`;
  };
  const remove = (): void => {
    page.set(withChangeRemoved(state, at));
    page.show({ open: undefined }, `#change-${Math.min(at, state.changes.length - 2)} .title, .adders button`);
  };
  return html`<li id="change-${at}" class=${isOpen ? "open" : ""}>
    <div class="head">
      <button class="title" aria-expanded=${isOpen} @click=${() => page.show({ open: isOpen ? undefined : at })}>
        <span class="number">${at + 1}</span> <span>${titleOf(change, step)}</span>
      </button>
      ${move("up", "↑", at - 1)} ${move("down", "↓", at + 1)}
      <button class="icon" aria-label="Remove change ${at + 1}" title="Remove" @click=${remove}>✕</button>
    </div>
    ${isOpen ? keyed(`${at} ${change.kind}`, html`<div class="form">${form(page, change, at)}</div>`) : nothing}
    ${status(step)}
  </li>`;
}

function status(step: StepView | undefined): unknown {
  if (!step) return nothing;
  const { obstacle, made } = step;
  if (obstacle?.isIncomplete) return html`<p class="status warned">${obstacle.message}</p>`;
  if (obstacle) return html`<p class="status fault">Cannot be made: ${stopped(obstacle.message)}</p>`;
  if (!made) return html`<p class="status faint">Waits for an earlier change.</p>`;
  if (made.error) return html`<p class="status fault">Error: ${stopped(made.error)}</p>`;
  // The title already says which plan it is, and the list of risks has what needs attention.
  const outcome = made.headline
    ?.replace(/^(plan to|placement of) [^:]*: |; (needs attention: .*|no warnings)/g, "")
    .replace(/(?<=\d (error|warning)s?) \(.*/, "")
    .replace(/\d+ problems? that causes? .*/, "see the risks");
  return html`<p class="status faint">${capitalized(outcome ?? "no replica moves")}</p>`;
}

function form(page: Page, change: Change, at: number): TemplateResult {
  switch (change.kind) {
    case "canary":
      return canaryForm(formOf(page, at, change));
    case "add":
      return addForm(formOf(page, at, change));
    case "retire":
      return retireForm(formOf(page, at, change));
    case "rebalance":
      return rebalanceForm(formOf(page, at, change));
    case "create":
      return createForm(formOf(page, at, change));
    case "grow":
      return growForm(formOf(page, at, change));
    case "plan":
      return planForm(formOf(page, at, change));
  }
}
