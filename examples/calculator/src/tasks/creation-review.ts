// New topics or partitions: the preview beside the form, and the review.
import { html, nothing, type TemplateResult } from "lit";
import { MOST_ROWS } from "podstripe-elements/data";
import type { Created, CreatedTopic } from "../analysis/creation.js";
import { selectField } from "../controls/fields.js";
import { list } from "../controls/findings.js";
import { count } from "../controls/words.js";
import { diagram } from "../my-cluster/diagram.js";
import { RACKS_UNKNOWN } from "../my-cluster/plan-summary.js";
import { taskOf, type Cluster } from "../state.js";
import type { Query } from "../workers/query.js";
import { wordsOf } from "./task.js";

type Show = (topic: string) => void;

/** Draws the selected topic, or else the first. The diagram is folded if it cannot give each broker a row. */
function picture({ result, isStale, fault }: Query<"created">, cluster: Cluster, show: Show): unknown {
  const topics = result?.answer.topics ?? [];
  const topic = topics.find(({ name }) => name === cluster.topic) ?? topics[0];
  if (!topic?.drawn || fault) return nothing;
  const names = topics.map(({ name }) => [name, name] as const);
  return html`<details class="picture" ?open=${topic.drawn.brokers.length <= MOST_ROWS}>
    <summary>The partitions of ${topic.name}</summary>
    ${names.length > 1 ? selectField("Show", topic.name, names, show) : nothing}
    ${diagram(topic.drawn, result?.question.broken, isStale)}
  </details>`;
}

export const preview = (query: Query<"created">, cluster: Cluster, show: Show): TemplateResult =>
  html`${query.answer && !query.fault ? findingsOf(query.answer) : nothing} ${picture(query, cluster, show)}`;

const findingsOf = ({ findings, withoutRacks }: Created): TemplateResult =>
  html`${withoutRacks ? RACKS_UNKNOWN : nothing} ${findings.length > 0 ? list({ findings, causes: [] }) : nothing}`;

/** The topics of the plan. Export shows the verdict in place of their findings. */
export function creationSummary({ answer, fault }: Query<"created">, cluster: Cluster): TemplateResult {
  const placer = taskOf(cluster).balance
    ? "Balanced by load, which is not the controller's placement"
    : "Kafka's placer";
  return html`<section class="plan" aria-labelledby="plan">
    <h2 id="plan">${wordsOf(cluster).plan}</h2>
    ${
      fault
        ? html`<p class="fault" role="alert">No plan: ${fault.message}</p>`
        : answer
          ? html`<p class="faint">${placer}. Seed ${answer.seed}.</p>
              ${topicsTable(answer.topics)} ${cluster.step === "export" ? nothing : findingsOf(answer)}`
          : html`<p>Placing partitions.</p>`
    }
  </section>`;
}

export const creationReview = (query: Query<"created">, cluster: Cluster, show: Show): TemplateResult =>
  html`<div class="side card">${creationSummary(query, cluster)}</div>
    <div class="below">${picture(query, cluster, show)}</div>`;

function table(label: string, columns: readonly string[], rows: readonly (readonly unknown[])[]): TemplateResult {
  const row = ([name, ...cells]: readonly unknown[]): TemplateResult =>
    html`<tr>
      <th scope="row">${name}</th>
      ${cells.map((cell) => html`<td>${cell}</td>`)}
    </tr>`;
  return html`<div class="scroll figures" tabindex="0" role="region" aria-label=${label}>
    <table>
      <thead>
        <tr>
          ${columns.map((name) => html`<th scope="col">${name}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map(row)}
      </tbody>
    </table>
  </div>`;
}

const topicsTable = (topics: readonly CreatedTopic[]): TemplateResult =>
  table(
    "Topics of the plan",
    ["topic", "partitions", "replication factor", "new canaries", "configs"],
    topics.map(({ name, startPartition, partitions, replicationFactor, exposure, configs }) => [
      name,
      (startPartition > 0 ? `${count(startPartition)} → ` : "") + count(startPartition + partitions),
      replicationFactor,
      exposure ? count(exposure.confined.part) : "no rule",
      startPartition > 0 ? "unchanged" : configs,
    ]),
  );
