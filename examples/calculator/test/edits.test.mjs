// After any sequence of edits, Export is disabled or equals the library's result for what the form shows.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import fc from "fast-check";
import { strFromU8, unzipSync } from "fflate";
import { PlacementError, load } from "podstripe";
import { Site, ruleOn, saved, step, stock, task } from "./page.mjs";
import { settled } from "./settled.mjs";
import { repetitionIf } from "./tier.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const SNAPSHOT = stock({ brokers: 9, topics: 2 }).replaceAll("payments.events.v1", "__consumer_offsets");
const TASKS = ["Create topics", "Add partitions", "Isolate", "Drain", "Rebalance"];
const IDS = "Or enter broker ids";
const EXEMPT = "Exempt topic names, or prefixes that end in *";
const THROTTLE = "Throttle (MB/s)";

/** What is typed into each field. */
const TEXTS = {
  Name: ["refunds", "returns", "a b", ""],
  Partitions: ["3", "20", "7", "", "0", "1.5"],
  "Replication factor": ["2", "3", "", "10"],
  Configs: ["", "retention.ms=5", "retention.ms"],
  "Seed (optional)": ["1", "2", "x"],
  Topic: ["orders.events.v1", "orders.events.v1", "orders"],
  "Partitions to add": ["2", "5", "", "-1"],
  [IDS]: ["1, 2, 3", "4, 5, 6", "7, 8, 9", "4, 55", "x"],
  "Canary interval": ["4", "6", "", "-"],
  [EXEMPT]: ["", "orders.events.v1", "nothing"],
  "Most replicas to move": ["", "1", "2", "0", "e"],
  [THROTTLE]: ["", "20", "0.5", "0", "e"],
};

/** Returns the text of each field on screen, by label. A number field does not reveal text that is no number. */
const fieldsOf = (page) =>
  page.locator("main :is(input, textarea)").evaluateAll((all) => {
    const textOf = (own) => (own.type === "checkbox" ? own.checked : own.validity.badInput ? "invalid" : own.value);
    return Object.fromEntries(
      all.flatMap((own) => (own.labels[0] ? [[own.labels[0].innerText.trim(), textOf(own)]] : [])),
    );
  });

class Invalid extends Error {}

function valid(text, pattern) {
  if (!pattern.test(text)) throw new Invalid(text);
  return text;
}

function plannedFor(name, form, rule) {
  const cluster = load(SNAPSHOT, rule);
  const number = (label) => Number(valid(form[label], /^[1-9]\d*$/));
  const ids = () =>
    valid(form[IDS], /^\d(, \d)*$/)
      .split(", ")
      .map(Number);
  const placer = { balance: true, seed: form["Seed (optional)"] };
  if (name === "Topics") {
    const configs = valid(form.Configs, /^$|=/) ? Object.fromEntries([form.Configs.split("=")]) : {};
    const counts = { partitions: number("Partitions"), replicationFactor: number("Replication factor") };
    return cluster.place([{ name: form.Name, ...counts, configs }], placer);
  }
  if (name === "Partitions") return cluster.addPartitions(form.Topic, number("Partitions to add"), placer);
  if (name === "Brokers") return cluster.drain({ brokerIds: ids(), internalTopics: true });
  if (name === "Limits")
    return cluster.rebalance(form["Most replicas to move"] ? { maxMoves: number("Most replicas to move") } : {});
  const brokers = cluster.brokers.map((own) => ({ ...own, pod: ids().includes(own.id) ? "canary" : "stable" }));
  const exempt = { topics: valid(form[EXEMPT], /^$|^orders/) ? [form[EXEMPT]] : [] };
  return cluster.isolate({ brokers, canary: { pod: "canary", interval: number("Canary interval"), exempt } });
}

const steps = (page) => page.getByRole("list", { name: "Steps" }).getByRole("button");
const isExporting = async (page) => (await steps(page).last().getAttribute("aria-current")) !== null;

/** Returns the library's saved plan for the form on screen, or null if there is none. */
async function expectedOf(page) {
  const name = (await steps(page).nth(1).innerText()).slice("2. ".length);
  try {
    const planned = plannedFor(name, await fieldsOf(page), await ruleOn(page, 9));
    return planned.plan?.partitions.length === 0 ? null : `${load(SNAPSHOT).savePlan(planned)}\n`;
  } catch (fault) {
    if (fault instanceof Invalid || fault instanceof PlacementError) return null;
    throw fault;
  }
}

/** Returns the plan that the Export step offers, or null. A button that is enabled is pressed without waiting for the page. */
async function exportOf(page) {
  const download = page.getByRole("button", { name: "Download", disabled: false });
  if ((await download.count()) === 0) {
    await settled(page);
    for (const consent of await page.getByLabel("Export it despite the errors").all()) await consent.check();
    if ((await download.count()) === 0) return null;
  }
  const name = await download.innerText();
  const bytes = await saved(page, name);
  if (name.endsWith(".json")) return String(bytes);
  const files = unzipSync(bytes);
  const throttle = (await fieldsOf(page))[THROTTLE];
  assert.equal(
    /--throttle (\d+)/.exec(strFromU8(files["README.txt"]))?.[1],
    throttle ? String(throttle * 1e6) : undefined,
  );
  return strFromU8(files["plan.json"]);
}

/** Compares the form with the export, starting from whichever is on screen. Returns whether there was an export. */
async function compare(page, log) {
  let exported = null;
  let expected;
  if (await isExporting(page)) {
    const isInvalid = /^(0|invalid)$/.test((await fieldsOf(page))[THROTTLE]);
    exported = await exportOf(page);
    await step(page, "2.");
    expected = isInvalid ? null : await expectedOf(page);
  } else {
    expected = await expectedOf(page);
    if (await steps(page).last().isDisabled()) await settled(page);
    await steps(page).last().click({ force: true });
    if (await isExporting(page)) exported = await exportOf(page);
  }
  assert.equal(exported, expected, log.join("\n"));
  return exported !== null;
}

/** Performs a random action, and returns its description. */
async function act(page, pick) {
  const action = pick(["type", "type", "type", "type", "task", "task", "broker", "undo", "reload"]);
  if (action === "undo" || action === "reload") {
    await settled(page);
    if (action === "reload") await page.reload();
    else {
      const back = Math.min(pick([1, 2, 3]), await page.evaluate(() => history.state.at));
      for (let done = 0; done < back; done += 1) await page.goBack();
    }
    await settled(page);
    return action;
  }
  const editsThrottle = action === "type" && THROTTLE in (await fieldsOf(page)) && pick([true, false, false]);
  if (!editsThrottle && (await isExporting(page))) await step(page, "2.");
  const brokers = await page.locator("podstripe-plan [aria-pressed]").all();
  if (action === "broker" && brokers.length > 0) {
    await pick(brokers).click();
    return action;
  }
  if (action !== "type") {
    const name = pick(TASKS);
    await task(page, name);
    return name;
  }
  const label = pick(Object.keys(await fieldsOf(page)).filter((own) => own in TEXTS));
  const text = pick(TEXTS[label]);
  await page.getByLabel(label, { exact: true }).fill("");
  await page.keyboard.type(text);
  return `${label}: "${text}"`;
}

for (const [seed, length] of [
  [1, 30],
  [2, 120],
  [3, 120],
  [4, 120],
]) {
  test(`Export is disabled or equals the form's plan: seed ${seed}`, repetitionIf(seed > 1), async (context) => {
    const numbers = fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 4 * length });
    const pick = (items) => items[numbers.pop() % items.length];
    const form = { kind: "drain", brokers: [5], topic: "orders.events.v1", seed: "1" };
    const { page, faults, close } = await site.page({
      mode: "cluster",
      cluster: { texts: [SNAPSHOT], minIsr: 0, canary: [1, 2, 3], interval: 4, step: "pod", task: form },
    });
    const log = [];
    let exports = 0;
    while (log.length < length) {
      log.push(await act(page, pick));
      if (await compare(page, log)) exports += 1;
    }
    context.diagnostic(`${exports} of ${length} steps had an export`);
    assert.ok(exports > 0 && exports < length);
    assert.deepEqual(faults, []);
    await close();
  });
}
