// New topics or partitions: the preview beside the form, and the review.
import { html, nothing, type TemplateResult } from "lit";
import type { Created, CreatedTopic } from "../analysis/creation.js";
import { selectField } from "../controls/fields.js";
import { gaps, list } from "../controls/findings.js";
import { count } from "../controls/words.js";
import { diagram } from "../my-cluster/diagram.js";
import { RACKS_UNKNOWN } from "../my-cluster/plan-summary.js";
import { taskOf, type Cluster } from "../state.js";
import type { Query } from "../workers/query.js";
import { wordsOf } from "./task.js";

type Show = (topic: string) => void;

/** Draws the selected topic, or else the first. The last result stays, dimmed, while the form has an error. */
function picture({ result, isStale }: Query<"created">, cluster: Cluster, show: Show): TemplateResult {
  const topics = result?.answer.topics ?? [];
  const topic = topics.find(({ name }) => name === cluster.topic) ?? topics[0];
  const names = topics.map(({ name }) => [name, name] as const);
  return html`<section class="card picture" aria-label="Diagram">
    <div class="row title">
      <h2>${topic?.name ?? "Diagram"}</h2>
      ${topic && names.length > 1 ? selectField("Show", topic.name, names, show) : nothing}
    </div>
    ${diagram(topic?.drawn, result?.question.broken, isStale)}
  </section>`;
}

export const preview = (query: Query<"created">, cluster: Cluster, show: Show): TemplateResult =>
  html`${query.answer && !query.fault ? findingsOf(query.answer) : nothing} ${picture(query, cluster, show)}`;

const KEYS_MOVE = html`<p class="warned" role="note">
  Adding partitions changes the partition of existing keys, and cannot be undone.
</p>`;

const findingsOf = ({ findings, withoutRacks, topics }: Created): TemplateResult =>
  html`${topics.some(({ startPartition }) => startPartition > 0) ? KEYS_MOVE : nothing}
  ${withoutRacks ? RACKS_UNKNOWN : nothing} ${findings.length > 0 ? list({ findings, causes: [] }) : nothing}`;

/** The topics with their findings, which Review and Export both show. */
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
              ${topicsTable(answer.topics)} ${findingsOf(answer)} ${answer.exports ? gaps(answer.exports) : nothing}`
          : html`<p>Placing partitions.</p>`
    }
  </section>`;
}

export const creationReview = (query: Query<"created">, cluster: Cluster, show: Show): TemplateResult =>
  html`${creationSummary(query, cluster)}
  ${
    query.answer && !query.fault
      ? html`<div class="browse">
          <section aria-label="Load per broker">${loadTable(query.answer)}</section>
          ${picture(query, cluster, show)}
        </div>`
      : nothing
  }`;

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

const loadTable = ({ load }: Created): TemplateResult =>
  html`<h2>What each broker receives</h2>
    ${table(
      "Brokers that receive replicas",
      ["broker", "rack", "pod", "leaders", "replicas"],
      load
        .filter(({ replicas }) => replicas > 0)
        .map(({ broker, rack, pod, leaders, replicas }) => [
          broker,
          rack,
          pod,
          `+${count(leaders)}`,
          `+${count(replicas)}`,
        ]),
    )}`;
