// Step 1: the inputs, what they describe, and what is missing.
import { html, nothing, type TemplateResult } from "lit";
import type { Inventory } from "../analysis/inventory.js";
import "./paste-field.js";
import { SAMPLES, isSample } from "./sample-names.js";
import type { Host } from "../mode.js";
import { counted } from "../controls/words.js";
import type { Query } from "../workers/query.js";

const SERVER = "--bootstrap-server HOST:9092";
const COMMANDS = Object.entries({
  "Everything, including disk capacity": `podstripe snapshot ${SERVER} -o cluster.json`,
  "Or, with Kafka's tools: topics": `kafka-topics.sh ${SERVER} --describe > topics.txt`,
  "Brokers and racks": `kafka-broker-api-versions.sh ${SERVER} > brokers.txt`,
  "Or, from Kafka 4, with fenced brokers": `kafka-cluster.sh list-endpoints --include-fenced-brokers ${SERVER} > brokers.txt`,
  "Replica sizes": `kafka-log-dirs.sh ${SERVER} --describe > sizes.txt`,
});

/** The loader is folded once the input has brokers, racks and topics, and nothing is wrong with it. */
export function loadStep(host: Host, { result, answer, fault }: Query<"inventory">): TemplateResult {
  const { texts } = host.asked.cluster;
  const isComplete =
    answer?.listsTopics && answer.brokersListed && answer.brokers.every(({ rack }) => rack !== undefined);
  const isDone = isComplete && !fault && answer.entries.every((entry) => !entry.fault);
  const sample = (words: string, text: string): TemplateResult =>
    html`<button class="button ${text === SAMPLES.plain ? "primary" : ""}" @click=${() => host.take([text])}>
      ${words}
    </button>`;
  return html`${answer && answer.brokers.length > 0 ? missingFacts(answer) : nothing}
    <details class="loader" ?open=${!isDone}>
      <summary>
        ${texts.length === 0 ? "Load your cluster" : `${counted(texts.length, "input")}: add or remove`}
      </summary>
      <div class="halves">
        <div>
          <p class="faint">The input is processed in your browser and is never uploaded.</p>
          <paste-field
            .texts=${texts}
            .entries=${texts.map((text) => result?.answer.entries[result.question.indexOf(text)])}
            .fault=${fault?.message ?? ""}
          ></paste-field>
          ${
            texts.every(isSample)
              ? html`<p class="row">
                  ${sample("Try a sample cluster", SAMPLES.plain)}
                  ${sample("Try one with a canary rule", SAMPLES.ruled)}
                </p>`
              : nothing
          }
        </div>
        <section aria-label="Commands">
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
      </div>
    </details>`;
}

/** Says what the input lacks, and how to add it. */
function missingFacts(inventory: Inventory): TemplateResult {
  const { brokers, brokersListed, unlistedBrokers, topics, listsTopics, planned, hasSizes } = inventory;
  const withoutRack = brokers.filter(({ rack }) => rack === undefined).length;
  const unracked = withoutRack === brokers.length ? "all brokers" : counted(withoutRack, "broker");
  const facts = [
    !brokersListed && "The brokers are inferred from replica lists, so an empty one is missing.",
    withoutRack > 0 &&
      `Racks are unknown for ${unracked}: paste the output of kafka-broker-api-versions, or of kafka-cluster list-endpoints in Kafka 4.`,
    unlistedBrokers.length > 0 &&
      `Referenced by topics but missing from the broker list: ${unlistedBrokers.join(", ")}.`,
    !listsTopics && "The topics are unknown: paste the output of kafka-topics --describe.",
    inventory.topicsWithoutMinIsr > 0 &&
      `min.insync.replicas is unknown for ${counted(inventory.topicsWithoutMinIsr, "topic")}: paste the output of kafka-configs --describe. Tasks that move replicas also let you enter it.`,
    inventory.rules.length === 0 &&
      brokers.some(({ pod }) => pod) &&
      "The input has pods, but no rule: add podstripe.toml, or check the rule above.",
    planned > 0 && `A plan for ${counted(planned, "partition")} is loaded: choose Isolate, then Review, to check it.`,
    topics.length > 0 &&
      !hasSizes &&
      "Replica sizes are unknown: paste the output of kafka-log-dirs to see how much data a plan copies.",
  ];
  return html`<div class="missing faint">${facts.map((fact) => (fact ? html`<p>${fact}</p>` : nothing))}</div>`;
}
