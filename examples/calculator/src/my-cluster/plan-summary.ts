// The plan of a task that moves replicas: its benefit, its cost and its risks.
import { html, nothing, type TemplateResult } from "lit";
import { emptyCanary } from "../controls/empty-canary.js";
import { checkbox } from "../controls/fields.js";
import type { Host } from "../mode.js";
import { changesOf, changesTable, risksCard, tradeoffCards } from "./plan-costs.js";
import type { TopicChanges } from "../analysis/plan.js";
import { taskOf } from "../state.js";
import type { Query } from "../workers/query.js";

/** The number of topics whose changes are listed. */
const MOST_TOPICS = 100;

export function planSummary(host: Host, { answer, fault }: Query<"mended">): TemplateResult {
  const { plan, exempt, step } = host.asked.cluster;
  const task = taskOf(host.asked.cluster);
  const isIsolating = task.kind === "isolate";
  const findings = fault ? [] : (answer?.verdict?.checked.findings ?? []);
  const has = (code: string): boolean => findings.some((finding) => finding.code === code);
  const option = (name: "partial" | "internalTopics", code: string, label: string): unknown =>
    plan[name] || has(code)
      ? checkbox(label, plan[name], (isChecked) => host.change({ plan: { ...plan, [name]: isChecked } }))
      : nothing;
  const options = [
    option(
      "partial",
      "PLAN_WITHHELD",
      `Plan only for partitions that can ${isIsolating ? "satisfy the rule" : "move"}`,
    ),
    (isIsolating && exempt.internal) || task.kind === "drain"
      ? nothing
      : option("internalTopics", "INTERNAL_TOPICS", "Include Kafka's internal topics"),
  ];
  if (fault)
    return html`<p class="fault" role="alert">No plan: ${fault.message}</p>
      ${options}`;
  if (!answer) return html`<p>Planning.</p>`;
  const { canary, isolated, moves, verdict, files } = answer;
  const isBlocked =
    findings.some(({ code, severity }) => code && severity !== "info") || (isIsolating && verdict?.unmet);
  let lead = isBlocked ? "No plan was generated." : "No moves are needed.";
  if (moves) lead = changesOf(moves.summary);
  if (!verdict && canary.interval === 0) lead = "There is no rule to apply.";
  // With files, Export shows the verdict above its button.
  const risks = verdict && !(files && step === "export") ? risksCard(verdict, options) : nothing;
  return html`
    ${!isolated || has("RULE_IGNORED") || has("VACUOUS_ISOLATION") ? nothing : emptyCanary(isolated, canary, moves && "The plan below only empties the pod.")}
    <p class="lead">${lead}</p>
    <div class="tradeoff">${moves ? tradeoffCards(moves) : nothing} ${risks}</div>
    ${risks === nothing ? options : nothing}
  `;
}

export const topicChanges = (topics: readonly TopicChanges[]): TemplateResult =>
  html`<details class="folded">
    <summary>Changes by topic</summary>
    <div class="scroll" tabindex="0" role="region" aria-label="Changes by topic">
      ${changesTable(topics.slice(0, MOST_TOPICS).flatMap(({ changes }) => changes.slice(0, 1000 / topics.length + 5)))}
    </div>
    <p class="faint">The first changes of each topic are listed. The exported plan has all of them.</p>
  </details>`;
