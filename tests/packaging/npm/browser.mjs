// Pages in Chromium.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { after } from "node:test";

const { chromium } = createRequire(new URL("../../../tools/npm/", import.meta.url))("playwright-core");
const FLAGS = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking"];

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args: FLAGS });
after(() => browser.close());

/** Returns the result of `use` on a directly loaded page, if nothing complains there. */
export async function visit(address, use, options) {
  const page = await browser.newPage(options);
  const complaints = [];
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("console", (message) => ["error", "warning"].includes(message.type()) && complaints.push(message.text()));
  await page.goto(address);
  const value = await use(page).finally(() => assert.deepEqual(complaints, []));
  await page.close();
  return value;
}

/** What a page leaves in `window.outcome`. */
export const outcomeOf = (address) =>
  visit(address, (page) =>
    page
      .waitForFunction("window.outcome", undefined, { timeout: 30_000 })
      .then((outcome) => outcome.jsonValue(), String),
  );
