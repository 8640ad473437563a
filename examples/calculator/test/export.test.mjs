// Every plan that the page hands over equals the command's, byte for byte.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { strFromU8, unzipSync } from "fflate";
import { Site, button, copied, data, details, drop, inRepository, saved, says, source, step, stock } from "./page.mjs";
import { settled } from "./settled.mjs";
import { repetitionIf } from "./tier.mjs";

let site, folder;
before(async () => {
  site = await Site.open();
  folder = mkdtempSync(join(tmpdir(), "podstripe-"));
});
after(async () => {
  await site?.close();
  rmSync(folder, { recursive: true });
});

/** Returns the page's sample with its first brokers in the canary pod. */
function withPod(size, podSize) {
  const snapshot = JSON.parse(stock(size));
  for (const broker of snapshot.brokers) broker.pod = broker.id <= podSize ? "canary" : "stable";
  return JSON.stringify(snapshot);
}

/** Returns what the command prints. Exit code 1 means findings. */
function command(...options) {
  const run = spawnSync(inRepository(".venv/bin/podstripe"), options.map(String), {
    encoding: "utf8",
    maxBuffer: 1 << 28,
  });
  assert.ok(run.status === 0 || run.status === 1, run.stderr);
  return run.stdout;
}

function written(name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const withoutMinIsr = (options) => options.toSpliced(options.indexOf("--min-insync-replicas"), 2);

const kafka = (name) => data(`kafka-4.4/${name}`);
const six = { canary: [3, 4, 5], interval: 3 };
const withBrokers = (name) => ({ brokers: kafka("list-endpoints.txt"), current: kafka(name) });

/** `files` are the command's options, and the page's inputs. */
const SAMPLES = {
  healthy: { ...six, files: withBrokers("describe.txt") },
  "with sizes": { ...six, files: { ...withBrokers("describe.txt"), "log-dirs": kafka("log-dirs.txt") } },
  reassigning: { ...six, files: withBrokers("describe-reassigning.txt") },
  "brokers down": { ...six, files: withBrokers("describe-brokers-down.txt"), plan: { partial: true } },
  "a partial listing": { ...six, files: withBrokers("describe-under-min-isr.txt"), plan: { partial: true } },
  "an empty canary": { ...six, interval: 30, files: withBrokers("describe.txt") },
  "no racks": {
    ...six,
    files: { brokers: kafka("kcat.txt"), current: kafka("kcat.txt") },
    more: ["--disable-rack-aware"],
    needsConsent: true,
  },
  "internal topics": { ...six, files: { snapshot: kafka("snapshot.json") }, plan: { internalTopics: true } },
  "an exempt topic": {
    ...six,
    files: withBrokers("describe.txt"),
    exempt: "orders",
    more: ["--exempt-topic", "orders"],
  },
  "an exempt prefix": { ...six, files: withBrokers("describe.txt"), exempt: "pay*", more: ["--exempt-prefix", "pay"] },
  "18 brokers and 24 topics": { interval: 10, files: { snapshot: withPod({ brokers: 18, topics: 24 }, 3) } },
  "60 brokers and 400 topics": { interval: 10, files: { snapshot: withPod({ brokers: 60, topics: 400 }, 9) } },
};

/** Loads a sample as a user would. Returns the page, and the command's options for the same cluster. */
async function opened({ files, canary, interval, plan = {}, exempt, more = [] }) {
  const cluster = { interval, plan: { throttle: "1000000", perBroker: 2, ...plan } };
  const own = await site.page({ mode: "cluster", cluster });
  const { page } = own;
  await drop(page, files);
  await step(page, "Canary pod");
  for (const [label, text] of [
    ["Or enter broker ids", canary?.join()],
    ["Topic names, or prefixes", exempt],
  ]) {
    if (text) await page.getByLabel(label).fill(text);
    if (text) await page.getByLabel(label).press("Enter");
  }
  const options = Object.entries(files).flatMap(([name, text]) => [`--${name}`, written(name, text)]);
  if (canary) options.push("--pods", inRepository("examples/data/plan-costs/pods.json"));
  options.push("--canary-name", "canary", "--canary-interval", interval, "--min-insync-replicas", 2, ...more);
  const planning = [...(plan.partial ? ["--partial"] : []), ...(plan.internalTopics ? ["--internal-topics"] : [])];
  return { ...own, options, planning };
}

for (const [name, given] of Object.entries(SAMPLES)) {
  const tier = repetitionIf(!["with sizes", "brokers down", "an exempt topic"].includes(name));
  test(`W1: the plan is the command's in every view: ${name}`, tier, async () => {
    const { page, faults, close, options, planning } = await opened(given);
    const isolate = (...more) => command("isolate", ...options, ...planning, ...more);
    const plan = isolate("--reassignment-json", "--save", join(folder, "plan.json"));
    await step(page, "Review");
    if (!/"replicas"/.test(plan)) {
      await step(page, "Export");
      await page.getByText("No plan was generated.").waitFor();
      assert.equal(await page.getByRole("button", { name: /Download|Copy plan/ }).count(), 0);
      return close();
    }
    for (const view of ["planned moves", "after the plan", "current assignment"]) {
      await step(page, "Review");
      await details(page);
      await page.getByRole("combobox", { name: "View" }).selectOption(view);
      await step(page, "Export");
      if (given.needsConsent) await page.getByLabel("Export it despite the errors").check();
      assert.equal(await copied(page, "Copy plan"), plan, view);
    }
    const rollback = isolate("--rollback-json");
    assert.equal(await copied(page, "Copy rollback"), rollback);

    // recommendation.test.mjs compares the two settings files.
    const {
      "README.txt": readme,
      "pods.json": _pods,
      "podstripe.toml": _settings,
      ...zipped
    } = unzipSync(await saved(page, "Download podstripe-plan.zip"));
    const expected = { "plan.json": readFileSync(join(folder, "plan.json"), "utf8"), "rollback.json": rollback };
    const limit = ["--max-moves-per-broker", 2];
    const cluster = withoutMinIsr(options).filter((option) => option !== "--disable-rack-aware");
    const { batches } = JSON.parse(command("batches", join(folder, "plan.json"), ...cluster, ...limit, "--json"));
    batches.forEach((batch, at) => {
      const file = `batches/batch-${String(at + 1).padStart(3, "0")}`;
      expected[`${file}.json`] = `${JSON.stringify(batch.plan)}\n`;
      expected[`${file}-rollback.json`] = `${JSON.stringify(batch.rollback)}\n`;
    });
    const texts = Object.entries(zipped).map(([file, bytes]) => [file, strFromU8(bytes)]);
    assert.deepEqual(Object.fromEntries(texts), expected);
    // W6: more than 100 batches are all saved.
    if (name.startsWith("60")) assert.ok(batches.length > 100, `${batches.length} batches`);

    const apply = await copied(page, "Copy command");
    assert.equal(apply, `podstripe apply plan.json --bootstrap-server HOST:9092 --throttle 1000000 ${limit.join(" ")}`);
    assert.ok(strFromU8(readme).includes(apply));
    assert.deepEqual(faults, []);
    await close();
  });
}

test("the exported commands use options that podstripe apply has", async () => {
  const { archiveOf } = await source("my-cluster/archive");
  const zip = await archiveOf(
    { plan: "", rollback: "" },
    [],
    { throttle: 1n, perBroker: 1 },
    { verdict: { sentence: "", errors: [], warnings: [], checked: { notChecked: [] } }, figures: [] },
  ).bytes();
  const commands = strFromU8(unzipSync(zip)["README.txt"]).match(/podstripe apply .*/g);
  const help = command("apply", "--help");
  for (const option of commands.join(" ").match(/--[\w-]+/g)) assert.ok(help.includes(`  ${option} `), option);
});

test("the costs, a new assignment and the rollout are the command's", async () => {
  const { page, close, options } = await opened(SAMPLES["with sizes"]);
  await step(page, "Review");
  const plan = written("costed.json", command("isolate", ...options, "--reassignment-json"));
  const { overview } = JSON.parse(command("impact", plan, ...options, "--throttle", 1e6, "--json"));
  const shownIn = (card) => page.locator(`${card} .facts > div`).allInnerTexts();
  const lines = overview.lines.map(({ label, text }) => `${label}\n${text}`);
  const benefit = lines.filter((line) => /^(exposure|isolation)\n/.test(line));
  assert.equal(benefit.length, 2);
  assert.deepEqual(await shownIn(".benefit"), benefit);
  assert.deepEqual(
    await shownIn(".cost"),
    lines.filter((line) => !benefit.includes(line)),
  );
  // W5: the partitions that go offline with the pod are shown as a risk.
  await page.locator(".risks .message").getByText("would then take 3 partitions offline instead of 1").waitFor();
  assert.match(await button(page, "broker 0").getAttribute("title"), /data 939 kB → 1.25 MB/);

  await details(page);
  await button(page, "Generate a new assignment").click();
  const rule = withoutMinIsr(options);
  assert.equal(await copied(page, "Copy this plan"), command("generate", ...rule, "--seed", 42, "--reassignment-json"));

  await button(page, "Show the steps").click();
  await settled(page);
  const cluster = options.toSpliced(options.indexOf("--log-dirs"), 2);
  const { steps } = JSON.parse(command("rollout", ...cluster, "--json"));
  const shown = await page.locator("rollout-panel").evaluate(({ rolledOut }) => rolledOut.steps);
  assert.deepEqual(
    shown.map(({ meanwhile: _meanwhile, soFar: _soFar, ...own }) => own),
    steps,
  );
  for (const [reach, ids] of [
    [shown[3].meanwhile, steps[3].brokers],
    [shown[3].soFar, steps.slice(0, 4).flatMap(({ brokers }) => brokers)],
  ]) {
    const { radius } = JSON.parse(command("blast-radius", ...cluster, "--broker-list", ids.join(), "--json"));
    assert.deepEqual(reach, { hosted: radius.hosted, belowMinIsr: radius.belowMinIsr, offline: radius.offline });
  }
  await close();
});

test("a pasted plan and its rollback are copied as the command prints them", async () => {
  const { page, close } = await opened(SAMPLES.healthy);
  const plan = JSON.stringify({ version: 1, partitions: [{ topic: "orders", partition: 1, replicas: [2, 0, 1] }] });
  await drop(page, { plan });
  await page.getByText("A plan for 1 partition").waitFor();
  await step(page, "Review");
  const file = written("pasted.json", plan);
  assert.equal(await copied(page, "Copy this plan"), command("convert", file, "--to", "reassignment"));
  assert.equal(
    await copied(page, "Copy its rollback"),
    command("rollback", file, "--current", join(folder, "current")),
  );
  await close();
});

/** Returns the page's sample with disks that are 98% full. */
function nearlyFull() {
  const snapshot = JSON.parse(withPod({ brokers: 18, topics: 24 }, 3));
  for (const disk of snapshot.disks) {
    const used = disk.totalBytes - disk.usableBytes;
    disk.totalBytes = Math.round(used * 1.02);
    disk.usableBytes = disk.totalBytes - used;
  }
  return { interval: 10, files: { snapshot: JSON.stringify(snapshot) } };
}

test("a plan that fills disks is exported only after its errors are accepted", async () => {
  const { page, close, options } = await opened(nearlyFull());
  const error = "15 brokers would run out of disk space";
  await step(page, "Review");
  assert.equal(await page.locator(".plan .findings .message", { hasText: error }).count(), 1);
  assert.equal(await page.locator("podstripe-plan button.full").count(), 15);

  await step(page, "Export");
  await page.locator(".export").getByRole("alert").filter({ hasText: error }).waitFor();
  const buttons = ["Download podstripe-plan.zip", "Copy plan", "Copy rollback", "Copy command"];
  for (const name of buttons) assert.ok(await button(page, name).isDisabled(), name);
  await page.getByLabel("Export it despite the errors").check();
  assert.equal(await copied(page, "Copy plan"), command("isolate", ...options, "--reassignment-json"));
  const readme = strFromU8(unzipSync(await saved(page, buttons[0]))["README.txt"]);
  assert.match(readme, new RegExp(`^This plan has errors.*\n\n# ${error}\\. For example, broker [^(\n]+\n`));

  await page.reload();
  await settled(page);
  assert.ok(await button(page, "Copy plan").isDisabled());
  await close();
});

test("a pasted or generated plan that fills disks cannot be copied", async () => {
  const { page, close, options } = await opened(nearlyFull());
  await drop(page, { plan: command("isolate", ...options, "--reassignment-json") });
  await page.getByText("A plan for 285 partitions").waitFor();
  await step(page, "Review");
  await page.locator(".checked", { hasText: "The pasted plan" }).getByText("would run out of disk space").waitFor();
  await button(page, "Generate a new assignment").click();
  await settled(page);
  assert.equal(await page.getByText("The plan has errors, so it cannot be copied.").count(), 2);
  assert.equal(await button(page, "Copy this plan").count(), 0);
  await close();
});

test("a cluster that satisfies the rule has nothing to export", async () => {
  const first = await opened(SAMPLES.healthy);
  const plan = written("done.json", command("isolate", ...first.options, "--reassignment-json"));
  await first.close();
  const current = command("convert", plan, "--to", "state");
  const { page, close } = await opened({ ...six, files: { brokers: kafka("list-endpoints.txt"), current } });
  await step(page, "Export");
  await page.getByText("No moves are needed.").waitFor();
  await says(page, "affects 3 of 9 partitions");
  assert.deepEqual(JSON.parse(await saved(page, "Save pods.json")), { canary: [3, 4, 5], stable: [0, 1, 2] });
  assert.match(String(await saved(page, "Save podstripe.toml")), /^canary-interval = 3$/m);
  assert.equal(await page.getByRole("button", { name: /Download|Copy plan/ }).count(), 0);
  await close();
});
