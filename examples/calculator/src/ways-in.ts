// Where there is no cluster yet: which commands print what, so that somebody can go and get it.
import { html } from "lit";

const WAYS = [
  ["Topics and their replica assignments", "kafka-topics.sh --bootstrap-server HOST:9092 --describe > topics.txt"],
  [
    "Brokers and their racks",
    "kafka-cluster.sh list-endpoints --include-fenced-brokers --bootstrap-server HOST:9092 > brokers.txt",
  ],
  [
    "Replica sizes, to estimate how much data a plan copies",
    "kafka-log-dirs.sh --bootstrap-server HOST:9092 --describe > sizes.txt",
  ],
  ["All of the above", "podstripe snapshot --bootstrap-server HOST:9092 -o cluster.json"],
] as const;

export const waysIn = html`<div class="ways">
  <p>These commands are read-only. Drop their output files here, or paste each output in turn.</p>
  <dl>
    ${WAYS.map(
      ([what, command]) =>
        html`<dt>${what}</dt>
          <dd><code>${command}</code></dd>`,
    )}
  </dl>
  <p>The input is processed in your browser and is never uploaded.</p>
</div>`;
