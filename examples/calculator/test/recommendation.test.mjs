// The Canary pod step: the recommendation, the chart, and the figures of the selection.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { strFromU8, unzipSync } from "fflate";
import { Site, button, data, drop, inRepository, saved, says, step, stock, unfold } from "./page.mjs";
import { settled } from "./settled.mjs";
import { repetitionIf } from "./tier.mjs";

let site, root;
before(async () => {
  site = await Site.open();
  root = mkdtempSync(join(tmpdir(), "podstripe-"));
});
after(async () => {
  await site?.close();
  rmSync(root, { recursive: true });
});

const MEDIUM = stock({ brokers: 18, topics: 24 }, 17);
const count = (number) => number.toLocaleString("en");

/** Returns functions that run the command on a snapshot in a new folder, and read the files that it writes there. */
function commandFor(snapshot) {
  const cwd = mkdtempSync(join(root, "cluster-"));
  writeFileSync(join(cwd, "cluster.json"), snapshot);
  const run = (...options) => {
    const all = [...options.map(String), "--snapshot", "cluster.json", "--json"];
    const { status, stdout, stderr } = spawnSync(inRepository(".venv/bin/podstripe"), all, {
      cwd,
      encoding: "utf8",
      maxBuffer: 1 << 28,
    });
    assert.ok(status === 0 || status === 1, stderr);
    return JSON.parse(stdout);
  };
  return { run, read: (name) => readFileSync(join(cwd, name), "utf8") };
}

/** Opens the Canary pod step for a snapshot, or else for the page's sample. */
async function opened(snapshot, state = { mode: "cluster" }) {
  const own = await site.page(state);
  await (snapshot ? drop(own.page, { "cluster.json": snapshot }) : button(own.page, "Try a sample cluster").click());
  await step(own.page, "Canary pod");
  return own;
}

const inputs = (page) =>
  page.locator("placement-calculator").evaluate(({ asked: { cluster } }) => [cluster.canary, cluster.interval]);
const point = (page, interval) => page.getByRole("button", { name: `Interval ${interval} exposes ` });
const labelsOf = (page) => page.locator("choice-chart button").evaluateAll((all) => all.map((own) => own.ariaLabel));

/** Asserts that the headline and the outcome have the figures of a choice. */
async function shows(page, { before: today, after: planned, overview }) {
  await settled(page);
  const share = ({ partitions: { part, percent } }) => `${count(part)} (${percent}%)`;
  const { part, whole, percent } = today.partitions;
  assert.equal(
    await page.locator(".sentence").innerText(),
    `Today, a bad build on pod canary affects ${count(part)} of ${count(whole)} partitions (${percent}%). ` +
      `After the plan: ${share(planned)}.`,
  );
  assert.deepEqual(
    await page.locator(".outcome dd").allInnerTexts(),
    overview.lines.map(({ text }) => text),
  );
}

for (const [name, snapshot, limit] of [
  ["6 brokers with internal topics", data("kafka-4.4/snapshot.json"), 30],
  ["the page's sample"],
  ["60 brokers with one down", stock({ brokers: 60, topics: 400 }, 17)],
]) {
  const tier = repetitionIf(name.startsWith("60 brokers"));
  test(`V1: the step opens with the command's recommendation, and exports its files: ${name}`, tier, async () => {
    const { run, read } = commandFor(snapshot ?? stock({ brokers: 18, topics: 24 }));
    const { choices, grid } = run("recommend", "--write", ...(limit ? ["--max-exposure", limit] : []));
    const { page, faults, close } = await opened(snapshot, { mode: "cluster", cluster: { maxExposure: limit } });
    assert.deepEqual(await inputs(page), [choices[0].podBrokers, choices[0].interval]);
    await shows(page, choices[0]);
    const offered = await page.locator(".choice").allInnerTexts();
    assert.deepEqual(
      offered.map((text) => /Interval (\d+)[^]*?([\d.]+)% exposed/.exec(text).slice(1)),
      choices.map(({ interval, after: { partitions } }) => [String(interval), partitions.percent]),
    );
    assert.match(await page.locator(".choice[aria-pressed=true]").innerText(), /^Recommended/);
    // A choice has the figures of its card. Every other point is an estimate, and says so.
    const expected = ({ interval, exposure, coverage }, about = "") =>
      `Interval ${interval} exposes ${about}${exposure.percent}% of the partitions, and covers ${coverage.part} of `;
    const labels = await labelsOf(page);
    choices.forEach(({ interval, after: { partitions }, coverage }, at) => {
      const start = expected({ interval, exposure: partitions, coverage: coverage.topics });
      const cost = /exposed, (.+) to copy/.exec(offered[at])[1];
      assert.ok(
        labels.some((label) => label.startsWith(start) && label.includes(cost)),
        `${start}${cost}`,
      );
    });
    for (const label of labels.filter((own) => !own.includes("To copy"))) {
      assert.ok(
        grid.some((cell) => label.startsWith(expected(cell, "about "))),
        label,
      );
    }
    // The small cluster's topics are too short for this interval.
    assert.equal(await point(page, 10).count(), limit ? 0 : 1);
    assert.doesNotMatch(await page.locator(".workspace").innerText(), /\bRF\b/);

    await step(page, "Export");
    const zipped = unzipSync(await saved(page, "Download podstripe-plan.zip"));
    // This reads the settings that `recommend` wrote.
    run("isolate", "--save", "plan.json");
    for (const file of ["pods.json", "podstripe.toml", "plan.json"])
      assert.equal(strFromU8(zipped[file]), read(file), file);
    assert.deepEqual(faults, []);
    await close();
  });
}

test("V1: today and after the plan follow the interval and the brokers", async () => {
  const { run } = commandFor(MEDIUM);
  const { page, close } = await opened(MEDIUM);
  for (const [ids, interval] of [
    ["1,2,3", 12],
    ["1,2,3", 20],
    ["4,5,6,7", 20],
  ]) {
    await page.getByLabel("Or enter broker ids").fill(ids);
    await page.getByRole("spinbutton", { name: "Canary interval" }).fill(String(interval));
    const options = ["--include", ids, "--pod-size", ids.split(",").length, "--canary-interval", interval];
    await shows(page, run("recommend", ...options).choices[0]);
  }
  await close();
});

test("on a large cluster, the exposure is shown as an estimate until the plan is ready", async () => {
  const snapshot = stock({ brokers: 18, topics: 100 });
  const { page, close } = await opened(snapshot);
  await page.getByLabel("Topic names, or prefixes").fill("orders.*");
  await settled(page);
  const [ids] = await inputs(page);
  const options = ["--include", ids, "--pod-size", ids.length, "--canary-interval", 23, "--exempt-prefix", "orders."];
  const [choice] = commandFor(snapshot).run("recommend", ...options).choices;
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message) {
      if (message.a?.[0] === "outcome") globalThis.release = () => postMessage.call(this, message);
      else postMessage.call(this, message);
    };
  });
  await page.getByRole("spinbutton", { name: "Canary interval" }).fill("23");
  const { part } = choice.after.partitions;
  await says(page, `After the plan: about ${part} (`);
  await page.locator(".outcome .old").waitFor();
  await page.evaluate(() => globalThis.release());
  await shows(page, choice);
  await close();
});

test("a point of the chart is selected by click or by keyboard, unless it does not work", async () => {
  const { run } = commandFor(MEDIUM);
  const { choices } = run("recommend");
  const best = (interval) => run("recommend", "--canary-interval", interval).choices[0];
  const { page, close } = await opened(MEDIUM);
  const labels = await labelsOf(page);
  const intervals = (pattern) => labels.filter((own) => pattern.test(own)).map((own) => Number(/\d+/.exec(own)));

  await point(page, intervals(/over the limit/)[0]).click();
  await page.locator("choice-chart .reason").getByText("does not work: it is over the limit of 10%").waitFor();
  await shows(page, choices[0]);

  const [first, second] = intervals(/about .* topics\.$/);
  await point(page, first).click();
  await shows(page, best(first));
  await point(page, second).press("Enter");
  await shows(page, best(second));
  assert.equal(await point(page, second).getAttribute("aria-pressed"), "true");

  await page.getByRole("button", { name: /^Recommended/ }).click();
  await shows(page, choices[0]);
  await close();
});

test("a selected choice follows the highest exposure, and the user's own selection gets a warning", async () => {
  const { run } = commandFor(MEDIUM);
  const { page, close } = await opened(MEDIUM);
  const limit = page.getByRole("spinbutton", { name: "Highest exposure" });
  for (const percent of [4, 2, 20]) {
    await limit.fill(String(percent));
    await shows(page, run("recommend", "--max-exposure", percent).choices[0]);
  }
  await page.getByLabel("Or enter broker ids").fill("4,5,6");
  await page.getByRole("spinbutton", { name: "Canary interval" }).fill("12");
  await limit.fill("3");
  await page.getByText("This selection is over the highest exposure of 3%.").waitFor();
  await settled(page);
  assert.deepEqual(await inputs(page), [[4, 5, 6], 12]);
  assert.match(await page.locator(".outcome").innerText(), /has 3 brokers for a replication factor of 3/);
  await close();
});

test("a pod that does not work says why, and still shows today's figures", async () => {
  const { page, close } = await opened(MEDIUM);
  for (const [ids, reason] of [
    ["1, 4, 7", /does not work: the pod needs live brokers in 3 racks/],
    ["1, 3, 17", /does not work: broker 17 is down/],
  ]) {
    await page.getByLabel("Or enter broker ids").fill(ids);
    await settled(page);
    assert.match(await page.locator(".outcome").innerText(), reason);
    await says(page, /^\s*Today, a bad build on pod canary affects \d+ of 588/);
    assert.doesNotMatch(await page.locator(".sentence").innerText(), /After the plan/);
  }
  await close();
});

test("if nothing works, the page says what would help, and a higher limit selects a choice", async () => {
  const snapshot = stock({ brokers: 6, topics: 1 });
  const { findings } = commandFor(snapshot).run("recommend", "--max-exposure", 1);
  const { page, close } = await opened(snapshot, { mode: "cluster", cluster: { maxExposure: 1 } });
  await page.locator(".advice").getByText(findings[0].message).waitFor();
  assert.deepEqual(await inputs(page), [null, 10]);
  const limit = page.getByRole("spinbutton", { name: "Highest exposure" });
  await limit.fill("50");
  await says(page, "After the plan");
  await settled(page);
  const linked = await site.page(new URL(page.url()).hash);
  assert.equal(await linked.page.getByRole("spinbutton", { name: "Highest exposure" }).inputValue(), "50");
  assert.deepEqual(await inputs(linked.page), await inputs(page));
  await linked.close();
  await limit.fill("101");
  await page.getByText("No recommendation: Highest exposure (%)").waitFor();
  assert.equal(await limit.getAttribute("aria-invalid"), "true");
  await close();
});

test("the recommendation replaces no pod or interval of a link, an input or the user", async () => {
  const texts = [stock({ brokers: 12, topics: 3 })];
  const pods = JSON.stringify(
    JSON.parse(texts[0]).brokers.map((own) => ({ ...own, pod: own.id <= 3 ? "canary" : "stable" })),
  );
  for (const [cluster, expected] of [
    [{ texts, step: "pod" }, [null, 10]],
    [{ texts, step: "load", interval: 4 }, [null, 4]],
    [{ texts, step: "load", canary: [7, 8, 9] }, [[7, 8, 9], 10]],
    [{ texts: [...texts, pods], step: "load" }, [null, 10]],
  ]) {
    const { page, close } = await site.page({ mode: "cluster", cluster });
    if (cluster.step === "load") await step(page, "Canary pod");
    await page.getByRole("button", { name: /^Recommended/ }).waitFor();
    await settled(page);
    assert.deepEqual(await inputs(page), expected);
    await close();
  }
});

test("a recommendation that the user has not changed follows new input", async () => {
  const { page, close } = await opened(stock({ brokers: 18, topics: 24 }));
  const [[first]] = await inputs(page);
  await step(page, "Load");
  await unfold(page);
  await button(page, "Remove all").click();
  const snapshot = stock({ brokers: 18, topics: 24 }, first);
  await drop(page, { "cluster.json": snapshot });
  await step(page, "Canary pod");
  const [{ podBrokers, interval }] = commandFor(snapshot).run("recommend").choices;
  assert.deepEqual(await inputs(page), [podBrokers, interval]);
  await close();
});
