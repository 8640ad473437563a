// The plan of a task that moves replicas: its benefit beside its cost, and its findings.
import { html, nothing, type TemplateResult } from "lit";
import { emptyCanary } from "../controls/empty-canary.js";
import { checkbox } from "../controls/fields.js";
import { gaps, list } from "../controls/findings.js";
import type { Host } from "../mode.js";
import { benefitsList, changesOf, changesTable, costsList } from "./plan-costs.js";
import type { Moves, TopicChanges } from "../analysis/plan.js";
import { taskOf } from "../state.js";
import { gainsOf } from "../tasks/gains.js";
import { counted } from "../controls/words.js";
import type { Query } from "../workers/query.js";

/** The number of topics whose changes are listed. */
const MOST_TOPICS = 100;

export const RACKS_UNKNOWN: TemplateResult = html`<p class="warned">
  Broker racks are unknown, so replicas of a partition may end up in the same rack.
</p>`;

export function planSummary(host: Host, { answer, fault }: Query<"mended">): TemplateResult {
  const { plan, exempt } = host.asked.cluster;
  const task = taskOf(host.asked.cluster);
  const isIsolating = task.kind === "isolate";
  const findings = fault ? [] : (answer?.checked.findings ?? []);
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
  const { canary, checked, isolated, moves, remaining, files } = answer;
  const isDone = isIsolating ? findings.length === 0 : findings.every(({ severity }) => severity === "info");
  const done = isIsolating ? "No moves are needed: every partition satisfies the rule." : "No moves are needed.";
  const none =
    isIsolating && canary.interval === 0 ? "There is no rule to apply." : isDone ? done : "No plan was generated.";
  // With files, the verdict has the findings.
  return html`
    ${!isolated || has("RULE_IGNORED") || has("VACUOUS_ISOLATION") ? nothing : emptyCanary(isolated, canary, moves && "The plan below only empties the pod.")}
    <p class="lead">
      ${moves ? changesOf(moves.summary) : none}
      ${moves?.errors.length ? html`<b class="fault">The plan has ${counted(moves.errors.length, "error")}.</b>` : nothing}
    </p>
    ${remaining > 0 ? html`<p class="warned">${counted(remaining, "partition")} left for another plan.</p>` : nothing}
    ${moves ? tradeoff(moves, gainsOf(task, answer)) : nothing}
    ${findings.length > 0 && !files ? list(checked) : nothing} ${options}
    ${moves?.costs.checked.findings.length && !files ? list(moves.costs.checked) : nothing}
    ${moves && !files ? gaps(moves.costs.checked) : nothing}
  `;
}

const tradeoff = ({ costs, withoutRacks }: Moves, gains: readonly TemplateResult[]): TemplateResult => html`
  ${withoutRacks ? RACKS_UNKNOWN : nothing}
  <div class="tradeoff">
    <div class="card benefit">
      <h3>Benefit</h3>
      ${benefitsList(costs, gains)}
    </div>
    <div class="card cost">
      <h3>Cost</h3>
      ${costsList(costs)}
    </div>
  </div>
`;

export const topicChanges = (topics: readonly TopicChanges[]): TemplateResult =>
  html`<details>
    <summary>Changes by topic</summary>
    <div class="scroll" tabindex="0" role="region" aria-label="Changes by topic">
      ${changesTable(topics.slice(0, MOST_TOPICS).flatMap(({ changes }) => changes.slice(0, 1000 / topics.length + 5)))}
    </div>
    <p class="faint">The first changes of each topic are listed. The exported plan has all of them.</p>
  </details>`;
