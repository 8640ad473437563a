// Step 3: the plan's benefit, cost and risks. The topics, the findings and the blast radius are folded.
import { html, nothing, type TemplateResult } from "lit";
import "../controls/answers-panel.js";
import type { Card } from "../sharing/card.js";
import type { Checked } from "../analysis/checked.js";
import { cardOf } from "../sharing/facts.js";
import { selectField } from "../controls/fields.js";
import { gaps, list } from "../controls/findings.js";
import type { Inventory } from "../analysis/inventory.js";
import type { Judgment } from "../analysis/judged.js";
import type { Planned } from "../analysis/plan.js";
import type { Host } from "../mode.js";
import { changesOf } from "./plan-costs.js";
import "./proposal-card.js";
import { taskOf, type Cluster } from "../state.js";
import { creationDiagram, creationSummary } from "../tasks/creation-review.js";
import { createsPartitions, wordsOf } from "../tasks/task.js";
import { counted } from "../controls/words.js";
import { diagram } from "./diagram.js";
import { ruleSource } from "./loaded-rule.js";
import { planSummary, topicChanges } from "./plan-summary.js";
import type { Queries } from "./queries.js";
import "./topic-table.js";

export class ReviewStep {
  /** Whether the state has referred to the diagram, which then stays unfolded. */
  private showsDiagram = false;

  constructor(
    private readonly host: Host,
    private readonly asks: Queries,
  ) {}

  render(inventory: Inventory, map: unknown): TemplateResult {
    const { asks } = this;
    const { cluster } = this.host.asked;
    const [{ judged, stands }, task] = [asks, taskOf(cluster)];
    const judgment = judged.fault ? undefined : judged.answer;
    const isCreating = createsPartitions(task);
    const query = isCreating ? asks.created : asks.mended;
    let summary: unknown = html`<p>A plan needs the current topics. Add them in step 1.</p>`;
    if (isCreating) summary = creationSummary(asks.created, cluster);
    else if (inventory.listsTopics) summary = planSummary(this.host, asks.mended);
    const plan = html`<section class="plan ${query.answer && !query.current ? "pending" : ""}" aria-labelledby="plan">
        <h2 id="plan">${wordsOf(cluster).plan}</h2>
        ${summary}
      </section>
      ${map}`;
    if (isCreating) return html`${plan} ${creationDiagram(asks.created, cluster, (topic) => this.open(topic))}`;
    if (!asks.hasPartitions) return plan;

    const planned = asks.mended.fault ? undefined : asks.mended.answer;
    if (cluster.topic !== "" || cluster.as !== "current" || cluster.broken.length > 0) this.showsDiagram = true;
    const isolation = (): TemplateResult =>
      html`<details class="folded report" ?open=${inventory.planned > 0}>
          <summary>Findings and other plans</summary>
          ${judgment ? this.findings(judgment) : nothing}
        </details>
        <details class="folded printed">
          <summary>Blast radius and rollout</summary>
          <div class="halves">
            <section class="answers" aria-label="Blast radius">
              <answers-panel .reach=${stands.fault ? undefined : stands.answer?.reach}></answers-panel>
            </section>
            <section aria-label="Rollout">${asks.rollout.render(cluster.broken)}</section>
          </div>
        </details>`;
    return html`${plan} ${judged.fault ? html`<p class="fault" role="alert">${judged.fault.message}</p>` : nothing}
      <div class="folds">
        <details class="folded" ?open=${this.showsDiagram}>
          <summary>Topics and their diagrams</summary>
          <div class="halves">${this.topics(inventory, judgment, planned)}</div>
        </details>
        ${planned?.moves ? topicChanges(planned.moves.topics) : nothing}
        ${task.kind === "isolate" ? isolation() : nothing}
      </div>`;
  }

  private topics(inventory: Inventory, judgment: Judgment | undefined, planned: Planned | undefined): TemplateResult {
    const { judged, drawn } = this.asks;
    return html`
      <section aria-label="Topics" class=${judged.isStale ? "old" : ""}>
        <topic-table
          .rows=${judgment?.rows}
          .changes=${planned?.moves?.topics}
          .hasRule=${ruleSource(this.host.asked.cluster, inventory) !== "none"}
          .selected=${drawn.answer?.topic}
          @selected=${({ detail }: CustomEvent<string>) => this.open(detail)}
        ></topic-table>
      </section>
      <section class="picture" aria-label="Diagram">${this.diagram(inventory)}</section>
    `;
  }

  private open(topic: string): void {
    this.host.change({ topic });
    this.host.matrix()?.parentElement?.scrollIntoView({ block: "nearest" });
  }

  private diagram({ topics, planned }: Inventory): unknown {
    const { result, isStale } = this.asks.drawn;
    const { as } = this.host.asked.cluster;
    const hasMoves = this.asks.mended.answer?.moves !== undefined || as === "running" || as === "isolated";
    const views = Object.entries({
      current: "current assignment",
      ...(hasMoves && { running: "planned moves", isolated: "after the plan" }),
      ...(planned > 0 && topics.length > 0 && { planned: "after the pasted plan" }),
    });
    const choose = (view: string): void => this.host.change({ as: view as Cluster["as"] });
    return html`<div class="row title">
        <h2>${result?.answer?.topic ?? "Diagram"}</h2>
        ${views.length > 1 ? selectField("View", as, views, choose) : nothing}
      </div>
      ${diagram(result?.answer, result?.question.broken, isStale)}`;
  }

  private findings({ topics, plan, cost, preflight }: Judgment): TemplateResult {
    const { anew, judged } = this.asks;
    const proposal = anew.fault ? { name: "New assignment", fault: anew.fault.message } : anew.current;
    const generate = html`<p>
      <button class="button" @click=${() => this.asks.generate()}>Generate a new assignment</button>
      It places every replica anew, so it usually moves more than the plan above.
    </p>`;
    return html`<div class="halves">
      ${plan ? checked("The pasted plan", plan) : nothing}
      ${cost ? html`<proposal-card .proposal=${cost} ?disabled=${!judged.current}></proposal-card>` : nothing}
      ${topics ? checked("The topics", topics) : nothing}
      <div class="preflight">
        <p>
          New topics and deployments: ${preflight.found === 0 ? "no findings" : counted(preflight.found, "finding")}.
        </p>
        ${list(preflight)} ${gaps(preflight)}
      </div>
      ${proposal ? html`<proposal-card .proposal=${proposal}></proposal-card>` : topics ? generate : nothing}
    </div>`;
  }

  /** Returns undefined unless every result on screen is current. */
  card(sentence: string): Omit<Card, "link"> | undefined {
    const { inventory, stands, drawn, mended } = this.asks;
    const { cluster } = this.host.asked;
    if (!inventory.current || !stands.current || !drawn.current) return undefined;
    const { minInsyncReplicas, topicsWithoutMinIsr } = inventory.current;
    const given = cluster.minIsr === 0 ? "unknown" : `${cluster.minIsr} (assumed)`;
    const assumed = topicsWithoutMinIsr > 0 || minInsyncReplicas.length === 0 ? [given] : [];
    const summary = cluster.as === "running" || cluster.as === "isolated" ? mended.current?.moves?.summary : undefined;
    const { topic, brokers, columns } = drawn.current;
    return cardOf({
      name: stands.current.name,
      brokers,
      judged: cluster,
      topic,
      sentence,
      partitions: columns.partitions.length,
      minIsr: [...minInsyncReplicas, ...assumed].join(" or "),
      plan: summary && changesOf(summary),
    });
  }
}

const checked = (what: string, result: Checked): TemplateResult =>
  html`<div class="checked">
    <p>
      ${what}, checked against the brokers and the rule:
      ${result.found === 0 ? "no findings" : counted(result.found, "finding")}.
    </p>
    ${list(result)} ${gaps(result)}
  </div>`;
