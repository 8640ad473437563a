// Selecting the canary brokers by hand.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Site, button, stock } from "./page.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const texts = [stock({ brokers: 18, topics: 2 }, 17)];
const opened = () => site.page({ mode: "cluster", cluster: { texts, canary: [1], step: "pod" } });

test("V1: the picker has a button for each broker, and none for a rack", async () => {
  const { page, close } = await opened();
  const buttons = page.getByRole("group", { name: "Rack zone-a" }).getByRole("button");
  assert.deepEqual(await buttons.locator(".id").allInnerTexts(), ["1", "4", "7", "10", "13", "16"]);
  assert.equal(await page.getByRole("button", { name: /rack .* in the canary pod/ }).count(), 0);
  await close();
});

test("V1: a broker that is down is marked, and selecting it is reported", async () => {
  const { page, close } = await opened();
  assert.deepEqual(await page.locator("podstripe-plan .down .id").allInnerTexts(), ["17"]);
  await button(page, "broker 17 down in the canary pod").click();
  await page.getByRole("alert").getByText("Selected, but down: broker 17.").waitFor();
  await close();
});

test("V1: typed ids apply without Enter, and the text stays as typed", async () => {
  const { page, close } = await opened();
  const ids = page.getByLabel("Or enter broker ids");
  await ids.fill("6,2-3,1");
  await page.getByText("on pod canary, with brokers 1, 2, 3, 6.").waitFor();
  await page.keyboard.type("2");
  await page.getByText("on pod canary, with brokers 2, 3, 6, 12.").waitFor();
  assert.equal(await ids.inputValue(), "6,2-3,12");
  await button(page, "broker 4 in the canary pod").click();
  await page.getByText("on pod canary, with brokers 2, 3, 4, 6, 12.").waitFor();
  assert.equal(await ids.inputValue(), "2, 3, 4, 6, 12");
  await close();
});
