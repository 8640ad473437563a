// The forms of the changes that place new partitions.
import { html, nothing, type TemplateResult } from "lit";
import { NewTopic } from "../../state/changes.js";
import { keptConfigs } from "../../state/configs.js";
import { checked } from "../../state/fields.js";
import { amountField, checkbox, countField, textField } from "../controls/fields.js";
import { TOPIC_LIST, suggesting } from "../picture/picture.js";
import type { Form } from "./form.js";

const BALANCE = "Prefer the least loaded brokers";

export function createForm({ page, change, edit }: Form<"create">): TemplateResult {
  const { topics } = change;
  const row = (topic: NewTopic, at: number): TemplateResult => {
    const editTopic = (part: Partial<NewTopic>): void => edit({ topics: topics.with(at, { ...topic, ...part }) });
    const remove = (): void => {
      edit({ topics: topics.toSpliced(at, 1) });
      page.show({}, ".open .another");
    };
    return html`<div class="fields group" role="group" aria-label="Topic ${at + 1}">
      ${textField("Name", topic.name, (name) => editTopic({ name }))}
      ${countField("Partitions", topic.partitions, (partitions) => editTopic({ partitions }))}
      ${countField("Replication factor", topic.replicationFactor, (replicationFactor) => editTopic({ replicationFactor }))}
      ${amountField("Expected size (GB)", topic.bytes, 1e9, "empty", (bytes) => editTopic({ bytes }))}
      <div class="wide">
        ${textField("Configs, one per line", topic.configs, (text) => editTopic({ configs: keptConfigs(text) }), { kind: "lines", placeholder: "retention.ms=86400000" })}
        ${topics.length > 1 ? html`<button class="link" @click=${remove}>Remove topic ${at + 1}</button>` : nothing}
      </div>
    </div>`;
  };
  const add = (): void => edit({ topics: [...topics, checked(NewTopic, { name: `new-topic-${topics.length + 1}` })] });
  return html`${topics.map(row)}
    <button class="link another" @click=${add}>Add another topic</button>
    ${checkbox(BALANCE, change.balance, (balance) => edit({ balance }))}`;
}

export function growForm({ page, change, edit }: Form<"grow">): TemplateResult {
  const topicField = textField(
    "Topic to grow",
    change.topic,
    (topic) => edit({ topic: topic.trim(), total: undefined }),
    {
      suggestions: TOPIC_LIST,
    },
  );
  return html`<div class="fields">
      ${suggesting(page, topicField)}
      ${countField("Partitions to add", change.partitions, (partitions) => edit({ partitions, total: undefined }))}
    </div>
    ${checkbox(BALANCE, change.balance, (balance) => edit({ balance }))}`;
}
