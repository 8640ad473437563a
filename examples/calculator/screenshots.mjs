// Writes the pictures of docs/calculator.md: make calculator-pictures
import { rmSync } from "node:fs";
import { load, place } from "podstripe";
import { Site, data, drop, hundred, inRepository, racked, step, stock, task } from "./test/page.mjs";
import { settled } from "./test/settled.mjs";

const folder = inRepository("docs/calculator");
rmSync(folder, { recursive: true, force: true });

const large = { "cluster.json": stock({ brokers: 60, topics: 400 }, 17) };
const kafka = (...names) => names.map((name) => data(`kafka-4.4/${name}`));
const cluster = (fields) => ({ mode: "cluster", cluster: fields });
const wide = (height) => ({ width: 1400, height });
const phone = { width: 390, height: 844 };
const wrong = '{"version":1,"partitions":[\n {"topic":"orders" "partition":0,"replicas":[1,2,3]}\n]}';

/** Returns the files of a second visit: an isolated cluster in which Kafka has since placed three topics. */
function drifted() {
  const plain = load(stock({ brokers: 18, topics: 24 }));
  const ruled = plain.adopt(plain.recommend().choices[0]);
  const topics = ["refunds", "returns", "reviews"].map((name) => ({ name, partitions: 24, replicationFactor: 3 }));
  return {
    "cluster.json": ruled
      .after(ruled.isolate())
      .after(place({ brokers: plain, topics, seed: 1 }))
      .toJson(),
  };
}

const shots = [
  { name: "light" },
  { name: "dark", colorScheme: "dark" },
  { name: "phone", viewport: phone },
  { name: "phone-dark", viewport: phone, colorScheme: "dark", files: drifted(), chosen: "Create topics" },
  { name: "broken-pod", state: { brokers: racked, broken: [4, 5, 6], interval: 5, pinned: { interval: 10 } } },
  { name: "hundred", state: { ...hundred(10_000), topic: "clicks" } },
  {
    name: "load",
    viewport: wide(1240),
    state: cluster({ texts: [...kafka("describe.txt", "list-endpoints.txt"), wrong], step: "load" }),
  },
  { name: "create", files: drifted(), chosen: "Create topics", viewport: wide(1140) },
  { name: "pod", viewport: wide(1140), files: large },
  { name: "repair", viewport: wide(900), files: drifted() },
  { name: "review", viewport: wide(1240), files: large, at: "Review" },
  { name: "export", state: cluster({ plan: { throttle: "50000000", perBroker: 5 } }), files: large, at: "Export" },
];

const site = await Site.open();
for (const { name, viewport = wide(900), colorScheme = "light", state, files, chosen = "Isolate", at } of shots) {
  const { page, close } = await site.page(state, { viewport, colorScheme });
  if (files) await drop(page, files);
  if (files) await task(page, chosen);
  if (at) await step(page, at);
  await settled(page);
  await page.screenshot({ path: `${folder}/${name}.png` });
  await close();
}
await site.close();
