// The picture of the cluster: its figures, and selecting brokers in it.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { load } from "podstripe";
import { Site, button, data, drop, says, step, stock, task } from "./page.mjs";
import { settled } from "./settled.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const loaded = (...texts) => site.page({ mode: "cluster", cluster: { texts, step: "load" } });

/** Returns each broker's figure, and the heights of its bar before and after the plan. */
const barsOf = (page) =>
  page.locator("podstripe-plan .rack button").evaluateAll((all) =>
    Object.fromEntries(
      all.map((own) => {
        const height = (part) => Number.parseFloat(own.querySelector(part)?.style.height ?? "0");
        const total = (change) => (height("i:last-child") + height(change)).toFixed(1);
        return [
          own.querySelector(".id").innerText,
          [own.querySelector(".figure").innerText, total(".loss"), total(".gain")],
        ];
      }),
    ),
  );

test("brokers are drained by keyboard, and every step shows the library's disk use", async () => {
  const snapshot = stock({ brokers: 12, topics: 2 });
  const { page, faults, close } = await loaded(snapshot);
  await says(page, "12 brokers in 3 racks, with 36 partitions of 2 topics.");
  assert.ok(await page.getByLabel("Paste the output").isHidden());
  await button(page, "broker 1").focus();
  for (const key of ["ArrowRight", "ArrowDown", "Tab", "Enter"]) await page.keyboard.press(key);
  await says(page, "Plan to drain broker 5:");
  for (const key of ["End", "Space"]) await page.keyboard.press(key);
  await says(page, "Plan to drain brokers 5, 12:");
  assert.equal(await page.getByLabel("Or enter broker ids").inputValue(), "5, 12");
  const { disks } = load(snapshot).drain({ brokerIds: [5, 12] });
  for (const name of ["Brokers", "Review", "Export", "Load"]) {
    await step(page, name);
    const expected = disks.map(({ broker, percentBeforeNumber: today, percentAfterNumber }) => {
      const planned = name === "Load" ? today : percentAfterNumber;
      return [broker, [`${Math.round(planned)}%`, today.toFixed(1), planned.toFixed(1)]];
    });
    assert.deepEqual(await barsOf(page), Object.fromEntries(expected), name);
  }
  assert.deepEqual(faults, []);
  await close();
});

test("the bars show what is known, and an unknown load is not 0", async () => {
  const { page, close } = await site.page({ mode: "cluster" });
  for (const [file, heading, figure] of [
    ["list-endpoints.txt", "Replicas per broker", "?"],
    ["describe.txt", "Replicas per broker", String(data("kafka-4.4/describe.txt").match(/Replicas: [\d,]*0/g).length)],
    ["log-dirs.txt", "Data per broker", "939 kB"],
  ]) {
    await drop(page, { [file]: data(`kafka-4.4/${file}`) });
    await page.getByRole("heading", { name: heading }).waitFor();
    await button(page, "broker 0").locator(".figure").getByText(figure, { exact: true }).waitFor();
  }
  await close();
});

test("with 60 brokers, each task's form, headline and picture need no scrolling", async () => {
  const { page, close } = await site.page({ mode: "cluster" }, { viewport: { width: 1440, height: 900 } });
  await drop(page, { "cluster.json": stock({ brokers: 60, topics: 12 }) });
  for (const name of ["Create topics", "Add partitions", "Isolate", "Drain", "Rebalance"]) {
    await task(page, name);
    const bottoms = await page
      .locator(".sentence, podstripe-plan, main :is(input, select, textarea)")
      .evaluateAll((all) => all.map((own) => own.getBoundingClientRect().bottom + scrollY));
    assert.ok(bottoms.length > 2 && Math.max(...bottoms) <= 900, `${name}: ${bottoms}`);
  }
  await close();
});

test("a cluster without topics gets topics and a pod", async () => {
  const { brokers } = JSON.parse(stock({ brokers: 9, topics: 1 }));
  const { page, faults, close } = await loaded(JSON.stringify({ podstripeSnapshot: 2, brokers, topics: [] }));
  await says(page, "9 brokers in 3 racks, with no topics.");
  for (const [name, headline, action] of [
    ["Create topics", "new-topic: 12 partitions on 9 brokers in 3 racks.", "Download plan.json"],
    ["Isolate", "Pod canary: brokers 1, 2, 3", "Save pods.json"],
  ]) {
    await task(page, name);
    await says(page, headline);
    await step(page, "Review");
    assert.deepEqual(await page.getByRole("alert").allInnerTexts(), []);
    await step(page, "Export");
    assert.ok(await button(page, action).isEnabled());
    await step(page, "Load");
  }
  await button(page, "Remove the rule").click();
  await task(page, "Create topics");
  assert.deepEqual(await page.locator("podstripe-plan .added").allInnerTexts(), Array(9).fill("+4"));
  await page.getByLabel("Partitions", { exact: true }).fill("0");
  await settled(page);
  await page.getByRole("alert").getByText("Enter at least 1.").waitFor();
  assert.equal(await page.locator("podstripe-plan .added").count(), 0);
  assert.deepEqual(faults, []);
  await close();
});
