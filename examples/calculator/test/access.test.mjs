// axe looks for what a keyboard or a screen reader cannot use.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { after, before, test } from "node:test";
import { Site, data, hundred, racked, stock } from "./page.mjs";
import { settled } from "./settled.mjs";
import { repetitionIf } from "./tier.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

const texts = ["describe-brokers-down.txt", "list-endpoints-fenced.txt", "log-dirs.txt"].map((name) =>
  data(`kafka-4.4/${name}`),
);
const at = (step, more) => ({ mode: "cluster", cluster: { texts, canary: [0, 1, 2], interval: 3, step, ...more } });
const healthy = { texts: [data("kafka-4.4/snapshot.json")] };

for (const { name, state, scheme = "light", width = 1400, open = [], isRepetition } of [
  { name: "light" },
  { name: "dark", scheme: "dark", isRepetition: true },
  { name: "a phone", width: 390, isRepetition: true },
  { name: "a broken pod, in the dark", state: { broken: [4, 5, 6] }, scheme: "dark" },
  { name: "pasted topics", state: { brokers: racked, text: data("kafka-4.4/describe.txt") } },
  { name: "a pasted text that is wrong", state: { text: '{\n"version":' } },
  { name: "an error beside its field", state: { replicationFactor: 4 }, isRepetition: true },
  { name: "a hundred brokers", state: hundred(10_000), isRepetition: true },
  { name: "the builders", open: ["Generate brokers", "Choose the canary pod", "Edit brokers"] },
  { name: "the advanced settings", open: ["Advanced", "Show the steps"] },
  { name: "the menu for sharing", state: at("load"), open: ["Share"], width: 320 },
  { name: "no input yet", state: { mode: "cluster" } },
  ...["load", "pod", "review", "export"].flatMap((step) => [
    { name: `${step}, during an outage`, state: at(step), scheme: "dark" },
    { name: `${step}, on a small phone`, state: at(step, healthy), width: 320, isRepetition: true },
  ]),
  ...["light", "dark"].map((scheme) => ({
    name: `a recommendation, ${scheme}`,
    state: at("load", { texts: [stock({ brokers: 12, topics: 3 }, 5)], canary: null, interval: 10 }),
    open: ["Isolate"],
    scheme,
    isRepetition: scheme === "dark",
  })),
  {
    name: "a loaded rule, on a small phone",
    state: at("load", {
      texts: [
        ...healthy.texts,
        '{"canary": [0, 1, 2], "stable": [3, 4, 5]}',
        'canary-name = "canary"\ncanary-interval = 3',
      ],
    }),
    width: 320,
  },
  { name: "the preview of a topic", state: at("pod", { ...healthy, task: { kind: "create" } }), width: 320 },
  { name: "the export of a topic", state: at("export", { ...healthy, task: { kind: "create" } }), scheme: "dark" },
  ...[{ kind: "grow", topic: "orders" }, { kind: "drain", brokers: [1] }, { kind: "rebalance" }].flatMap((task) =>
    ["pod", "review"].map((step) => ({
      name: `${task.kind}, ${step}`,
      state: at(step, { ...healthy, task }),
      width: 320,
      isRepetition: true,
    })),
  ),
  {
    name: "a review with everything open",
    state: at("review", healthy),
    open: [
      "Edit the rule",
      "Topics and their diagrams",
      "Changes by topic",
      "Findings and other plans",
      "Generate a new assignment",
      "Blast radius and rollout",
      "Show the steps",
    ],
  },
]) {
  test(`axe finds nothing: ${name}`, repetitionIf(isRepetition), async () => {
    const options = { bypassCSP: true, colorScheme: scheme, viewport: { width, height: 900 } };
    const { page, close } = await site.page(state, options);
    for (const words of open) await page.getByText(words, { exact: true }).click();
    await settled(page);
    await page.evaluate(axe);
    const { violations } = await page.evaluate(() => globalThis.axe.run());
    const said = violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(" ")).join("; ")}`);
    assert.deepEqual(said, []);
    assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= width);
    await close();
  });
}
