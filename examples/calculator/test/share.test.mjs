// What is passed on and taken back: links, files, the card, paper; and undo.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import {
  Site,
  data,
  details,
  fragmentOf,
  hundred,
  inRepository,
  linked,
  pressed,
  racked,
  says,
  share,
} from "./page.mjs";
import { settled } from "./settled.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const partitions = (page) => page.getByRole("spinbutton", { name: "Partitions" });
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** The file that a button saves. */
async function saved(page, name) {
  await share(page);
  const download = page.waitForEvent("download");
  await button(page, name).click();
  return (await download).path();
}

const file = (name, text) => ({ name, mimeType: "application/json", buffer: Buffer.from(text) });

/** Lets go of a file over the page. */
async function drop(page, name, text) {
  const dataTransfer = await page.evaluateHandle(
    ([name, text]) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([text], name));
      return transfer;
    },
    [name, text],
  );
  await page.dispatchEvent("placement-calculator", "drop", { dataTransfer });
}

test("a link that is damaged is said to be one, and the example is shown", async () => {
  for (const [fragment, words] of [
    ["#{", "Cannot read this link"],
    ["#[]", "it contains no calculator state"],
    ["#{}", "it has none of the calculator's fields"],
    ["#2.AAAABBBBCCCC", "it is truncated or corrupt"],
    [fragmentOf({ brokers: [null] }), "a broker is null, not an object"],
    [fragmentOf({ partitions: "many" }), 'invalid value for partitions: "many"'],
  ]) {
    const { page, faults, close } = await site.page(fragment);
    await page.getByRole("alert").getByText(words).waitFor();
    await says(page, "2 of 20 partitions");
    assert.deepEqual(faults, []);
    await close();
  }
});

test("a link that is copied opens with all that was seen", async () => {
  const { page, close } = await site.page({ brokers: racked, partitions: 24, interval: 6, broken: [1] });
  await says(page, "With broker 1 down, out of 24 partitions");
  const link = await pressed(page, page.locator("copy-button[words='Copy link']"));
  assert.ok(link.length < 200, link);
  const sentence = await page.locator(".sentence").innerText();
  const other = await site.page(new URL(link).hash);
  await says(other.page, sentence);
  await Promise.all([close(), other.close()]);
});

test("undo and redo: buttons, keys, and the browser's Back and Forward", async () => {
  const { page, faults, close } = await site.page();
  const linkedTo = (count) => linked(page, ({ design }) => design?.partitions === count);
  assert.ok(await button(page, "Undo").isDisabled());
  await partitions(page).fill("30");
  await linkedTo(30);
  await button(page, "broker 1, pod stable").click();
  await says(page, "With broker 1 down, out of 30 partitions");
  await linked(page, ({ design }) => design?.broken.length === 1);
  await page.goBack();
  await says(page, "3 of 30 partitions");
  await page.goBack();
  await says(page, "2 of 20 partitions");
  assert.ok(await button(page, "Undo").isDisabled());
  await page.goForward();
  await says(page, "3 of 30 partitions");
  await button(page, "Redo").click();
  await says(page, "With broker 1 down, out of 30 partitions");
  assert.ok(await button(page, "Redo").isDisabled());
  await page.locator("podstripe-matrix canvas").focus();
  await page.keyboard.press("Control+z");
  await says(page, "3 of 30 partitions");
  await page.keyboard.press("Control+Shift+Z");
  await says(page, "With broker 1 down");
  // What has not settled is undone too.
  await button(page, "broker 2, pod stable").click();
  await button(page, "Undo").click();
  await says(page, "With broker 1 down");
  await page.reload();
  await settled(page);
  await says(page, "With broker 1 down");
  await button(page, "Undo").click();
  await says(page, "3 of 30 partitions");
  assert.deepEqual(faults, []);
  await close();
});

test("what is dragged or typed is one step", async () => {
  const { page, close } = await site.page();
  const before = await page.evaluate(() => history.length);
  const slider = page.getByRole("slider", { name: "Partitions, slider" });
  await slider.focus();
  // Edits merge only if they are close in time. A stopped clock keeps that true on a slow machine.
  await page.evaluate(() => void (performance.now = () => 0));
  for (let step = 0; step < 8; step += 1) {
    await page.keyboard.press("ArrowRight");
    if (step % 2 === 0) await settled(page);
  }
  await settled(page);
  assert.equal(await page.evaluate(() => history.length), before + 1);
  await button(page, "Undo").click();
  await says(page, "2 of 20 partitions");
  await close();
});

test("an export is taken where it is imported, dropped or pasted", async () => {
  const { page, close } = await site.page({ partitions: 24, interval: 6, broken: [1] });
  const sentence = await page.locator(".sentence").innerText();
  const text = readFileSync(await saved(page, "Save to file"), "utf8");
  await close();
  const { design, pinned } = JSON.parse(text);
  const older = JSON.stringify(
    { brokers: design.brokers, ...design, pinned, text: "", current: "", sizes: "" },
    null,
    2,
  );
  for (const arrive of [
    (other) => other.locator("share-panel input[type=file]").setInputFiles(file("podstripe.json", text)),
    (other) => drop(other, "podstripe.json", text),
    (other) => drop(other, "podstripe.json", older),
    async (other) => {
      await other.evaluate((copied) => navigator.clipboard.writeText(copied), text);
      await other.locator("podstripe-matrix canvas").focus();
      await other.keyboard.press("Control+v");
    },
  ]) {
    const other = await site.page();
    await arrive(other.page);
    await says(other.page, sentence);
    await button(other.page, "Undo").click();
    await says(other.page, "2 of 20 partitions");
    await other.close();
  }
});

test("another file is not imported, and said to be another one", async () => {
  const { page, faults, close } = await site.page({ partitions: 24, interval: 6 });
  const sentence = await page.locator(".sentence").innerText();
  for (const [given, words] of [
    [file("list.json", "[1,2]"), "list.json is a JSON array of length 2; expected a calculator export"],
    [
      inRepository("examples/calculator/package.json"),
      "a JSON object with the keys name, private, description, license and",
    ],
    [file("empty.json", ""), "empty.json is empty"],
    [file("topics.json", "Topic: orders"), "topics.json is not valid JSON"],
    [file("cut.json", '{"madeBy": "podstripe calculator", "brokers": ['), "Cannot read this calculator export"],
    [file("new.json", '{"madeBy": "podstripe calculator", "version": 7, "mode": "design"}'), "a newer version"],
  ]) {
    await share(page);
    await page.locator("share-panel input[type=file]").setInputFiles(given);
    await page.locator("share-panel").getByRole("status").getByText(words).waitFor();
    await settled(page);
    assert.equal(await page.locator(".sentence").innerText(), sentence);
    assert.ok(await button(page, "Undo").isDisabled());
  }
  assert.deepEqual(faults, []);
  await close();
});

test("JSON of no use that is dropped changes nothing, and is said to be of none", async () => {
  for (const state of [
    { partitions: 24, interval: 6 },
    { interval: 3, text: data("kafka-4.4/describe.txt") },
  ]) {
    const { page, faults, close } = await site.page(state);
    await settled(page);
    const shown = () => page.locator(".sentence, paste-field li").allInnerTexts();
    const before = await shown();
    for (const [name, text, words] of [
      ["list.json", "[true,false]", "The input is a JSON array of length 2; expected the output of Kafka's tools"],
      ["package.json", '{"name":"x","version":"1.0.0"}', "The input is a JSON object with the keys name, version;"],
    ]) {
      await drop(page, name, text);
      await page.getByRole("alert").getByText(words).waitFor();
      await settled(page);
      assert.deepEqual(await shown(), before);
      assert.ok(await button(page, "Undo").isDisabled());
    }
    assert.deepEqual(faults, []);
    await close();
  }
});

test("the card as SVG, PNG and Markdown", async () => {
  for (const [state, drawn] of [
    [{ brokers: racked, topic: "a_b", broken: [4, 5, 6] }, /<path/],
    [hundred(10_000), /<image/],
  ]) {
    const { page, faults, close } = await site.page(state);
    await says(page, state.broken ? "With brokers 4, 5, 6 down" : "A bad build on pod canary affects");
    await settled(page);
    const sentence = (await page.locator(".sentence").innerText()).trim();
    const svg = readFileSync(await saved(page, "Save card as SVG"), "utf8");
    assert.match(svg, /^<svg/);
    assert.match(svg, drawn);
    const written = await page.evaluate((text) => {
      const { documentElement } = new DOMParser().parseFromString(text, "image/svg+xml");
      return [...documentElement.querySelectorAll("text")].map(({ textContent }) => textContent).join(" ");
    }, svg);
    for (const words of [
      sentence,
      "pod canary, rack ",
      "1 in 10 partitions must be confined",
      "canary partition",
      "#6.",
    ]) {
      assert.ok(written.includes(words), `${words}: ${written}`);
    }
    const png = readFileSync(await saved(page, "Save card as PNG"));
    assert.equal(png.subarray(1, 4).toString(), "PNG");
    assert.equal(png.readUInt32BE(16), 1920);
    const markdown = await pressed(page, page.locator("copy-button[words='Copy card as Markdown']"));
    assert.ok(markdown.includes(`**${sentence}**`), markdown);
    assert.match(markdown, /\n\[Open in the calculator\]\(http:[^)\s]+#6\.[\w-]+\)\n$/);
    // Few partitions are drawn in characters: a row for each broker, and what the signs mean.
    assert.equal(/\npod canary, rack a, 4  ━+[●○]/.test(markdown), state.broken !== undefined, markdown);
    assert.equal(markdown.includes("✕ goes offline"), state.broken !== undefined);
    if (state.topic) assert.ok(markdown.includes("a\\_b"), markdown);
    assert.deepEqual(faults, []);
    await close();
  }
});

test("on paper there are the answer, the tables and the link, and no control", async () => {
  const { page, close } = await site.page({ broken: [4] }, { colorScheme: "dark" });
  await says(page, "With broker 4 down");
  await settled(page);
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  const card = page.locator("share-panel .paper");
  assert.match(await card.getAttribute("href"), /#6\./);
  const corner = await card
    .locator("canvas")
    .evaluate((canvas) => [...canvas.getContext("2d").getImageData(1, 1, 1, 1).data]);
  assert.ok(corner[0] > 240, `paper is light: ${corner}`);
  await page.getByRole("table").first().waitFor();
  for (const control of await page.locator(".button, input, textarea, summary").all()) {
    assert.ok(!(await control.isVisible()), await control.innerText());
  }
  await close();
});

test("no two buttons have the same name", async () => {
  for (const state of [
    {},
    { mode: "cluster", cluster: { texts: [data("kafka-4.4/describe.txt")], canary: [3, 4, 5] } },
  ]) {
    const { page, close } = await site.page(state);
    await details(page);
    await share(page);
    await button(page, "Save card as PNG").and(page.locator(":enabled")).waitFor();
    await settled(page);
    const names = await page
      .locator("button")
      .evaluateAll((all) => all.map((own) => own.getAttribute("aria-label") ?? own.innerText.trim()));
    assert.ok(names.length > 8, names.join());
    assert.deepEqual([...new Set(names)], names);
    await close();
  }
});
