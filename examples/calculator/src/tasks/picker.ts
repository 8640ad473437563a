// Asks what the user wants to do. It comes before the steps, which depend on the answer.
import { html, nothing, type TemplateResult } from "lit";
import { TASKS, type Task } from "../state.js";
import { WORDS } from "./task.js";

/** Until a task is chosen, each has a card with its purpose. Afterwards, they are a row of tabs. */
export function taskPicker(chosen: Task["kind"] | undefined, choose: (kind: Task["kind"]) => void): TemplateResult {
  const button = (kind: Task["kind"]): TemplateResult =>
    html`<button aria-current=${kind === chosen ? "true" : nothing} @click=${() => choose(kind)}>
      <b>${WORDS[kind].name}</b>${chosen ? nothing : html` <span>${WORDS[kind].purpose}</span>`}
    </button>`;
  return html`<section class="tasks ${chosen ? "tabs" : "asking"}" aria-label="Tasks">
    ${chosen ? nothing : html`<h2>What do you want to do?</h2>`}
    <div>${TASKS.map(button)}</div>
  </section>`;
}
