// Asks what the user wants to do with the loaded cluster.
import { html, nothing, type TemplateResult } from "lit";
import { TASKS, taskOf, type Cluster, type Task } from "../state.js";
import { WORDS } from "./task.js";

/** In the first step, each task has a card. In the second, they are a row of tabs above the form. */
export function taskPicker(cluster: Cluster, choose: (kind: Task["kind"]) => void): TemplateResult {
  const isAsking = cluster.step === "load";
  const chosen = isAsking ? cluster.task?.kind : taskOf(cluster).kind;
  const button = (kind: Task["kind"]): TemplateResult =>
    html`<button aria-current=${kind === chosen ? "true" : nothing} @click=${() => choose(kind)}>
      <b>${WORDS[kind].name}</b>${isAsking ? html` <span>${WORDS[kind].purpose}</span>` : nothing}
    </button>`;
  return html`<section class="tasks ${isAsking ? "asking side" : ""}" aria-label="Tasks">
    ${isAsking ? html`<h2>What do you want to do?</h2>` : nothing}
    <div>${TASKS.map(button)}</div>
  </section>`;
}
