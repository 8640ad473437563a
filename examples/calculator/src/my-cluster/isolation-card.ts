// For an input with a rule: whether the cluster is still isolated, and the smallest repair.
import { html, nothing, type TemplateResult } from "lit";
import type { Compliance } from "../analysis/compliance.js";
import { list } from "../controls/findings.js";
import { count, counted, firstOf } from "../controls/words.js";
import type { Cluster } from "../state.js";
import type { Query } from "../workers/query.js";
import { named } from "../tasks/sentences.js";
import { changesOf, facts } from "./plan-costs.js";

export function verdictOf({ holds, violations, partitions: { whole } }: Compliance): string {
  if (holds === null) return "The input does not show whether the cluster is isolated.";
  return holds
    ? `The cluster is isolated. All ${count(whole)} partitions follow its rule.`
    : `The cluster is not isolated. Its rule is broken by ${count(violations)} of ${counted(whole, "partition")}.`;
}

export interface Actions {
  /** The plan for the loaded rule. */
  repair: Query<"mended">;
  go: (step: Cluster["step"]) => void;
  compare: () => void;
}

/** Without `actions`, the card only gives the answer. */
export function isolationCard(query: Query<"compliance">, actions?: Actions): TemplateResult {
  const { current: found, fault } = query;
  const state = found?.holds ? "well" : found?.holds === false ? "down" : "";
  return html`<section class="card isolation ${state}" aria-labelledby="isolation">
    <h2 id="isolation">Is this cluster still isolated?</h2>
    <p class="lead">${found ? answerOf(found) : (fault?.message ?? "Checking.")}</p>
    ${found?.podless.length ? html`<p class="warned">Without a pod: ${named(found.podless)}. Update pods.json.</p>` : nothing}
    ${found?.holds === false && actions ? repairOf(actions) : nothing}
    ${found?.causes.length ? [html`<h3>Other findings</h3>`, list({ findings: [], causes: found.causes })] : nothing}
    ${actions ? html`<p><button class="button" @click=${actions.compare}>Compare with another pod</button></p>` : nothing}
  </section>`;
}

function answerOf({ holds, topics, partitions }: Compliance): string {
  if (holds === null) return "Unknown. No listed partition breaks the rule, but pods or partitions are missing.";
  if (!holds) return `No. The rule is broken in ${counted(topics.length, "topic")}: ${firstOf(topics)}.`;
  return partitions.part === 0
    ? "Yes, but it has no canary partition, so the pod tests nothing."
    : `Yes, with ${counted(partitions.part, "canary partition")}. No moves are needed.`;
}

function repairOf({ repair: { current, fault }, go }: Actions): TemplateResult {
  if (fault) return html`<p class="fault" role="alert">No repair: ${fault.message}</p>`;
  if (!current) return html`<p>Planning the smallest repair.</p>`;
  const { moves, verdict } = current;
  return html`<h3>Smallest repair</h3>
    <p>${moves ? changesOf(moves.summary) : "No plan was generated."}</p>
    ${moves ? facts([...moves.benefit, ...moves.cost]) : nothing}
    ${verdict?.errors.map((words) => html`<p class="fault">${words}</p>`)}
    <p class="row">
      <button class="button primary" @click=${() => go("review")}>Review the repair</button>
      ${moves ? html`<button class="button" @click=${() => go("export")}>Export the repair</button>` : nothing}
    </p>`;
}
