// New topics or partitions: their benefit, cost and risks, and their diagram.
import { html, nothing, type TemplateResult } from "lit";
import type { OverviewLine } from "podstripe";
import { MOST_ROWS } from "podstripe-elements/data";
import type { CreatedTopic } from "../analysis/creation.js";
import { selectField } from "../controls/fields.js";
import { count, counted } from "../controls/words.js";
import { diagram } from "../my-cluster/diagram.js";
import { risksCard, tradeoffCards } from "../my-cluster/plan-costs.js";
import { taskOf, type Cluster } from "../state.js";
import type { Query } from "../workers/query.js";

type Show = (topic: string) => void;

/** Draws the selected topic, or else the first. It is unfolded beside the form, if it can give each broker a row. */
export function creationDiagram({ result, isStale, fault }: Query<"created">, cluster: Cluster, show: Show): unknown {
  const topics = result?.answer.topics ?? [];
  const topic = topics.find(({ name }) => name === cluster.topic) ?? topics[0];
  if (!topic?.drawn || fault) return nothing;
  const names = topics.map(({ name }) => [name, name] as const);
  return html`<details
    class="picture folded"
    ?open=${cluster.step === "pod" && topic.drawn.brokers.length <= MOST_ROWS}
  >
    <summary>The partitions of ${topic.name}</summary>
    ${names.length > 1 ? selectField("Show", topic.name, names, show) : nothing}
    ${diagram(topic.drawn, result?.question.broken, isStale)}
  </details>`;
}

export const preview = (query: Query<"created">, cluster: Cluster, show: Show): TemplateResult =>
  query.fault
    ? html`<p>No plan: ${query.fault.message}</p>`
    : html`${query.answer ? risksCard(query.answer.verdict) : nothing} ${creationDiagram(query, cluster, show)}`;

/** Export shows the verdict in place of the risks. */
export function creationSummary({ answer, fault }: Query<"created">, cluster: Cluster): TemplateResult {
  if (fault) return html`<p class="fault" role="alert">No plan: ${fault.message}</p>`;
  if (!answer) return html`<p>Placing partitions.</p>`;
  const placer = taskOf(cluster).balance
    ? "Balanced by load, which is not the controller's placement"
    : "Kafka's placer";
  const hosts = answer.load.filter(({ replicas }) => replicas > 0);
  const added = hosts.reduce((sum, { replicas }) => sum + replicas, 0);
  const cost = [
    { label: "adds", text: `${counted(added, "replica")} on ${counted(hosts.length, "broker")}` },
    { label: "copies", text: "nothing" },
  ];
  return html`<p class="lead">${placer}. Seed ${answer.seed}.</p>
    <div class="tradeoff">
      ${tradeoffCards({ benefit: answer.topics.map(lineOf), cost })}
      ${cluster.step === "export" ? nothing : risksCard(answer.verdict)}
    </div>`;
}

function lineOf({
  name,
  startPartition,
  partitions,
  replicationFactor,
  exposure,
  configs,
}: CreatedTopic): OverviewLine {
  const total = counted(startPartition + partitions, "partition");
  const parts = [
    startPartition > 0 ? `${count(startPartition)} → ${total}` : total,
    `replication factor ${replicationFactor}`,
    exposure ? counted(exposure.confined.part, "new canary", "new canaries") : "no rule",
  ];
  if (configs > 0) parts.push(counted(configs, "config"));
  return { label: "topic", text: `${name}: ${parts.join(", ")}` };
}
