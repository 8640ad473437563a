// The pictures of docs/calculator.md, after the page was built: make calculator-pictures
import { mkdirSync } from "node:fs";
import { Site, data, hundred, inRepository, racked } from "./test/page.mjs";
import { settled } from "./test/settled.mjs";

const folder = inRepository("docs/calculator/");
mkdirSync(folder, { recursive: true });

const wide = { width: 1400, height: 900 };
const phone = { width: 390, height: 844 };
const clicks = { ...hundred(10_000), topic: "clicks" };
const shots = [
  { name: "light" },
  { name: "dark", colorScheme: "dark" },
  { name: "phone", viewport: phone },
  { name: "phone-dark", viewport: phone, colorScheme: "dark", state: { broken: [4, 5] } },
  { name: "broken-pod", state: { brokers: racked, broken: [4, 5, 6] }, point: { x: 0.47, y: 0.5 } },
  { name: "hundred", viewport: { width: 1400, height: 2150 }, state: clicks },
  { name: "zoomed", state: clicks, keys: "++++++++" },
  {
    name: "pasted",
    viewport: { width: 1400, height: 1250 },
    state: {
      brokers: racked.map((broker) => ({ ...broker, id: broker.id - 1 })),
      interval: 3,
      text: data("kafka-4.4/describe.txt"),
    },
  },
  {
    name: "offline",
    state: {
      brokers: racked.map((broker) => ({ ...broker, id: broker.id - 1 })),
      text: data("kafka-4.4/describe-brokers-down.txt"),
    },
    drawing: "orders",
    point: { x: 0.03, y: 0.2 },
  },
  { name: "pinned", state: { interval: 5, pinned: { interval: 10 } } },
  {
    name: "wrong",
    state: {
      brokers: racked,
      text: '{"version":1,"partitions":[\n {"topic":"orders" "partition":0,"replicas":[1,2,3]}\n]}',
    },
  },
];

const site = await Site.open();
for (const { name, viewport = wide, colorScheme = "light", state, drawing, point, keys = "" } of shots) {
  const { page, close } = await site.page(state, { viewport, colorScheme });
  // The last chart of a design; a pasted cluster has others.
  if (!state?.text) await page.locator("placement-charts #skew svg").waitFor();
  if (drawing) await page.getByRole("combobox", { name: "Topic" }).selectOption(drawing);
  const canvas = page.locator("podstripe-matrix canvas");
  if (point) {
    const { width, height } = await canvas.boundingBox();
    await canvas.hover({ position: { x: width * point.x, y: height * point.y } });
  }
  for (const key of keys) await canvas.press(key);
  if (keys) await page.evaluate(() => scrollTo(0, 0));
  await settled(page);
  await page.screenshot({ path: `${folder}${name}.png` });
  await close();
}
await site.close();
