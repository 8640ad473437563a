// Stored links and exports open with the same content.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { strFromU8, unzipSync } from "fflate";
import { load } from "podstripe";
import { runnerImport } from "vite";
import {
  Site,
  button,
  copied,
  details,
  drop,
  inRepository,
  pressed,
  saved,
  says,
  source,
  step,
  unfold,
} from "./page.mjs";
import { settled } from "./settled.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const { links } = JSON.parse(readFileSync(inRepository("tests/compat/stored-900cf7f/links.json"), "utf8"));
const words = (text) => text.replaceAll(/[\s|]+/g, " ").trim();

// The fixture records the wording of its release. These rules translate it.
const REWORDED = [
  [/reaches (.+) %\)\. (\d+) stay untouched/, "affects $1%). $2 are unaffected"],
  [" broken, of ", " down, out of "],
  // A link stores no plan, and the planner now also evens out the leaders of the partitions that it moves.
  ["5 preferred leaders", "6 preferred leaders"],
];
const FIGURES = [
  [/copied (\d+) replicas of \d+ partitions, (\d\.\d)\d MB/, "copies $1 replicas, $2 MB"],
  [/time at least (\d+) s at (\d+) MB/, "time at least $1 s at $2.0 MB/s"],
  [/a replica of (\d+) of \d+ partitions → (\d+)/, "can reach $1 partitions now, and $2 afterwards"],
  [/break it: (\d+) → (\d+)/, "$1 partitions have replicas in the wrong pod now, and $2 afterwards"],
];
const reworded = (text) => text && REWORDED.reduce((result, [old, now]) => result.replace(old, now), text);

for (const { name, fragment, sentence, subject, plan, pinned, costs, podTable, assignment } of links) {
  test(`a stored link opens: ${name}`, async () => {
    const { page, faults, close } = await site.page(fragment);
    await settled(page);
    const texts = async (locator) => (await locator.allInnerTexts()).map(words);
    const [headline] = await texts(page.locator(".sentence"));
    // A link to the view after a plan recorded only that figure.
    const after = /^Today, .* of (\d+) partitions .* After the plan: (\d+) (\(.*\))\.$/.exec(headline);
    if (after)
      assert.ok(reworded(sentence).includes(`affects ${after[2]} of ${after[1]} partitions ${after[3]}.`), headline);
    else assert.equal(headline, reworded(sentence));
    for (const text of [subject, reworded(plan), reworded(pinned)].filter(Boolean))
      await page.getByText(text).first().waitFor();
    if (costs) {
      // The figures are now worded by podstripe's overview.
      const facts = (await texts(page.locator(".plan .facts > div"))).join("; ");
      const stored = costs.join(" ");
      for (const [old, now] of FIGURES)
        assert.ok(facts.includes(old.exec(stored)[0].replace(old, now)), `${now}: ${facts}`);
    }
    if (podTable) {
      await details(page);
      assert.deepEqual(await texts(page.locator("answers-panel table").first().locator("tr")), podTable.map(words));
    }
    if (assignment) assert.equal(await pressed(page, page.locator("copy-button#create")), assignment);
    assert.deepEqual(faults, []);
    await close();
  });
}

const stateOf = (page) => page.locator("placement-calculator").evaluate(({ asked }) => asked);

for (const version of [3, 4]) {
  test(`a stored link and export of version ${version} open whole`, async () => {
    const { fragment, exported } = JSON.parse(
      readFileSync(inRepository(`tests/compat/calculator-${version}.json`), "utf8"),
    );
    const [linked, dropped] = [await site.page(fragment), await site.page()];
    await drop(dropped.page, { "podstripe.json": JSON.stringify(exported) });
    for (const { page, close } of [linked, dropped]) {
      await page.getByText("--throttle 50000000 --max-moves-per-broker 2").waitFor();
      assert.deepEqual((await stateOf(page)).cluster, exported.cluster);
      await close();
    }
  });
}

test("a stored link and export of version 5 open with their task", async () => {
  const { fragment, exported } = JSON.parse(readFileSync(inRepository("tests/compat/calculator-5.json"), "utf8"));
  const [linked, dropped] = [await site.page(fragment), await site.page()];
  await drop(dropped.page, { "podstripe.json": JSON.stringify(exported) });
  for (const { page, close } of [linked, dropped]) {
    await page.getByText("--create --topic refunds --config retention.ms=1000").waitFor();
    assert.deepEqual((await stateOf(page)).cluster, exported.cluster);
    await close();
  }
});

test("a sample fits a link, and the stored links of version 6 open the same clusters", async () => {
  const { sample } = await source("my-cluster/sample");
  const stored = JSON.parse(readFileSync(inRepository("tests/compat/calculator-6.json"), "utf8"));
  for (const { action, hasRule, fragment, exported, sentence, sha256 } of stored) {
    const { brokers, topics, rules } = load(sample({ brokers: 18, topics: 24 }, hasRule));
    const facts = [
      brokers.map(({ id, rack, pod }) => [id, rack, pod]),
      rules.map(({ pod, interval }) => [pod, interval]),
      topics.map(({ name, partitions }) => [name, partitions.map(({ replicas }) => replicas)]),
    ];
    assert.equal(createHash("sha256").update(JSON.stringify(facts)).digest("hex"), sha256);
    const { page, close } = await site.page(fragment);
    await says(page, sentence);
    assert.deepEqual((await stateOf(page)).cluster, exported.cluster);
    await unfold(page);
    await button(page, "Remove all").click();
    await button(page, action).click();
    await says(page, sentence);
    assert.equal(new URL(await copied(page, "Copy link")).hash, fragment);
    await close();
  }
});

const ofTask = (name) => readFileSync(inRepository(`tests/compat/stored-c8d77444/calculator-${name}`));

for (const [kind, fragment] of Object.entries(JSON.parse(ofTask("links.json")))) {
  test(`the stored link, file and plan of a task open whole: ${kind}`, async () => {
    const exported = String(ofTask(`${kind}.json`));
    const creates = kind === "create" || kind === "grow";
    const [linked, dropped] = [await site.page(fragment), await site.page()];
    await drop(dropped.page, { "podstripe.json": exported });
    for (const { page, faults, close } of [linked, dropped]) {
      await button(page, creates ? "Download plan.json" : "Download podstripe-plan.zip").waitFor();
      assert.deepEqual((await stateOf(page)).cluster, JSON.parse(exported).cluster);
      assert.deepEqual(faults, []);
      await close();
    }

    const { sample } = await source("my-cluster/sample");
    const cluster = load(sample({ brokers: 18, topics: 24 }, false));
    const plan = strFromU8(creates ? ofTask(`${kind}-plan.json`) : unzipSync(ofTask(`${kind}-plan.zip`))["plan.json"]);
    assert.equal(cluster.validate(plan).counts.error, 0);
    assert.deepEqual(JSON.parse(cluster.savePlan(plan)), JSON.parse(plan));
  });
}

const withRule = (name) => readFileSync(inRepository(`tests/compat/stored-282523e7/${name}`));

test("a stored link and export of a recommended pod open whole", async () => {
  const exported = String(withRule("calculator.json"));
  const [linked, dropped] = [await site.page(String(withRule("calculator-link.txt")).trim()), await site.page()];
  await drop(dropped.page, { "podstripe.json": exported });
  for (const { page, close } of [linked, dropped]) {
    await button(page, "Download podstripe-plan.zip").waitFor();
    assert.deepEqual((await stateOf(page)).cluster, JSON.parse(exported).cluster);
    await close();
  }
});

test("a stored zip supplies its rule, and its plan isolates the cluster", async () => {
  const zip = withRule("calculator-plan.zip");
  const { texts } = JSON.parse(withRule("calculator.json")).cluster;
  const isolated = load(texts).after(strFromU8(unzipSync(zip)["plan.json"]));
  const { page, close } = await site.page({ mode: "cluster" });
  await page.getByLabel("Or choose files").setInputFiles([
    { name: "cluster.json", mimeType: "", buffer: Buffer.from(isolated.toJson()) },
    { name: "podstripe-plan.zip", mimeType: "", buffer: zip },
  ]);
  await says(page, "The cluster is isolated.");
  await step(page, "Export");
  const stored = (name) => strFromU8(unzipSync(zip)[name]);
  for (const name of ["pods.json", "podstripe.toml"])
    assert.equal(String(await saved(page, `Save ${name}`)), stored(name));
  await close();
});

test("an export of version 2, which has both modes, opens with the same inputs", async () => {
  const { fieldsOf } = (await runnerImport(inRepository("examples/calculator/src/sharing/link.ts"))).module;
  const stored = fieldsOf(links[0].fragment);
  const { page, close } = await site.page();
  await drop(page, { "podstripe.json": JSON.stringify({ madeBy: "podstripe calculator", ...stored }, null, 2) });
  await page.getByText(links[0].subject).waitFor();
  const { cluster, ...others } = await stateOf(page);
  const { exempt: _exempt, step: _step, ...inputs } = cluster;
  assert.deepEqual({ ...others, cluster: inputs }, stored);
  await close();
});
