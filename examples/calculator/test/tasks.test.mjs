// The everyday tasks: each export equals the command's result for the same input.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { load, snapshot, toClientCall } from "podstripe";
import { Site, button, copied, drop, printed, saved, says, share, step, stock, task } from "./page.mjs";
import { settled } from "./settled.mjs";

const PODS = { canary: [1, 2, 3, 4], stable: [5, 6, 7, 8, 9, 10, 11, 12] };
const RULE = { podstripeRule: 1, pods: PODS, rules: [{ pod: "canary", interval: 10 }] };
const ruleLog = { records: [{ offset: 0, key: "rule", value: JSON.stringify(RULE) }], end: 1 };
const STOCK = stock({ brokers: 12, topics: 7 });
const published = load(snapshot({ snapshot: STOCK, ruleLog }));
const ISOLATED = published.after(published.isolate()).toJson();

let site, folder;
before(async () => {
  site = await Site.open();
  folder = mkdtempSync(join(tmpdir(), "podstripe-"));
});
after(async () => {
  await site?.close();
  rmSync(folder, { recursive: true });
});

/** Returns the page with a task's form, and a function that runs a command on the same snapshot. */
async function opened(name, text = ISOLATED) {
  const own = await site.page({ mode: "cluster" });
  await drop(own.page, { "cluster.json": text });
  await task(own.page, name);
  writeFileSync(join(folder, "cluster.json"), text);
  const command = (...words) => {
    const output = printed(
      ...words.map(String),
      "--snapshot",
      join(folder, "cluster.json"),
      "--save",
      join(folder, "plan.json"),
    );
    const plan = readFileSync(join(folder, "plan.json"), "utf8");
    // The page has no topics file, so its plan lacks the mark of one, and the version that the mark needs.
    const unmarked = plan.replace(/"podstripePlan":3(.*),"desiredState":true/, '"podstripePlan":2$1');
    return { output, plan: unmarked };
  };
  return { ...own, command };
}

const fill = async (page, fields) => {
  for (const [label, text] of Object.entries(fields)) await page.getByLabel(label, { exact: true }).fill(String(text));
  await settled(page);
};

/** Returns the arguments that a shell passes to kafka-topics.sh. */
const wordsOf = (command) =>
  execFileSync("bash", ["-c", `kafka-topics.sh() { printf '%s\\n' "$@"; }\n${command}`], { encoding: "utf8" })
    .trim()
    .split("\n");

for (const placer of ["balance", "kafka"]) {
  test(`a new topic is previewed and exported under the loaded rule: ${placer}`, async () => {
    const { page, faults, close, command } = await opened("Create topics");
    const config = 'note=it\'s $(echo x); `y` "z"';
    await fill(page, { Name: "-refunds", Partitions: 20, Configs: `# why\n${config}\n` });
    await page.getByLabel("Placer").selectOption(placer);
    await says(page, "-refunds: 20 partitions on 12 brokers in 3 racks, 2 of them canaries.");
    const pods = await page.locator("podstripe-matrix").evaluate(({ grid }) => grid.pods);
    assert.deepEqual([pods.indexOf("canary"), pods.lastIndexOf("canary")], [9, 19]);

    await step(page, "Export");
    const [, seed] = /Seed (\d+)/.exec(await page.locator(".plan").innerText());
    const wanted = {
      name: "-refunds",
      partitions: 20,
      replicationFactor: 3,
      configs: { note: config.slice("note=".length) },
    };
    writeFileSync(join(folder, "topics.json"), JSON.stringify([wanted]));
    const topic = ["--topics-file", join(folder, "topics.json")];
    const { output, plan } = command(
      "place",
      ...topic,
      "--seed",
      seed,
      placer === "balance" ? "--balance" : "--no-balance",
      "--json",
    );
    const placed = JSON.parse(output);
    assert.equal(String(await saved(page, "Download plan.json")), plan);
    assert.deepEqual(
      JSON.parse(await copied(page, "Copy client call")),
      toClientCall(placed, "kafkajs", "createTopics"),
    );
    assert.deepEqual(wordsOf(await copied(page, "Copy command")).slice(2), [
      ..."--create --topic=-refunds --config".split(" "),
      config,
      "--replica-assignment",
      placed.topics[0].replicas.map((ids) => ids.join(":")).join(),
    ]);
    assert.deepEqual(faults, []);
    await close();
  });
}

test("several topics are placed as a topics file is, and a mistake blocks the export", async () => {
  const { page, close, command } = await opened("Create topics");
  await button(page, "Add a topic").click();
  for (const [fields, words] of [
    [{ "Configs (topic 2)": "a" }, 'Correct the field "Configs (topic 2)".'],
    [{ "Configs (topic 2)": "a=1", "Name (topic 2)": "a b" }, "Name (topic 2)"],
    [{ "Name (topic 2)": "orders.events.v1" }, "This plan would be rejected."],
  ]) {
    await fill(page, fields);
    await says(page, words);
  }
  await step(page, "Export");
  await page.getByLabel("Export it despite the errors").waitFor();
  assert.equal(await page.getByRole("button", { name: /Download|Copy (command|client)/ }).count(), 0);

  await step(page, "Topics");
  await fill(page, { "Name (topic 2)": "second", "Seed (optional)": 7 });
  await step(page, "Export");
  const topics = [{ name: "new-topic" }, { name: "second", configs: { a: 1 } }];
  writeFileSync(join(folder, "topics.json"), JSON.stringify(topics));
  const counts = ["--partitions", 12, "--replication-factor", 3];
  const { plan } = command("place", "--topics-file", join(folder, "topics.json"), ...counts, "--balance", "--seed", 7);
  assert.equal(String(await saved(page, "Download plan.json")), plan);
  await page.getByLabel("Client", { exact: true }).selectOption("@platformatic/kafka");
  await page.getByText("takes one set of configs per call").waitFor();
  // Python's clients cannot encode a partition number that is a string.
  await page.getByLabel("Client", { exact: true }).selectOption("kafka-python");
  assert.match(await copied(page, "Copy client call"), /"assignments":\{0:\[[\d,]+\],1:\[.*"configs":\{"a":"1"\}/);
  await close();
});

test("added partitions are the command's", async () => {
  const { page, close, command } = await opened("Add partitions");
  await says(page, "Choose one of the cluster's topics.");
  await fill(page, { Topic: "search.events.v1", "Partitions to add": 6, "Seed (optional)": 3 });
  await says(page, /search.events.v1: 6 more partitions on .*, 1 of them a canary\.\s+It grows from 6 to 12\./);
  await page.locator("podstripe-matrix").getByText("added partitions").waitFor();
  assert.equal(await page.locator("podstripe-matrix").evaluate(({ grid }) => grid.firstAdded), 6);
  await page.getByText("changes the partition of existing keys").first().waitFor();
  await step(page, "Export");
  const growth = ["--topic", "search.events.v1", "--total-partitions", 12, "--balance", "--seed", 3];
  const { output, plan } = command("place", ...growth, "--replica-assignment");
  assert.equal(String(await saved(page, "Download plan.json")), plan);
  const expected = `--alter --topic search.events.v1 --partitions 12 --replica-assignment ${output}`;
  assert.equal(
    wordsOf(await copied(page, "Copy command"))
      .slice(2)
      .join(" "),
    expected,
  );
  await close();
});

for (const [name, fields, words, headline, text] of [
  [
    "Drain a broker",
    { "Or enter broker ids": 5 },
    ["drain", "--broker-list", 5, "--internal-topics"],
    /^Plan to drain broker 5: \d+ partitions change/,
  ],
  [
    "Rebalance",
    { "Most replicas to move": 9 },
    ["rebalance", "--max-moves", 9],
    /^Plan to rebalance: \d+ partitions change/,
    STOCK,
  ],
]) {
  test(`the moves are the command's: ${name}`, async () => {
    const { page, faults, close, command } = await opened(name, text);
    await fill(page, fields);
    await step(page, "Review");
    assert.match(await page.locator(".sentence").innerText(), headline);
    assert.match(await page.locator(".benefit").innerText(), / now, and [\d.]+%? afterwards/);
    await step(page, "Export");
    const { output, plan } = command(...words, "--rollback-json", "--fail-on", "never");
    const files = unzipSync(await saved(page, "Download podstripe-plan.zip"));
    assert.deepEqual([strFromU8(files["plan.json"]), strFromU8(files["rollback.json"]).trim()], [plan, output]);
    assert.equal(files["pods.json"], undefined);
    assert.match(await copied(page, "Copy command"), /--throttle 50000000\b/);
    assert.deepEqual(faults, []);
    await close();
  });
}

test("a simulated assignment cannot be copied once a cluster is loaded", async () => {
  const { page, close } = await opened("Isolate");
  await button(page, "Design a cluster").click();
  await page.getByText("It does not fit the loaded cluster.").waitFor();
  assert.equal(await page.getByRole("button", { name: /Copy (assignment|plan)/ }).count(), 0);
  await button(page, "Place it on the loaded cluster").click();
  await says(page, "orders: 20 partitions on 12 brokers");
  assert.equal(await page.getByLabel("Name", { exact: true }).inputValue(), "orders");
  await close();
});

test("the published rule outranks an old zip, and a plan for another pod is published first", async () => {
  const { page, close } = await site.page({ mode: "cluster" });
  const zip = zipSync({
    "pods.json": strToU8(JSON.stringify({ canary: [10, 11, 12], stable: [1, 2, 3, 4, 5, 6, 7, 8, 9] })),
    "podstripe.toml": strToU8('canary-name = "canary"\ncanary-interval = 20'),
  });
  await page.getByLabel("Or choose files").setInputFiles([
    { name: "cluster.json", mimeType: "", buffer: Buffer.from(ISOLATED) },
    { name: "old.zip", mimeType: "", buffer: Buffer.from(zip) },
  ]);
  await says(page, "The cluster is isolated.");
  await page.getByRole("note").getByText("out of date, so the page uses the published rule").waitFor();
  await button(page, "Compare with another pod").click();
  await fill(page, { "Or enter broker ids": "10-12" });
  await step(page, "Export");
  assert.match(await page.locator(".sentence").innerText(), /^Today, .* After the plan: 15 /);
  assert.match(await copied(page, "Copy command"), /^podstripe publish .* &&\npodstripe apply /);
  await close();
});

test("a link is offered only if it can hold the input, and redacts the task", async () => {
  const { page, close } = await opened("Create topics");
  await fill(page, { Name: "secret", Configs: "secret=1" });
  await share(page);
  assert.ok(await button(page, "Copy link").isDisabled());
  await page.getByLabel("Redact hosts, names and configs").check();
  await settled(page);
  assert.ok(await button(page, "Copy link").isDisabled());
  assert.doesNotMatch(String(await saved(page, "Save to file")), /secret/);
  await close();
});

test("the first visit shows no warning, and a finding folds its details", async () => {
  const { page, close } = await site.page();
  assert.equal(await page.locator("li.warning:visible").count(), 0);
  await fill(page, { Partitions: 30 });
  assert.equal(
    (await page.locator("li.warning").last().innerText()).replaceAll(/\s+/g, " "),
    "Warning Pod canary has 3 brokers for a replication factor of 3. One more broker would leave a spare.",
  );
  await close();
});

test("a topic is created by keyboard alone", async () => {
  const { page, close } = await site.page();
  const focused = () =>
    page.evaluate(() => {
      let element = document.activeElement;
      while (element.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
      return element.labels?.[0]?.innerText ?? (element.localName === "button" ? element.innerText : "");
    });
  const reach = async (name) => {
    for (let tabs = 0; !(await focused()).startsWith(name); tabs += 1) {
      assert.ok(tabs < 60, `${name} cannot be reached`);
      await page.keyboard.press("Tab");
    }
  };
  const press = async (name) => {
    await reach(name);
    await page.keyboard.press("Enter");
    await settled(page);
  };
  for (const name of ["My cluster", "Create topics", "Try a sample", "Next: topics"]) await press(name);
  await reach("Name");
  await page.keyboard.type("typed");
  for (const name of ["Next: review", "Next: export"]) await press(name);
  const [download] = await Promise.all([page.waitForEvent("download"), press("Download")]);
  assert.equal(JSON.parse(readFileSync(await download.path())).partitions[0].topic, "typed");
  await close();
});
