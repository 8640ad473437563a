// Step 2 of every task except isolating: a small form beside its result.
import { html, nothing, type TemplateResult } from "lit";
import { keyed } from "lit/directives/keyed.js";
import { live } from "lit/directives/live.js";
import type { Inventory } from "../analysis/inventory.js";
import { numberField, optionalField, selectField, textField, textOf } from "../controls/fields.js";
import { fieldError } from "../controls/field-error.js";
import { faultOf, topicLabel, type Wrong } from "../controls/labels.js";
import { minIsrField } from "../controls/rule-fields.js";
import type { Host } from "../mode.js";
import { brokerIds } from "../my-cluster/broker-picker.js";
import { planSummary } from "../my-cluster/plan-summary.js";
import type { Queries } from "../my-cluster/queries.js";
import { NEW_TOPIC, taskOf, type NewTopic, type Task } from "../state.js";
import { preview } from "./creation-review.js";
import { WORDS, createsPartitions, missingInput } from "./task.js";

type Change = (part: Partial<Task>) => void;

/** More topics belong in a topics file. */
const MOST_TOPICS = 20;
const MOST_SUGGESTIONS = 50;

export function taskForm(host: Host, { created, mended }: Queries, inventory: Inventory): TemplateResult {
  const { cluster } = host.asked;
  const task = taskOf(cluster);
  const change: Change = (part) => host.change({ task: { ...taskOf(host.asked.cluster), ...part } });
  const show = (topic: string): void => host.change({ topic });
  const missing = missingInput(task, inventory);
  const wrong = missing ?? created.fault ?? mended.fault;
  const fields = {
    create: () => [newTopics(task, change, show, wrong), placer(task, change, wrong)],
    grow: () => [growth(task, change, inventory, wrong), placer(task, change, wrong)],
    drain: () => [
      html`<p class="faint">Select brokers in the picture. Kafka's internal topics move too.</p>`,
      brokerIds("Or enter broker ids", inventory.brokers, task.brokers, (brokers) => change({ brokers })),
    ],
    rebalance: () =>
      optionalField("Most replicas to move", task.maxMoves, "no limit", (maxMoves) => change({ maxMoves }), { wrong }),
    isolate: () => nothing,
  }[task.kind];
  const result = (): unknown => (createsPartitions(task) ? preview(created, cluster, show) : planSummary(host, mended));
  return html`<section class="card task side" aria-labelledby="task">
      <h2 id="task">${WORDS[task.kind].name}</h2>
      ${fields()}
      ${createsPartitions(task) || inventory.topics.length === 0 ? nothing : assumedMinIsr(host, inventory, mended.fault)}
    </section>
    <section class="plan below ${mended.answer && !mended.current ? "pending" : ""}" aria-label="Preview">
      ${missing === undefined && !host.isIncomplete ? result() : nothing}
    </section>`;
}

/** Renders the field for min ISR, unless every topic shows its own. */
export function assumedMinIsr(host: Host, { listsTopics, topicsWithoutMinIsr }: Inventory, wrong?: Wrong): unknown {
  if (listsTopics && topicsWithoutMinIsr === 0) return nothing;
  return html`<p class="faint">Some topics do not show their min ISR. Enter it, or 0 if it is unknown.</p>
    ${minIsrField(host.asked.cluster, (part) => host.change(part), wrong, 0)}`;
}

function newTopics(
  { newTopics: topics }: Task,
  change: Change,
  show: (topic: string) => void,
  wrong?: Wrong,
): TemplateResult {
  const fields = (topic: NewTopic, at: number): TemplateResult => {
    const set = (part: Partial<NewTopic>): void => {
      change({ newTopics: topics.map((own, index) => (index === at ? { ...own, ...part } : own)) });
      show((part.name ?? topic.name).trim());
    };
    const label = (words: string): string => topicLabel(words, at);
    const options = { min: 1, wrong };
    return html`<div class="new-topic">
      ${textField(label("Name"), topic.name, (name) => set({ name }), options)}
      <div class="knobs">
        ${numberField(label("Partitions"), topic.partitions, (partitions) => set({ partitions }), options)}
        ${numberField(label("Replication factor"), topic.replicationFactor, (replicationFactor) => set({ replicationFactor }), options)}
      </div>
      <div class="field">
        <label for="configs-${at}">${label("Configs")}</label>
        <textarea
          id="configs-${at}"
          rows="2"
          spellcheck="false"
          placeholder="One per line, such as retention.ms=86400000"
          aria-invalid=${wrong?.label === label("Configs")}
          aria-describedby="configs-${at}-error"
          .value=${live(topic.configs)}
          @input=${(event: Event) => set({ configs: textOf(event) })}
        ></textarea>
        ${fieldError(`configs-${at}-error`, faultOf(label("Configs"), wrong))}
      </div>
      ${
        topics.length > 1
          ? html`<button class="plain" @click=${() => change({ newTopics: topics.filter((_, index) => index !== at) })}>
              Remove topic ${at + 1}
            </button>`
          : nothing
      }
    </div>`;
  };
  const add = (): void => {
    const name = `${NEW_TOPIC.name}-${topics.length + 1}`;
    change({ newTopics: [...topics, { ...(topics.at(-1) ?? NEW_TOPIC), name }] });
    show(name);
  };
  // The key keeps the text of a removed topic from passing to the next one.
  return html`${keyed(topics.length, topics.map(fields))}
    <p><button class="button" ?disabled=${topics.length >= MOST_TOPICS} @click=${add}>Add a topic</button></p>`;
}

function growth({ topic, partitions }: Task, change: Change, { topics }: Inventory, wrong?: Wrong): TemplateResult {
  const suggestions = topics.filter((name) => name.includes(topic)).slice(0, MOST_SUGGESTIONS);
  return html`${textField("Topic", topic, (name) => change({ topic: name.trim() }), { wrong, suggestions: "topic-names" })}
    <datalist id="topic-names">${suggestions.map((name) => html`<option value=${name}></option>`)}</datalist>
    ${numberField("Partitions to add", partitions, (added) => change({ partitions: added }), { min: 1, wrong })}`;
}

const PLACERS = Object.entries({ balance: "Balance: by the brokers' load", kafka: "Kafka's placer" });

const placer = ({ balance, seed }: Task, change: Change, wrong?: Wrong): TemplateResult =>
  html`${selectField("Placer", balance ? "balance" : "kafka", PLACERS, (own) => change({ balance: own === "balance" }))}
  ${textField("Seed (optional)", seed, (text) => change({ seed: text.trim() }), { wrong })}`;
