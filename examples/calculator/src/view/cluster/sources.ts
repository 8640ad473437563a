// The commands that print the input.
import { html, type TemplateResult } from "lit";

const SERVER = "--bootstrap-server HOST:9092";
const COMMANDS = {
  "Everything at once, with disk capacity": `podstripe snapshot ${SERVER} -o cluster.json`,
  "Or, with Kafka's tools: topics": `kafka-topics.sh ${SERVER} --describe > topics.txt`,
  "Brokers and racks": `kafka-broker-api-versions.sh ${SERVER} > brokers.txt`,
  "The same from Kafka 4, with stopped brokers": `kafka-cluster.sh list-endpoints --include-fenced-brokers ${SERVER} > brokers.txt`,
  "Replica sizes": `kafka-log-dirs.sh ${SERVER} --describe > sizes.txt`,
  "The controller quorum": `kafka-metadata-quorum.sh ${SERVER} describe --status > quorum.txt`,
};
const TITLE = "Where to get the input";

export function sources(isFolded: boolean): TemplateResult {
  const list = html`<p class="faint">
      These commands only read. Load their output in any order, with pods.json and podstripe.toml if you have them.
    </p>
    <dl class="commands">
      ${Object.entries(COMMANDS).map(
        ([what, command]) =>
          html`<dt>${what}</dt>
            <dd><code>${command}</code></dd>`,
      )}
    </dl>`;
  return html`<section class="card" aria-label=${TITLE}>
    ${
      isFolded
        ? html`<details>
            <summary>${TITLE}</summary>
            ${list}
          </details>`
        : html`<h2>${TITLE}</h2>
            ${list}`
    }
  </section>`;
}
