// For an input with a rule: whether the cluster is still isolated, and the smallest repair.
import { html, nothing, type TemplateResult } from "lit";
import type { IsolationRule } from "podstripe";
import type { Compliance } from "../analysis/compliance.js";
import type { Inventory } from "../analysis/inventory.js";
import { membersOf } from "../cluster.js";
import { list } from "../controls/findings.js";
import { count, counted, firstOf, sizeOf } from "../controls/words.js";
import type { Cluster } from "../state.js";
import type { Query } from "../workers/query.js";
import { named } from "../tasks/sentences.js";
import { changesOf } from "./plan-costs.js";

export function verdictOf({ holds, violations, partitions: { whole } }: Compliance): string {
  if (holds === null) return "The input does not show whether the cluster is isolated.";
  return holds
    ? `The cluster is isolated. All ${count(whole)} partitions follow its rule.`
    : `The cluster is not isolated. Its rule is broken by ${count(violations)} of ${counted(whole, "partition")}.`;
}

export function ruleInWords(
  { pod, interval, exempt }: IsolationRule,
  { brokers, isPublished }: Inventory,
): TemplateResult {
  const members = membersOf(brokers, { pod, canary: null });
  const { internal, topics = [], prefixes = [] } = exempt ?? {};
  const exemptions = [...(internal ? ["Kafka's internal topics"] : []), ...topics, ...prefixes.map((own) => `${own}*`)];
  return html`<p>
    ${isPublished ? "Published" : "Loaded"} rule: ${interval ? `interval ${interval}` : "fixed partitions"} on pod
    ${pod}, ${members.length > 0 ? `with ${named(members)}.` : html`<b>which has no brokers. Add pods.json.</b>`}
    ${exemptions.length > 0 ? `Exempt: ${firstOf(exemptions)}.` : nothing}
  </p>`;
}

export interface Actions {
  /** The plan for the loaded rule. */
  repair: Query<"mended">;
  go: (step: Cluster["step"]) => void;
  compare: () => void;
}

/** Without `actions`, the card only gives the answer. */
export function isolationCard(inventory: Inventory, query: Query<"compliance">, actions?: Actions): TemplateResult {
  const { current: found, fault } = query;
  const state = found?.holds ? "well" : found?.holds === false ? "down" : "";
  return html`<section class="card isolation ${state}" aria-labelledby="isolation">
    <h2 id="isolation">Is this cluster still isolated?</h2>
    <p class="lead">${found ? answerOf(found) : (fault?.message ?? "Checking.")}</p>
    ${inventory.rules.map((rule) => ruleInWords(rule, inventory))}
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
  const { moves, checked } = current;
  const { bytes, unknownSizes, violations } = moves?.costs ?? {};
  const copied = bytes ? `${unknownSizes ? "at least " : ""}${sizeOf(bytes)}` : "data of unknown size";
  return html`<h3>Smallest repair</h3>
    <p>${moves ? `${changesOf(moves.summary)} It copies ${copied}.` : "No plan was generated."}</p>
    ${violations?.after ? html`<p class="warned">It does not repair every partition. The review says why.</p>` : nothing}
    ${moves?.errors.map((words) => html`<p class="fault">${words}</p>`)}
    ${moves ? nothing : list({ causes: [], findings: checked.findings.filter(({ code }) => code !== "PLAN_WITHHELD") })}
    <p class="row">
      <button class="button primary" @click=${() => go("review")}>Review the repair</button>
      ${moves ? html`<button class="button" @click=${() => go("export")}>Export the repair</button>` : nothing}
    </p>`;
}
