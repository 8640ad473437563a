// Step 2: the canary brokers, the interval and the exempt topics.
import { html, nothing, type TemplateResult } from "lit";
import { brokersOf } from "../cluster.js";
import { checkbox } from "../controls/fields.js";
import type { Inventory } from "../analysis/inventory.js";
import type { Wrong } from "../controls/labels.js";
import type { Host } from "../mode.js";
import {
  definitions,
  exposureField,
  intervalField,
  intervalInWords,
  minIsrField,
  podField,
} from "../controls/rule-fields.js";
import type { Cluster } from "../state.js";
import { brokerPicker } from "./broker-picker.js";
import "./list-field.js";

export function podStep(host: Host, inventory: Inventory, wrong: Wrong | undefined): TemplateResult {
  const { cluster } = host.asked;
  const { pod, exempt } = cluster;
  const change = (part: Partial<Cluster>): void => host.change(part);
  const brokers = brokersOf(inventory.brokers, cluster);
  const hasOtherPods = inventory.brokers.some((broker) => broker.pod && broker.pod !== pod);
  return html`<div class="halves">
    <section class="card" aria-labelledby="pod">
      <h2 id="pod">Choose the canary brokers</h2>
      <p class="faint">
        They get a new build first. The pod needs at least as many brokers as a partition has replicas.
      </p>
      ${brokerPicker(brokers, pod, change)}
      ${hasOtherPods ? podField(cluster, brokers, (part) => change({ ...part, canary: null })) : nothing}
    </section>
    <section class="card" aria-labelledby="rule">
      <h2 id="rule">Choose the canary partitions</h2>
      <div class="knobs">${intervalField(cluster, change, wrong)} ${exposureField(cluster, change)}</div>
      <p class="faint">${intervalInWords(cluster)}</p>
      <h2>Exempt topics</h2>
      <p class="faint">Exempt topics have no canary partitions and stay out of the canary pod.</p>
      <list-field
        label="Topic names, or prefixes that end in *"
        placeholder="payments, billing.*"
        .value=${[...exempt.topics, ...exempt.prefixes.map((prefix) => `${prefix}*`)].join(", ")}
        .accept=${(items: string[]) => change({ exempt: { ...exempt, ...exemptionsOf(items, inventory.topics) } })}
      ></list-field>
      ${checkbox("Exempt Kafka's internal topics, and so all coordinators", exempt.internal, (internal) =>
        change({ exempt: { ...exempt, internal } }),
      )}
      ${
        inventory.topicsWithoutMinIsr > 0 || inventory.topics.length === 0
          ? minIsrField("Min ISR of topics that do not show theirs", cluster, change, wrong)
          : nothing
      }
      ${definitions}
    </section>
  </div>`;
}

/** Throws if a name or a prefix matches no topic. */
function exemptionsOf(items: readonly string[], names: readonly string[]): { topics: string[]; prefixes: string[] } {
  const topics = items.filter((item) => !item.endsWith("*"));
  const prefixes = items.filter((item) => item.endsWith("*")).map((item) => item.slice(0, -1));
  const unknown = [
    ...topics.filter((topic) => !names.includes(topic)),
    ...prefixes
      .filter((prefix) => !prefix || !names.some((name) => name.startsWith(prefix)))
      .map((prefix) => `${prefix}*`),
  ];
  if (unknown.length > 0) throw new Error(`No topic matches ${unknown.join(", ")}. The exemptions are unchanged.`);
  return { topics, prefixes };
}
