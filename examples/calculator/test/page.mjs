// The built page in a real Chromium, served on this machine alone.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { preview, runnerImport } from "vite";
import { alias } from "../vite.config.mjs";
import { settled, trackTimers } from "./settled.mjs";

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const { chromium } = createRequire(here("../../../tools/npm/package.json"))("playwright-core");

/** Where something of the repository is. */
export const inRepository = (path) => here(`../../../${path}`);

/** What the command prints. */
export const printed = (...options) =>
  execFileSync(inRepository(".venv/bin/podstripe"), options, { encoding: "utf8" }).trim();

/** The text of a file of `examples/data`. */
export const data = (name) => readFileSync(here(`../../data/${name}`), "utf8");

export const fragmentOf = (state) => `#${encodeURIComponent(JSON.stringify(state))}`;

/** Imports a module of the page, such as "sharing/link". */
export const source = async (name) => (await runnerImport(here(`../src/${name}.ts`), { resolve: { alias } })).module;

const { fieldsOf } = await source("sharing/link");

const { TASK } = await source("state");

const { sample } = await source("my-cluster/sample");

/** Returns the page's sample, a snapshot without pods. `down` is the id of a fenced broker. */
export function stock(size, down) {
  const snapshot = JSON.parse(sample(size));
  snapshot.brokers = snapshot.brokers.map(({ id, rack }) => ({ id, rack, fenced: id === down }));
  for (const partition of snapshot.topics.flatMap(({ partitions }) => partitions)) {
    partition.isr = partition.isr.filter((id) => id !== down);
    partition.leader = partition.isr[0];
  }
  snapshot.logDirs.brokers = snapshot.logDirs.brokers.filter(({ broker }) => broker !== down);
  snapshot.disks = snapshot.disks.filter(({ broker }) => broker !== down);
  return JSON.stringify(snapshot);
}

/** Waits until the address holds such a state. */
export async function linked(page, isSuch) {
  await page.waitForURL(({ hash }) => Boolean(isSuch(hash ? fieldsOf(hash) : {})));
}

/** Brokers in five racks, a tenth of them in the canary pod. */
export const hundred = (partitions, brokers = 100) => ({
  brokers: Array.from({ length: brokers }, (_, id) => ({
    id,
    rack: `r${id % 5}`,
    pod: Math.floor(id / 5) % 10 === 0 ? "canary" : "stable",
  })),
  partitions,
});

/** KIP-1095's brokers, in three racks. */
export const racked = [1, 2, 3, 4, 5, 6].map((id) => ({
  id,
  rack: "abc"[(id - 1) % 3],
  pod: id <= 3 ? "stable" : "canary",
}));

export class Site {
  /** `base` is the path that it is served under. */
  static async open(base = "/") {
    const site = new Site();
    const options = { root: here(".."), base, logLevel: "error", preview: { host: "127.0.0.1", port: 0 } };
    site.server = await preview(options);
    site.address = `http://127.0.0.1:${site.server.httpServer.address().port}${base}`;
    site.browser = await chromium.launch({
      executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
      args: ["--no-sandbox"],
    });
    return site;
  }

  async close() {
    await this.browser.close();
    await new Promise((closed) => this.server.httpServer.close(closed));
  }

  /** A page, and everything that went wrong on it. */
  async page(state, options = {}) {
    const context = await this.browser.newContext({ viewport: { width: 1400, height: 900 }, ...options });
    await context.grantPermissions(["clipboard-read", "clipboard-write"]);
    await context.addInitScript(trackTimers);
    const page = await context.newPage();
    const faults = [];
    page.on("pageerror", (error) => faults.push(error.message));
    page.on("console", (message) => message.type() === "error" && faults.push(message.text()));
    const fragment = typeof state === "string" ? state : state ? fragmentOf(state) : "";
    await page.goto(this.address + fragment);
    await page.locator(".sentence", { hasText: /\w/ }).waitFor();
    await settled(page);
    return { page, faults, close: () => context.close() };
  }
}

/** Waits until the page's sentence has these words. */
export const says = (page, words) => page.locator(".sentence", { hasText: words }).waitFor();

/** Opens the Share menu if it holds this control, and otherwise closes it. */
async function reach(page, control) {
  await control.waitFor({ state: "attached" });
  const menu = page.locator("share-panel [popover]");
  const isInside = (await menu.locator("*").and(control).count()) > 0;
  if (isInside !== (await menu.isVisible())) await button(page, "Share").click();
}

/** Opens the Share menu. */
export const share = (page) => reach(page, page.locator('copy-button[words="Copy link"]'));

/** Unfolds the loader. */
export async function unfold(page) {
  await settled(page);
  if (await page.locator("paste-field").isHidden()) await page.locator(".loader > summary").click();
}

/** Presses a button that copies, and gives what is copied. */
export async function pressed(page, copy) {
  await reach(page, copy);
  await copy.getByRole("button").click();
  await copy
    .getByRole("status")
    .filter({ hasText: /^copied/ })
    .waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Pastes a text outside any field. */
export const paste = (page, text) =>
  page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);

export const button = (page, name) => page.getByRole("button", { name, exact: true });

/** Opens a step of My cluster mode, and waits for its results. If no task is chosen yet, it chooses Isolate. */
export async function step(page, name) {
  const steps = page.getByRole("list", { name: "Steps" });
  await steps.or(page.locator(".tasks.asking")).waitFor();
  if ((await steps.count()) === 0) {
    await page.locator("podstripe-plan").waitFor();
    // The button would also open step 2, which selects the recommendation.
    await page.locator("placement-calculator").evaluate((own, task) => own.change({ task }), TASK);
  }
  await steps.getByRole("button", { name }).click();
  await settled(page);
}

/** Unfolds the details of Review. */
export async function details(page) {
  await settled(page);
  const folded = page.locator(".folded:not([open]) > summary");
  while ((await folded.count()) > 0) await folded.first().click();
  await settled(page);
}

/** Chooses what to do with the loaded cluster. */
export async function task(page, name) {
  await page.locator("podstripe-plan").waitFor();
  await page.getByRole("region", { name: "Tasks" }).getByRole("button", { name }).click();
  await settled(page);
}

/** Opens the Canary pod step, and replaces the recommendation with one broker at the default interval. */
export async function selectOnly(page, id) {
  await step(page, "Canary pod");
  await page.getByRole("spinbutton", { name: "Canary interval" }).fill("10");
  await page.getByLabel("Or enter broker ids").fill(String(id));
  await settled(page);
}

/** Presses a button, and returns the bytes of the file that it saves. */
export async function saved(page, name) {
  await reach(page, page.getByRole("button", { name, exact: true, includeHidden: true }));
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  return readFileSync(await download.path());
}

export const copied = (page, words) => pressed(page, page.locator(`copy-button[words="${words}"]`));

/** Drops files anywhere on the page. */
export async function drop(page, files) {
  const dataTransfer = await page.evaluateHandle((files) => {
    const transfer = new DataTransfer();
    for (const [name, text] of Object.entries(files)) transfer.items.add(new File([text], name));
    return transfer;
  }, files);
  await page.dispatchEvent("placement-calculator", "drop", { dataTransfer });
}

/** Returns the rule on screen as options of `load`, for a cluster with the brokers 1 to `size`. */
export async function ruleOn(page, size) {
  const words = await page.getByRole("region", { name: "Canary rule" }).locator("p").last().innerText();
  if (words.includes("rule: none")) return {};
  const [, interval, ids = ""] = /interval (\d+) on pod canary, (?:with brokers? ([\d, ]+))?/.exec(words);
  const names = /Exempt: (.*?)\.(?: |$)/.exec(words)?.[1].split(", ") ?? [];
  const topics = names.filter((name) => name !== "Kafka's internal topics");
  const podOf = (id) => (ids.split(", ").includes(String(id)) ? "canary" : "stable");
  return {
    pods: new Map(Array.from({ length: size }, (_, at) => [at + 1, podOf(at + 1)])),
    canary: { pod: "canary", interval: Number(interval), exempt: { topics, internal: topics.length < names.length } },
  };
}
