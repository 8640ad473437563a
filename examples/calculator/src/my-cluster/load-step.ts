// Step 1: the inputs, what they describe, and what is missing.
import { html, nothing, type TemplateResult } from "lit";
import type { Inventory } from "../analysis/inventory.js";
import "./paste-field.js";
import type { Cluster } from "../state.js";
import { count, counted } from "../controls/words.js";
import type { Query } from "../workers/query.js";

const SERVER = "--bootstrap-server HOST:9092";
const COMMANDS = Object.entries({
  "Everything, including disk capacity": `podstripe snapshot ${SERVER} -o cluster.json`,
  "Or, with Kafka's tools: topics": `kafka-topics.sh ${SERVER} --describe > topics.txt`,
  "Brokers and racks": `kafka-cluster.sh list-endpoints --include-fenced-brokers ${SERVER} > brokers.txt`,
  "Replica sizes": `kafka-log-dirs.sh ${SERVER} --describe > sizes.txt`,
});

export function loadStep({ texts }: Cluster, query: Query<"inventory">, loadSample: () => void): TemplateResult {
  const { result, current, fault } = query;
  return html`<div class="halves">
    <section class="card" aria-labelledby="load">
      <h2 id="load">Load your cluster</h2>
      <p class="faint">The input is processed in your browser and is never uploaded.</p>
      <paste-field
        .texts=${texts}
        .entries=${texts.map((text) => result?.answer.entries[result.question.indexOf(text)])}
        .fault=${fault?.message ?? ""}
      ></paste-field>
      ${
        texts.length === 0
          ? html`<p class="row"><button class="button primary" @click=${loadSample}>Try a sample cluster</button></p>`
          : nothing
      }
    </section>
    <section aria-label="Summary and commands">
      ${current && current.brokers.length > 0 ? summary(current) : nothing}
      <h2>Where to get the input</h2>
      <p class="faint">These commands are read-only. Add their output in any order.</p>
      <dl class="ways">
        ${COMMANDS.map(
          ([what, command]) =>
            html`<dt>${what}</dt>
              <dd><code>${command}</code></dd>`,
        )}
      </dl>
    </section>
  </div>`;
}

function summary(inventory: Inventory): TemplateResult {
  const { brokers, brokersListed, unlistedBrokers, topics, partitions, planned, hasSizes, notes } = inventory;
  const withoutRack = brokers.filter(({ rack }) => rack === undefined).length;
  const racks = new Set(brokers.flatMap(({ rack }) => rack ?? [])).size;
  const fenced = brokers.filter((broker) => broker.fenced).length;
  const unracked = withoutRack === brokers.length ? "all brokers" : counted(withoutRack, "broker");
  const facts = [
    counted(brokers.length, "broker") +
      (brokersListed ? "" : ", inferred from replica lists") +
      (fenced > 0 ? `, ${count(fenced)} fenced` : ""),
    withoutRack > 0 && `Racks are unknown for ${unracked}: paste the output of kafka-cluster list-endpoints.`,
    withoutRack === 0 && (racks > 0 ? counted(racks, "rack") : "The brokers have no racks."),
    unlistedBrokers.length > 0 &&
      `Referenced by topics but missing from the broker list: ${unlistedBrokers.join(", ")}.`,
    topics.length > 0
      ? `${counted(topics.length, "topic")}, ${counted(partitions, "partition")}`
      : "No topics yet: paste the output of kafka-topics --describe.",
    topics.length > 0 &&
      inventory.topicsWithoutMinIsr > 0 &&
      `min.insync.replicas is unknown for ${counted(inventory.topicsWithoutMinIsr, "topic")}: set it in step 2.`,
    inventory.rules.length === 0 &&
      brokers.some(({ pod }) => pod) &&
      "Pods are known, but no rule: add podstripe.toml, or set the interval in step 2.",
    planned > 0 && `A plan for ${counted(planned, "partition")}`,
    hasSizes
      ? "Replica sizes are known."
      : "Replica sizes are unknown: paste the output of kafka-log-dirs to see how much data a plan copies.",
  ];
  return html`<h2>Cluster summary</h2>
    <ul class="summary">
      ${facts.map((fact) => (fact ? html`<li>${fact}</li>` : nothing))}
    </ul>
    ${notes.map(({ message }) => html`<p class="warned" role="note">Conflict: ${message}.</p>`)}`;
}
