// How quick it is: reported, never asserted, as machines differ. Times are those of the browser's own trace.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Site, drop, hundred, step, stock, task } from "../test/page.mjs";
import { settled } from "../test/settled.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

/** Does something to a page, and gives the events of the browser's trace meanwhile. */
async function traced(page, act) {
  const categories = ["devtools.timeline", "blink.user_timing", "viz", "benchmark"];
  await site.browser.startTracing(page, { categories });
  await act();
  return JSON.parse((await site.browser.stopTracing()).toString()).traceEvents;
}

const named = (events, ...names) =>
  events.filter(({ name }) => names.includes(name)).sort((left, right) => left.ts - right.ts);

/** Types 30 keys into the focused field, and returns the times from each to the frame with the new diagram. */
async function typing(page, wait) {
  const events = await traced(page, async () => {
    for (let at = 0; at < 15; at += 1) {
      for (const key of [`${at % 10}`, "Backspace"]) {
        await page.keyboard.press(key);
        await page.waitForTimeout(wait);
      }
    }
  });
  const keys = named(events, "EventDispatch").filter(({ args }) => args.data.type === "keydown");
  const drawn = named(events, "drawn");
  const frames = named(events, "Display::DrawAndSwap", "DrawFrame");
  const times = keys.map((key) => {
    const picture = drawn.find(({ ts }) => ts > key.ts);
    return (frames.find(({ ts }) => ts > picture.ts).ts - key.ts) / 1000;
  });
  times.sort((left, right) => left - right);
  assert.equal(times.length, 30);
  return `median ${times[15].toFixed(0)} ms, most ${times[29].toFixed(0)} ms`;
}

for (const [brokers, partitions, wait] of [
  [200, 10_000, 300],
  [200, 100_000, 400],
  [200, 1_000_000, 1000],
  [1000, 100_000, 600],
]) {
  const what = `${partitions} partitions on ${brokers} brokers`;
  test(`from a keystroke to the drawn frame: ${what}`, async (context) => {
    const { page, close } = await site.page(hundred(partitions, brokers));
    await page.waitForTimeout(3000);
    await page.getByText("Advanced").click();
    await page.getByRole("textbox", { name: "Seed" }).fill("4");
    await page.waitForTimeout(1500);
    context.diagnostic(`${what}: ${await typing(page, wait)}`);
    await close();
  });
}

for (const placer of ["balance", "kafka"]) {
  test(`from a keystroke to the preview of a topic: 60 brokers, 2,000 topics, ${placer}`, async (context) => {
    const { page, close } = await site.page({ mode: "cluster" });
    await drop(page, { "cluster.json": stock({ brokers: 60, topics: 2000 }) });
    await task(page, "Create topics");
    await page.getByText("The partitions of").click();
    await page.getByLabel("Placer").selectOption(placer);
    await page.getByLabel("Name", { exact: true }).fill("refunds");
    await settled(page);
    context.diagnostic(`${placer}: ${await typing(page, 600)}`);
    await close();
  });
}

test("from a selected broker to the preview of its drain: 60 brokers, 400 topics", async (context) => {
  const { page, close } = await site.page({ mode: "cluster" });
  await drop(page, { "cluster.json": stock({ brokers: 60, topics: 400 }) });
  await task(page, "Drain");
  const times = [];
  for (const broker of (await page.locator("podstripe-plan .rack button").all()).slice(0, 30)) {
    const time = await broker.evaluate(async (own) => {
      const start = performance.now();
      own.click();
      while (!own.querySelector(".loss")) await new Promise(requestAnimationFrame);
      await new Promise((resume) => setTimeout(resume));
      return performance.now() - start;
    });
    times.push(time);
    await settled(page);
    await broker.click();
    await settled(page);
  }
  context.diagnostic(`drain: median ${times.sort((left, right) => left - right)[15].toFixed(0)} ms`);
  await close();
});

for (const partitions of [10_000, 100_000]) {
  test(`while a slider is dragged: ${partitions} partitions`, async (context) => {
    const { page, close } = await site.page(hundred(partitions));
    await page.waitForTimeout(1500);
    const slider = page.getByRole("slider", { name: "Canary interval, slider" });
    await slider.scrollIntoViewIfNeeded();
    const { x, y, width, height } = await slider.boundingBox();
    await page.evaluate(() => {
      globalThis.frames = [];
      const frame = (now) => {
        globalThis.frames.push(now);
        requestAnimationFrame(frame);
      };
      requestAnimationFrame(frame);
    });
    const events = await traced(page, async () => {
      await page.mouse.move(x + width / 5, y + height / 2);
      await page.mouse.down();
      for (let step = 1; step <= 60; step += 1) {
        await page.mouse.move(x + (width * (12 + step / 2)) / 60, y + height / 2);
        await page.waitForTimeout(20);
      }
      await page.mouse.up();
    });
    const frames = await page.evaluate(() => globalThis.frames);
    const longest = Math.max(...frames.slice(1).map((now, at) => now - frames[at]));
    const pictures = named(events, "drawn").length;
    assert.ok(pictures > 5, `${pictures} pictures while it was dragged`);
    context.diagnostic(
      `${partitions} partitions, a slider dragged: the longest frame ${longest.toFixed(0)} ms, ${pictures} pictures`,
    );
    await close();
  });
}

test("from a changed interval to its figures: 60 brokers, 400 topics", async (context) => {
  const { page, close } = await site.page({ mode: "cluster" });
  await drop(page, { "cluster.json": stock({ brokers: 60, topics: 400 }, 17) });
  await step(page, "Canary pod");
  const times = [];
  // Each of these intervals gives other figures than the one before it.
  for (const interval of Array.from({ length: 30 }, (_, at) => [6, 21, 8, 31, 15][at % 5])) {
    times.push(await page.getByRole("spinbutton", { name: "Canary interval" }).evaluate(timeToFigures, interval));
    await settled(page);
  }
  for (const stage of ["exposure", "plan"]) {
    const sorted = times.map((own) => own[stage]).sort((left, right) => left - right);
    context.diagnostic(`${stage}: median ${sorted[15].toFixed(0)} ms, most ${sorted[29].toFixed(0)} ms`);
  }
  await close();
});

/** Runs in the page. Returns the milliseconds from an input to the frames with the new exposure and the whole plan. */
async function timeToFigures(input, interval) {
  const { shadowRoot } = document.querySelector("placement-calculator");
  const figures = () => shadowRoot.querySelector(".sentence").textContent;
  const [old, start] = [figures(), performance.now()];
  const drawn = async (isDone) => {
    while (!isDone()) await new Promise(requestAnimationFrame);
    await new Promise((resume) => setTimeout(resume));
    return performance.now() - start;
  };
  input.value = interval;
  input.dispatchEvent(new Event("input"));
  return { exposure: await drawn(() => figures() !== old), plan: await drawn(() => !figures().includes("about")) };
}
