// What the page says and hands over, and that it asks nobody for anything.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import {
  Site,
  data,
  details,
  drop,
  hundred,
  inRepository,
  paste,
  pressed,
  printed,
  racked,
  says,
  selectOnly,
  share,
  step,
} from "./page.mjs";
import { settled } from "./settled.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

test("it opens on KIP-1095's example, and a broken pod is counted", async () => {
  const { page, faults, close } = await site.page();
  await says(page, "A bad build on pod canary affects 2 of 20 partitions (10%). 18 are unaffected.");
  await page.getByRole("button", { name: "pod canary", exact: true }).click();
  await says(page, "With brokers 4, 5, 6 down, out of 20 partitions: 2 offline, 2 without their leader.");
  await page.getByRole("button", { name: "broker 4, pod canary" }).click();
  await says(page, "With brokers 5, 6 down, out of 20 partitions: 2 under min ISR");
  await page.getByRole("button", { name: "broker 6, pod canary" }).click();
  await says(page, "With broker 5 down, out of 20 partitions: 2 with fewer replicas.");
  assert.deepEqual(faults, []);
  await close();
});

test("KIP-1095's example is built by hand from another cluster", async () => {
  const { page, close } = await site.page({ brokers: [{ id: 1 }], partitions: 1, replicationFactor: 1, interval: 0 });
  const field = (name) => page.getByRole("spinbutton", { name, exact: true });
  await page.getByText("Generate brokers").click();
  await field("Racks").fill("2");
  await field("Racks").press("Tab");
  await page.getByText("2 brokers, 2 racks").waitFor();
  await field("Brokers per rack").fill("3");
  await field("Brokers per rack").press("Enter");
  await page.getByText("6 brokers, 2 racks").waitFor();
  await page.getByText("Choose the canary pod").click();
  await page.getByRole("combobox", { name: "Canary brokers" }).selectOption("rack a");
  await field("Partitions").fill("20");
  await field("Replication factor").fill("3");
  await field("Canary interval").fill("10");
  await says(page, "A bad build on pod canary affects 2 of 20 partitions (10%). 18 are unaffected.");
  await page.getByText("6 brokers, 2 racks, 2 pods").waitFor();
  await close();
});

test("a canary pod of some brokers of each rack", async () => {
  const { page, close } = await site.page({
    brokers: Array.from({ length: 9 }, (_, at) => ({ id: at + 1, rack: "abc"[at % 3] })),
  });
  await page.getByText("Choose the canary pod").click();
  await page.getByRole("combobox", { name: "Canary brokers" }).selectOption("first brokers of each rack");
  const number = page.getByRole("spinbutton", { name: "Canary brokers per rack" });
  await number.fill("2");
  await number.press("Enter");
  await says(page, "affects 2 of 20");
  await number.fill("1");
  await number.press("Enter");
  await says(page, "affects 2 of 20");
  for (const name of ["broker 1, pod canary, rack a", "broker 2, pod canary, rack b", "broker 4, pod stable, rack a"]) {
    await page.getByRole("button", { name, exact: true }).waitFor();
  }
  await close();
});

test("three steps explain what pods are for, and presets are clusters to start from", async () => {
  const { page, faults, close } = await site.page();
  await page.getByRole("button", { name: "1. Without pods" }).click();
  await says(page, /With broker 4 down, out of 20 partitions: \d+ with fewer replicas/);
  await page.getByRole("button", { name: "2. With a canary pod" }).click();
  await says(page, "A bad build on pod canary affects 18 of 20 partitions (90%).");
  await page.getByRole("button", { name: "3. With canary partitions" }).click();
  await says(page, "A bad build on pod canary affects 2 of 20 partitions (10%).");
  for (const [name, words] of [
    ["3 zones of 10 brokers", "affects 6 of 120"],
    ["Stretched over 2 data centres", "affects 6 of 60"],
    ["1 zone for development", "affects 2 of 12"],
    ["KIP-1095's example", "affects 2 of 20"],
  ]) {
    await page.getByRole("combobox", { name: "Preset" }).selectOption(name);
    await says(page, words);
  }
  assert.deepEqual(faults, []);
  await close();
});

test("a share gives the interval, and a canary that tests nothing is said to", async () => {
  const { page, close } = await site.page({ partitions: 60 });
  await page.getByText("Advanced").click();
  await page.getByRole("combobox", { name: "Target exposure" }).selectOption("at most 5% of each topic");
  await says(page, "affects 3 of 60 partitions (5%)");
  await page.getByText("A topic with fewer than 20 partitions has none.").waitFor();
  await page.getByRole("spinbutton", { name: "Partitions" }).fill("19");
  await says(page, "The canary tests nothing: none of 19 partitions has a replica in pod canary.");
  await close();
});

test("steppers step, and an emptied field says so", async () => {
  const { page, faults, close } = await site.page();
  const input = page.getByRole("spinbutton", { name: "Partitions" });
  await input.press("ArrowUp");
  await says(page, "of 21 partitions");
  await input.press("ArrowDown");
  await says(page, "of 20 partitions");
  await input.fill("");
  await says(page, 'Correct the field "Partitions".');
  assert.equal(await input.getAttribute("aria-invalid"), "true");
  await page.locator("podstripe-matrix.old").waitFor();
  assert.ok(await page.getByRole("button", { name: "Copy assignment" }).isDisabled());
  await input.fill("24");
  await says(page, "of 24 partitions");
  assert.equal(await input.getAttribute("aria-invalid"), "false");
  assert.equal(await page.getByRole("alert").count(), 0);
  await page.getByRole("spinbutton", { name: "Replication factor" }).fill("7");
  await page.getByRole("alert").getByText("Too few brokers: only 3").waitFor();
  assert.equal(await page.getByRole("spinbutton", { name: "Replication factor" }).getAttribute("aria-invalid"), "true");
  assert.deepEqual(faults, []);
  await close();
});

test("a table row is edited, added and removed", async () => {
  const { page, close } = await site.page();
  await page.getByText("Edit brokers", { exact: true }).click();
  await page.getByLabel("pod of broker 6").fill("stable");
  await page.getByLabel("pod of broker 6").blur();
  await page.locator(".reason").getByText("and replication factor 3 needs 3").waitFor();
  await page.getByRole("button", { name: "Add a broker" }).click();
  await page.getByLabel("pod of broker 7").fill("canary");
  await page.getByLabel("pod of broker 7").blur();
  await says(page, "affects 2 of 20");
  await page.getByLabel("id of broker 7").fill("70");
  await page.getByLabel("id of broker 7").blur();
  await page.getByRole("button", { name: "broker 70, pod canary" }).waitFor();
  await page.getByLabel("state of broker 70").selectOption("fenced");
  await page.getByRole("button", { name: "broker 70, pod canary, fenced" }).waitFor();
  await page.getByRole("button", { name: "remove broker 6", exact: true }).click();
  await page.getByText("6 brokers, no racks, 2 pods").waitFor();
  await close();
});

test("what is copied is what the command prints for the same seed", async () => {
  const { page, close } = await site.page();
  const command = `place --brokers ${inRepository("examples/data/kip-1095/brokers.json")} --topic orders --partitions 20
    --replication-factor 3 --canary-name canary --canary-interval 10 --seed 42`;
  const copied = async (id) => {
    return pressed(page, page.locator(`copy-button#${id}`));
  };
  assert.equal(await copied("plan"), `${printed(...command.split(/\s+/), "--reassignment-json")}\n`);
  assert.equal(await copied("create"), printed(...command.split(/\s+/), "--replica-assignment"));
  await close();
});

test("without HTTPS it copies too", async () => {
  const { page, close } = await site.page();
  const { clipboard } = await page.evaluateHandle(() => {
    const { clipboard } = navigator;
    Object.defineProperty(navigator, "clipboard", { value: undefined });
    return { clipboard };
  });
  assert.equal(clipboard, undefined);
  await page.locator("copy-button#create").getByRole("button").click();
  await page.locator("copy-button#create", { hasText: "copied" }).waitFor();
  await page.locator("podstripe-matrix canvas").focus();
  await page.keyboard.press("Control+v");
  await page.locator("paste-field b", { hasText: "--replica-assignment" }).waitFor();
  const taken = await page.locator("placement-calculator").evaluate(({ asked }) => asked.cluster.texts[0]);
  assert.match(taken, /^\d:\d:\d(,\d:\d:\d){19}$/);
  await close();
});

test("what cannot be placed is said in podstripe's words, and the last picture stays", async () => {
  const { page, close } = await site.page();
  await page.getByRole("spinbutton", { name: "Replication factor" }).fill("7");
  await page
    .locator(".reason")
    .getByText("replication factor 7 needs 7 for partition 0; lower the factor, or add brokers there")
    .waitFor();
  await page.locator("podstripe-matrix.old").waitFor();
  assert.ok(await page.getByRole("button", { name: "Copy plan" }).isDisabled());
  await page.getByRole("spinbutton", { name: "Replication factor" }).fill("3");
  await says(page, "2 of 20 partitions");
  await page.getByText("Advanced").click();
  await page.getByRole("textbox", { name: "Seed" }).fill("12x");
  await page.getByRole("alert").getByText('Expected a 64-bit integer, got "12x"').waitFor();
  await close();
});

test("odd settings get a sentence each, and the page goes on", async () => {
  for (const [state, words] of [
    [{ partitions: 1.5 }, "Partitions: expected an integer from 1 to 2147483647, got 1.5"],
    [{ partitions: 11_000_000 }, "Partitions: 11000000 new partitions in total, the limit is 10000000"],
    [{ interval: -3 }, "Canary interval: expected an integer from 0 to 2147483647, got -3"],
    [{ topic: "a/b" }, 'the topic name "a/b" contains characters other than'],
    [{ brokers: [{ id: 1 }, { id: 1 }] }, "brokers[1].id: 1 is given twice"],
    [{ brokers: [{ id: "1" }] }, 'brokers[0].id: expected an integer from 0 to 2147483647, got "1"'],
    [{ brokers: [] }, "No broker can take replicas: none is registered"],
    [{ pod: "nope" }, "No broker is in pod nope"],
    [{ broken: [77] }, "77"],
    [{ interval: 0 }, "affects 18 of 20 partitions (90%). 2 are unaffected."],
    [{ ...hundred(1_000_000) }, "affects 100,000 of 1,000,000 partitions (10%)."],
    [{ brokers: Array.from({ length: 2000 }, (_, id) => ({ id, pod: id < 9 ? "canary" : "x" })) }, "affects 2 of 20"],
  ]) {
    const { page, faults, close } = await site.page(state);
    await page.locator(".sentence, .stage > .reason").filter({ hasText: words }).waitFor();
    await page.getByRole("spinbutton", { name: "Partitions" }).fill("7");
    await settled(page);
    assert.deepEqual(faults, []);
    await close();
  }
});

test("long names do not widen the page, and the answer stays in sight", async () => {
  const long = "r".repeat(400);
  const brokers = racked.map((broker) => ({ ...broker, rack: `${long}${broker.rack}` }));
  const clusters = [
    { brokers },
    { mode: "cluster", cluster: { texts: [JSON.stringify(brokers), data("kafka-4.4/describe.txt")] } },
  ];
  for (const width of [320, 390, 1440]) {
    for (const state of clusters) {
      const { page, close } = await site.page(state, { viewport: { width, height: 844 } });
      await details(page);
      await page.locator("podstripe-matrix canvas").waitFor();
      await settled(page);
      for (const words of ["Generate brokers", "Choose the canary pod", "Edit brokers"]) {
        const summary = page.getByText(words, { exact: true });
        if ((await summary.count()) > 0) await summary.click();
      }
      assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= width, `at ${width}`);
      await page.evaluate(() => scrollTo(0, 1500));
      const { y } = await page.locator(".sentence").boundingBox();
      assert.ok(y >= 0 && y < 200, `the sentence is at ${y}`);
      await close();
    }
  }
});

test("the address holds the state", async () => {
  const { page, close } = await site.page({ partitions: 24, interval: 6, seed: "7", broken: [4, 5] });
  await says(page, "With brokers 4, 5 down, out of 24 partitions");
  await page.getByRole("button", { name: "broker 1, pod stable" }).click();
  await says(page, "With brokers 1, 4, 5 down");
  await page.getByRole("button", { name: "Pin to compare" }).click();
  await page.getByRole("button", { name: "broker 1, pod stable" }).click();
  const shown = () => page.locator(".sentence, .pinned, paste-field b, .name").allInnerTexts();
  await settled(page);
  const design = await shown();
  assert.match(design.join(), /With brokers 4, 5 down.*Pinned: With brokers 1, 4, 5 down/s);
  await page.reload();
  await settled(page);
  await page.locator(".pinned", { hasText: /\w/ }).waitFor();
  assert.deepEqual(await shown(), design);
  await paste(page, data("kafka-4.4/describe.txt"));
  await selectOnly(page, 4);
  await says(page, "A bad build on pod canary affects");
  await settled(page);
  const cluster = await shown();
  await page.reload();
  await settled(page);
  await says(page, "A bad build on pod canary affects");
  await page.getByText("on pod canary, with broker 4.").waitFor();
  assert.deepEqual(await shown(), cluster);
  await page.getByRole("button", { name: "Design a cluster" }).click();
  await says(page, "With brokers 4, 5 down, out of 24 partitions");
  await close();
});

test("once it is loaded nothing is asked of anybody", async () => {
  const { page, close } = await site.page();
  await page.waitForLoadState("networkidle");
  const asked = [];
  // The content security policy allows a worker only from its own file, which each new worker loads.
  const isWorker = (address) =>
    address.startsWith(site.address) && /\/assets\/(analyst|placer)-[\w-]+\.js$/.test(address);
  page.on("request", (request) => isWorker(request.url()) || asked.push(request.url()));
  await paste(page, data("kafka-4.4/kcat.txt"));
  await selectOnly(page, 4);
  await step(page, "Review");
  await step(page, "Export");
  await page.getByRole("button", { name: "Design a cluster" }).click();
  await page.getByRole("spinbutton", { name: "Partitions" }).fill("30");
  await share(page);
  await page.getByRole("button", { name: "Copy link" }).click();
  await page.locator("podstripe-matrix canvas").hover();
  await settled(page);
  assert.deepEqual(asked, []);
  await close();
});

test("once it was loaded it works without a network", async () => {
  const { page, close } = await site.page();
  await page.evaluate(() => navigator.serviceWorker.ready);
  await page.context().setOffline(true);
  await page.reload();
  await settled(page);
  await says(page, "2 of 20 partitions");
  await page.getByRole("spinbutton", { name: "Partitions" }).fill("30");
  await says(page, "3 of 30 partitions");
  await page.getByText("Advanced").click();
  await page.locator("placement-charts svg").first().waitFor();
  await paste(page, data("kafka-4.4/describe.txt"));
  await says(page, "6 brokers, with 10 partitions");
  await close();
});

test("it works under any path", async () => {
  const elsewhere = await Site.open("/tools/placement/");
  try {
    const { page, faults } = await elsewhere.page();
    await says(page, "2 of 20 partitions");
    await page.getByText("Advanced").click();
    await page.locator("placement-charts svg").first().waitFor();
    assert.deepEqual(faults, []);
  } finally {
    await elsewhere.close();
  }
});

test("keys walk over the replicas, and each says why it is there", async () => {
  const { page, close } = await site.page({ brokers: racked });
  await page.locator("podstripe-matrix canvas").focus();
  const said = page.locator("podstripe-matrix output");
  for (const key of ["ArrowRight", ...Array(9).fill("ArrowRight")]) await page.keyboard.press(key);
  await said.filter({ hasText: "Partition 9 is a canary, confined to pod canary, and assigned to 6, 4, 5." }).waitFor();
  await said.filter({ hasText: "Broker 4 follows: rack a is next in turn; its only unfenced broker." }).waitFor();
  for (const key of ["ArrowDown", "ArrowDown"]) await page.keyboard.press(key);
  await said.filter({ hasText: "Broker 6 leads: rack c is next in turn" }).waitFor();
  await close();
});

test("a row's name is reached with keys", async () => {
  const { page, close } = await site.page({ brokers: racked });
  await page.getByRole("button", { name: "broker 4, pod canary, rack a" }).focus();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await says(page, "With broker 5 down");
  await close();
});

test("zoom by keys, wheel, fingers and the strip", async () => {
  const { page, close } = await site.page(hundred(10_000));
  const strip = page.locator("podstripe-map p");
  const shown = async () => (await strip.innerText()).match(/[\d,]+/g).map((text) => Number(text.replaceAll(",", "")));
  assert.deepEqual(await shown(), [0, 9999, 10_000]);
  const canvas = page.locator("podstripe-matrix canvas");
  await canvas.focus();
  await page.keyboard.press("+");
  await strip.filter({ hasText: "0 to 4,999" }).waitFor();
  await page.keyboard.press("0");
  await strip.filter({ hasText: "0 to 9,999" }).waitFor();
  await canvas.hover({ position: { x: 300, y: 100 } });
  const scrolled = await page.evaluate(() => scrollY);
  await page.mouse.wheel(0, 100);
  await page.waitForFunction((before) => scrollY > before, scrolled);
  // The wheel zooms only once the page has stopped scrolling, so move the last scroll into the past.
  await settled(page);
  await page.locator("podstripe-matrix").evaluate((matrix) => (matrix.scrolled = -Infinity));
  for (let turn = 0; turn < 10; turn += 1) await page.mouse.wheel(0, -100);
  const [from, to] = await shown();
  assert.ok(from > 0 && to < 9999 && to - from < 1500, `${from} to ${to}`);
  const map = page.locator("podstripe-map div");
  await map.click({ position: { x: (await map.boundingBox()).width - 3, y: 5 } });
  await strip.filter({ hasText: "to 9,999" }).waitFor();
  await canvas.evaluate((canvas) => {
    const finger = (type, pointerId, x) => {
      const { left, top } = canvas.getBoundingClientRect();
      const init = { pointerId, pointerType: "touch", clientX: left + x, clientY: top + 50, bubbles: true };
      canvas.dispatchEvent(new PointerEvent(type, init));
    };
    finger("pointerdown", 1, 100);
    finger("pointerdown", 2, 200);
    finger("pointermove", 2, 300);
    finger("pointerup", 1, 100);
    finger("pointerup", 2, 300);
  });
  const [first, last] = await shown();
  assert.ok(
    Math.abs((last - first + 1) / ((to - from + 1) / 2) - 1) < 0.05,
    `${first} to ${last} after ${from} to ${to}`,
  );
  await close();
});

test("what takes long is told, and can be ended", async () => {
  const { page, close } = await site.page();
  const rows = Array.from(
    { length: 400_000 },
    (_, partition) => `\tTopic: big\tPartition: ${partition}\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3`,
  );
  const text = `Topic: big\tPartitionCount: 400000\tReplicationFactor: 3\tConfigs: \n${rows.join("\n")}`;
  await drop(page, { "describe.txt": text });
  await page.getByRole("progressbar", { name: "Parsing the input" }).waitFor();
  await page.getByRole("button", { name: "Cancel" }).first().click();
  await says(page, "Parsing the input was cancelled.");
  await page.getByText(/^describe.txt \([\d,]+ bytes\) was not parsed/).waitFor();
  await page.getByRole("button", { name: "Design a cluster" }).click();
  await page.getByRole("spinbutton", { name: "Partitions" }).fill("30");
  await says(page, "3 of 30 partitions");
  await close();
});

test("a file that is too large is not read", async () => {
  const { page, close } = await site.page();
  const handle = await page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(Array(257).fill(new Uint8Array(1 << 20)), "large.txt"));
    return transfer;
  });
  await page.dispatchEvent("placement-calculator", "drop", { dataTransfer: handle });
  await page.getByText("large.txt is 269,484,032 bytes; the limit is 268,435,456").waitFor();
  await close();
});
