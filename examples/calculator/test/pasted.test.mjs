// What people paste: the page says of every text what the Python engine says of it, line by line.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { after, before, test } from "node:test";
import {
  Site,
  data,
  details,
  drop,
  fragmentOf,
  inRepository,
  paste,
  pressed,
  says,
  selectOnly,
  step,
  unfold,
} from "./page.mjs";
import { settled } from "./settled.mjs";
import { repetitionIf } from "./tier.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

test("one input of each kind: a listing, a snapshot, a plan and an error", async () => {
  const names = ["describe.txt", "cluster.json", "generate.txt", "verify-running.txt", "10 x 3", "mixed factors"];
  const expected = await compared(textsOfCases().filter(({ name }) => names.some((it) => name.startsWith(it))));
  assert.ok(expected.some(({ fault }) => fault !== undefined));
  assert.ok(expected.some(({ anew }) => anew?.plan !== undefined));
  assert.ok(expected.filter(({ anew }) => anew?.fault !== undefined).length >= 2);
});

test("every describe and plan of the cases, and every output of Kafka's tools", repetitionIf(true), async (context) => {
  const texts = textsOfCases();
  const expected = await compared(texts);
  const refused = expected.filter(({ fault }) => fault !== undefined).length;
  const proposed = expected.filter(({ anew }) => anew?.plan !== undefined).length;
  context.diagnostic(
    `${texts.length} texts: ${refused} refused with their error, ${proposed} with a plan that mends them`,
  );
  assert.ok(texts.length > 50 && refused > 5 && proposed > 10);
});

/** Asserts that the page and the Python engine agree on each text, and returns their results. */
async function compared(texts) {
  const { page, faults, close } = await site.page();
  const expected = JSON.parse(
    execFileSync(inRepository(".venv/bin/python"), [inRepository("examples/calculator/test/pasted_lines.py")], {
      input: JSON.stringify(texts),
      encoding: "utf8",
    }),
  );
  assert.equal(expected.length, texts.length);
  for (const [at, { name, text }] of texts.entries()) {
    assert.deepEqual(inFull(await shown(page, text), expected[at]), expected[at], name);
  }
  assert.deepEqual(faults, []);
  await close();
  return expected;
}

/** Gives the page's sentences the wording of Python's, where they state the same. */
function inFull(said, expected) {
  said.checked?.forEach((own, at) => {
    const begins = (whole, fact) => whole?.toLowerCase().startsWith(fact.slice(0, -1).toLowerCase());
    const { causes = [] } = expected.checked?.[at] ?? {};
    own.causes = own.causes.map((fact, index) => (begins(causes[index], fact) ? causes[index] : fact));
  });
  const [, today, down = ""] = /^Today, a(.*?\)\.) After the plan: .*?\)\.( .*)?$/.exec(said.sentence) ?? [];
  if (today && expected.sentence?.startsWith(`A${today}`) && expected.sentence.endsWith(down))
    said.sentence = expected.sentence;
  return said;
}

/** All that the page says of a text alone, of whose brokers 4, 5 and 6 are canary. */
async function shown(page, text) {
  const state = {
    mode: "cluster",
    cluster: { texts: [text], canary: [4, 5, 6], step: "load", task: { kind: "isolate" } },
  };
  await page.evaluate((fragment) => (location.hash = fragment), fragmentOf(state));
  const entry = page.locator("paste-field li");
  await page.waitForFunction(
    (text) => document.querySelector("placement-calculator").asked.cluster.texts[0] === text,
    text,
  );
  await unfold(page);
  if ((await entry.locator(".fault").count()) > 0) return { fault: await entry.locator(".fault").innerText() };
  const said = { what: await entry.locator("b").innerText(), notes: await entry.locator(".faint").allTextContents() };
  if (await page.getByRole("button", { name: "3. Review" }).isDisabled()) return said;
  await step(page, "Review");
  await details(page);
  const report = page.locator(".report");
  said.topic = await page.locator(".picture h2").innerText();
  said.sentence = await page.locator(".sentence").innerText();
  said.columns = await page.locator("podstripe-matrix").evaluate(({ grid }) => {
    const { partitions, ids, factor, pods, conditions } = grid;
    return [...partitions].map((partition, at) => [
      partition,
      [...ids.subarray(at * factor, (at + 1) * factor)].filter((id) => id >= 0),
      conditions.now[at],
      pods[at],
    ]);
  });
  said.checked = await report.locator(".checked").evaluateAll((all) =>
    all.map((checked) => ({
      head: checked.querySelector("p").textContent.trim().replace(/\s+/g, " "),
      causes: [...checked.querySelectorAll(".findings .message")].map((cause) => {
        const fact = [...cause.childNodes].flatMap((node) => (node.nodeType === Node.TEXT_NODE ? node.data : []));
        return `${cause.closest("li").className}: ${fact.join("").trim()}`;
      }),
    })),
  );
  const anew = report.getByRole("button", { name: "Generate a new assignment" });
  if ((await anew.count()) === 0) return said;
  await anew.click();
  said.anew = await carded(page, report.locator("proposal-card").last());
  return said;
}

/** What a card says of a plan, and what it copies. */
async function carded(page, card) {
  await card.getByRole("heading", { name: "New assignment" }).waitFor();
  if ((await card.locator("p.fault").count()) > 0) return { fault: await card.locator("p.fault").innerText() };
  const [exposure] = await card.locator('dt:text-is("exposure") + dd').allInnerTexts();
  for (const consent of await card.getByLabel("Export it despite the errors").all()) await consent.check();
  return {
    exposure:
      exposure
        ?.match(/reach (\d+) partitions? now, and (\d+)/)
        .slice(1)
        .join(" → ") ?? null,
    plan: await pressed(page, card.locator("copy-button").first()),
    rollback: await pressed(page, card.locator("copy-button").last()),
  };
}

test("what the cases ask for is said", async () => {
  const { page, close } = await site.page();
  for (const [name, words] of Object.entries({
    "D01-describe-elr-columns": ["kafka-topics --describe", "1 topic, 3 partitions"],
    "D02-describe-na-and-log-noise": ["1 topic, 2 partitions"],
    "D03-describe-old-format": ["1 topic, 3 partitions"],
    "D04-describe-pasted-without-tabs": ["1 topic, 3 partitions"],
    "D05-log-dirs-header-and-hyphens": ["kafka-log-dirs", "3 replicas"],
    "D06-kcat-metadata": ["2 brokers", "rack"],
    "G01-duplicate-broker-in-replica-list": ["web.text", "1007", "t1", "65633"],
    "G02-duplicate-partition-entry": ["t-0"],
    "G04-wrong-file-to-generate": ["plan", "1 partition"],
    "G05-whole-generate-output-saved": ["--generate"],
    "G06-unknown-broker-in-plan": ["t", "99"],
    "G11-rack-violations-in-existing-topic": ["6 partitions"],
  })) {
    const { input } = JSON.parse(readFileSync(inRepository(`tests/cases/${name}.json`), "utf8"));
    const text = Object.entries(input).find(([key]) => /text|json/.test(key))[1];
    const said = JSON.stringify(await shown(page, text)) + (await page.locator(".report .checked").allTextContents());
    for (const word of words) assert.ok(said.includes(word), `${name}: no ${word} in ${said}`);
  }
  await close();
});

test("an error names the line, shows it, and goes there", async () => {
  const { page, close } = await site.page();
  const lines = ['{"version":1,"partitions":[', ' {"topic":"orders" "partition":1,"replicas":[1,2]}', "]}"];
  await paste(page, lines.join("\n"));
  const field = page.locator("paste-field");
  await field.getByText("(line 2, column 20)").waitFor();
  const [own, caret] = (await field.locator("pre").textContent()).split("\n");
  assert.equal(own, lines[1]);
  assert.equal(caret, `${" ".repeat(19)}^`);
  await field.getByRole("button", { name: "Edit line 2" }).click();
  const textarea = field.locator("textarea");
  const chosen = await textarea.evaluate(({ value, selectionStart, selectionEnd }) =>
    value.slice(selectionStart, selectionEnd),
  );
  assert.equal(chosen, lines[1]);
  await textarea.fill(lines.join("\n").replace('" "', '","'));
  await field.getByRole("button", { name: "Add input" }).click();
  await field.getByText("1 partition").waitFor();
  assert.equal(await field.locator("li").count(), 1);
  await close();
});

test("the first paste is judged by its own brokers alone, and each text adds what it knows", async () => {
  const { page, faults, close } = await site.page();
  await paste(page, data("kafka-4.4/describe.txt"));
  await says(page, "6 brokers, with 10 partitions");
  const known = page.locator(".missing p");
  await known.filter({ hasText: "inferred from replica lists" }).waitFor();
  await known.filter({ hasText: "Racks are unknown for all brokers" }).waitFor();
  assert.ok(!/no such broker|broker [1-6] is not registered/.test(await page.locator("main").innerText()));
  await selectOnly(page, 3);
  await says(page, "A bad build on pod canary affects 6 of 10 partitions (60%).");
  await drop(page, {
    "brokers.txt": data("kafka-4.4/list-endpoints.txt"),
    "sizes.txt": data("kafka-4.4/log-dirs.txt"),
  });
  await says(page, "in 3 racks");
  await page.getByRole("heading", { name: "Data per broker" }).waitFor();
  assert.equal(await page.locator("paste-field li").count(), 3);
  await step(page, "Canary pod");
  await page.getByRole("button", { name: "broker 0 in the canary pod" }).click();
  await page.getByText(/on pod canary, with brokers [\d, ]+\./).waitFor();
  const ids = page.getByLabel("Or enter broker ids");
  await ids.fill("0, 2-3");
  await ids.press("Enter");
  await page.getByText("on pod canary, with brokers 0, 2, 3.").waitFor();
  await ids.fill("x");
  await ids.press("Enter");
  await page.getByRole("alert").getByText('"x" is not a broker id or a range').waitFor();
  await step(page, "Load");
  await unfold(page);
  await page.getByRole("button", { name: "Remove input 2" }).click();
  await known.filter({ hasText: "inferred from replica lists" }).waitFor();
  await page.getByRole("button", { name: "Remove all" }).click();
  await says(page, "Load a cluster to see");
  assert.deepEqual(faults, []);
  await close();
});

test("a snapshot is a cluster at once", async () => {
  const { page, close } = await site.page();
  await drop(page, { "cluster.json": data("kafka-4.4/snapshot.json") });
  await says(page, "6 brokers in 3 racks, with 16 partitions of 3 topics.");
  await page.getByRole("heading", { name: "Data per broker" }).waitFor();
  await close();
});

test("sizes make bytes of what a plan copies", async () => {
  const { page, close } = await site.page();
  for (const [name, words] of [
    ["describe.txt", /replicas, of unknown size/],
    ["log-dirs.txt", /replicas, [\d.]+ [kM]B/],
  ]) {
    await paste(page, data(`kafka-4.4/${name}`));
    await settled(page);
    await step(page, "Review");
    await details(page);
    await page.getByRole("button", { name: "Generate a new assignment" }).click();
    await page.locator("proposal-card").getByText(words).waitFor();
  }
  await close();
});

test("a plan that is pasted after the topics is held against them, and drawn as it leaves them", async () => {
  const { page, close } = await site.page();
  const planOf = (replicas) =>
    JSON.stringify({ version: 1, partitions: [{ topic: "orders", partition: 1, replicas }] });
  await drop(page, { topics: data("kafka-4.4/describe.txt"), brokers: "0,1,2,3,4,5", plan: planOf([2, 0, 1]) });
  await selectOnly(page, 5);
  await step(page, "Review");
  await details(page);
  const card = page.locator("proposal-card");
  await card.getByText("1 partition changes: 1 new replica.").waitFor();
  await card.getByLabel("Export it despite the errors").check();
  const back = JSON.parse(await pressed(page, card.locator("copy-button").last()));
  assert.deepEqual(
    back.partitions.map(({ topic, partition, replicas }) => [topic, partition, replicas]),
    [["orders", 1, [2, 3, 1]]],
  );
  await page.locator("topic-table").getByRole("button", { name: "orders" }).click();
  await page.getByRole("combobox", { name: "View" }).selectOption("after the pasted plan");
  const drawn = async () => {
    await page.getByText("6 brokers, 2 topics (pasted, as planned)").waitFor();
    await settled(page);
    return page.locator("podstripe-matrix").evaluate(({ grid }) => [...grid.ids.subarray(3, 6)]);
  };
  assert.deepEqual(await drawn(), [2, 0, 1]);
  await page.reload();
  assert.deepEqual(await drawn(), [2, 0, 1]);
  await paste(page, planOf([2, 0, 99]));
  await settled(page);
  await step(page, "Review");
  await details(page);
  await card.getByText("The plan has errors, so it cannot be copied.").waitFor();
  await close();
});

test("sets of brokers become pods", async () => {
  const { page, close } = await site.page();
  await paste(page, data("kafka-4.4/describe.txt"));
  await says(page, "6 brokers, with 10 partitions");
  const sets = { canary: [3, 4, 5], stable: [0, 1, 2] };
  const brokerSets = Object.entries(sets).map(([brokerSetId, brokerIds]) => ({ brokerSetId, brokerIds }));
  await paste(page, JSON.stringify({ brokerSets }));
  await settled(page);
  await step(page, "Review");
  await details(page);
  await says(page, "affects 9 of 10");
  await page.getByRole("button", { name: "broker 4, pod canary" }).waitFor();
  await close();
});

test("a text is pasted beside all fields", async () => {
  const { page, close } = await site.page();
  await page.locator("podstripe-matrix canvas").focus();
  await page.evaluate((text) => navigator.clipboard.writeText(text), data("kafka-4.4/list-endpoints.txt"));
  await page.keyboard.press("Control+v");
  await page.locator("paste-field b", { hasText: "brokers" }).waitFor();
  await says(page, "6 brokers in 3 racks. The topics are not loaded.");
  await close();
});

test("thousands of topics and findings are a table and a few causes", async () => {
  const { page, close } = await site.page();
  const rows = Array.from({ length: 12_000 }, (_, at) => {
    const ids = [0, 1, 2].map((next) => (at + next) % 6).join();
    return `\tTopic: topic-${Math.floor(at / 10)}\tPartition: ${at % 10}\tLeader: ${at % 6}\tReplicas: ${ids}\tIsr: ${ids}`;
  });
  await drop(page, { "describe.txt": rows.join("\n") });
  await selectOnly(page, 3);
  await step(page, "Review");
  await details(page);
  const topics = page.locator(".report .checked").last();
  await topics.getByText(/[\d,]{5,} findings\./).waitFor();
  assert.ok((await topics.locator(".findings > li").count()) < 10);
  await topics.locator("summary").first().click();
  await topics.getByText(/\.\.\. and [\d,]+ more/).waitFor();
  const table = page.locator("topic-table");
  await table.getByText("500 of 1,200 topics.").waitFor();
  await table.getByLabel("Search topics").fill("topic-117");
  assert.equal(await table.locator("tbody tr").count(), 11);
  await table.getByRole("button", { name: "topic-1179" }).click();
  await page.getByRole("heading", { name: "topic-1179" }).waitFor();
  await close();
});

/** All texts of the cases, the assignments that they have as data, as a plan and as a describe, and kept outputs. */
function textsOfCases() {
  const folder = inRepository("tests/cases/");
  const texts = [];
  const take = (name, value) => {
    if (typeof value === "string" && /[{[\n]/.test(value)) texts.push({ name, text: value });
    if (typeof value !== "object" || value === null) return;
    if (value.name !== undefined && Array.isArray(value.replicas)) texts.push(...assigned(name, value));
    else for (const part of Object.values(value)) take(name, part);
  };
  for (const name of readdirSync(folder).filter((name) => name.endsWith(".json"))) {
    take(name, JSON.parse(readFileSync(folder + name, "utf8")).input);
  }
  const kept = inRepository("examples/data/kafka-4.4/");
  for (const name of readdirSync(kept).filter((name) => name !== "README.md")) {
    texts.push({ name, text: readFileSync(kept + name, "utf8") });
  }
  for (const [name, text] of Object.entries(OTHERS)) texts.push({ name, text });
  // Topics on both pods, because a new assignment cannot be copied for a cluster without canary brokers.
  for (const factor of [1, 2, 3]) {
    for (const length of [6, 10, 25]) {
      const row = (_, partition) => Array.from({ length: factor }, (_, at) => 1 + ((partition + at) % 6));
      texts.push(...assigned(`${length} x ${factor}`, { name: "t", replicas: Array.from({ length }, row) }));
    }
  }
  texts.push(...assigned("mixed factors", { name: "t", replicas: [[1, 2, 3], [4, 5], [6]] }));
  return texts.filter(({ text }) => text.trim() !== "");
}

/** One text of each kind that neither has. */
const OTHERS = {
  "replica-assignment": "1:2:3,4:5:6,2:3:1",
  "broker-list": "1,2,3",
  "broker-sets":
    '{"brokerSets":[{"brokerSetId":"canary","brokerIds":[4,5,6]},{"brokerSetId":"stable","brokerIds":[1,2,3]}]}',
  brokers: '[{"id":1,"rack":"a","pod":"canary"},{"id":2,"rack":"b"}]',
  proposals:
    '{"proposals":[{"topicPartition":{"topic":"t","partition":0},"oldLeader":1,"oldReplicas":[1,2],"newReplicas":[2,3]}]}',
  "no text of Kafka's": "hello\nworld",
};

function assigned(name, { name: topic, replicas }) {
  const partitions = replicas.map((replicas, partition) => ({ topic, partition, replicas }));
  const lines = replicas.map(
    (ids, partition) =>
      `\tTopic: ${topic}\tPartition: ${partition}\tLeader: ${ids[0]}\tReplicas: ${ids}\tIsr: ${ids}\tElr: \tLastKnownElr: `,
  );
  const head = `Topic: ${topic}\tPartitionCount: ${replicas.length}\tReplicationFactor: ${replicas[0].length}\tConfigs: `;
  return [
    { name, text: JSON.stringify({ version: 1, partitions }) },
    { name, text: [head, ...lines].join("\n") },
  ];
}
