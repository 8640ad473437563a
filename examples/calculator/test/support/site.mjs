// The built page in Chromium, served on loopback.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { after, before } from "node:test";
import { preview } from "vite";
import { inRepository } from "./repository.mjs";

const { chromium } = createRequire(inRepository("tools/npm/package.json"))("playwright-core");

export const PHONE = { viewport: { width: 390, height: 800 } };

/** Runs in the page before its scripts, and tracks the timers that have yet to fire. */
function trackTimers() {
  const { setTimeout, clearTimeout } = globalThis;
  const timers = new Set();
  globalThis.pendingTimers = timers;
  globalThis.setTimeout = (run, delay) => {
    const id = setTimeout(() => {
      timers.delete(id);
      run();
    }, delay);
    timers.add(id);
    return id;
  };
  globalThis.clearTimeout = (id) => {
    timers.delete(id);
    clearTimeout(id);
  };
}

/** Waits until no worker or timer has been pending for three frames, so that tests need no fixed delays. */
export const settled = (page) =>
  page.waitForFunction(
    (idle) => {
      const answers = document.querySelector("placement-calculator")?.answers;
      idle.frames = !answers || answers.isBusy || globalThis.pendingTimers.size > 0 ? 0 : idle.frames + 1;
      return idle.frames >= 3;
    },
    { frames: 0 },
    { timeout: 180_000 },
  );

export class Site {
  /** `base` is the path that it is served under. */
  async start(base = "/") {
    const root = inRepository("examples/calculator");
    this.server = await preview({ root, base, logLevel: "error", preview: { host: "127.0.0.1", port: 0 } });
    this.address = `http://127.0.0.1:${this.server.httpServer.address().port}${base}`;
    const executablePath = process.env.CHROMIUM ?? "/usr/bin/chromium";
    this.browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });
    return this;
  }

  async stop() {
    await this.browser?.close();
    await this.server?.close();
  }

  /** Returns a page that has not been loaded. Its errors, including those of the security policy, go to `faults`. */
  async blank(options = {}) {
    const context = await this.browser.newContext({
      viewport: { width: 1400, height: 900 },
      serviceWorkers: "block",
      permissions: ["clipboard-read", "clipboard-write"],
      ...options,
    });
    await context.addInitScript(trackTimers);
    const page = await context.newPage();
    page.faults = [];
    page.on("pageerror", (error) => page.faults.push(error.message));
    page.on("console", (message) => message.type() === "error" && page.faults.push(message.text()));
    return page;
  }

  /** `state` is a fragment, or the fields of any version. */
  async open(state = "", options) {
    const page = await this.blank(options);
    await page.goto(
      this.address + (typeof state === "string" ? state : `#${encodeURIComponent(JSON.stringify(state))}`),
    );
    await settled(page);
    return page;
  }
}

/** Returns a function that opens a page for one test. The test fails if the page reports an error. */
export function siteForTests(base) {
  const site = new Site();
  before(() => site.start(base));
  after(() => site.stop());
  const open = async (context, state, options) => {
    const page = await site.open(state, options);
    context.after(async () => {
      await page.context().close();
      if (page.faults.length > 0) throw new Error(page.faults.join("\n"));
    });
    return page;
  };
  return { site, open };
}

export const button = (page, name) => page.getByRole("button", { name, exact: true });

export async function press(page, name) {
  await button(page, name).click();
  await settled(page);
}

export async function fill(page, label, text) {
  await page.getByLabel(label, { exact: true }).last().fill(text);
  await page.keyboard.press("Enter");
  await settled(page);
}

/** Returns the visible text of the elements, on one line. */
export const textOf = async (page, selector) =>
  (await page.locator(selector).allInnerTexts()).join(" ").replaceAll(/\s+/g, " ").trim();

export const stateOn = (page) => page.locator("placement-calculator").evaluate(({ state }) => state);

/** Drops files anywhere on the page. */
export async function drop(page, files) {
  const dataTransfer = await page.evaluateHandle((given) => {
    const transfer = new DataTransfer();
    for (const [name, text] of Object.entries(given)) transfer.items.add(new File([text], name));
    return transfer;
  }, files);
  await page.dispatchEvent("placement-calculator", "drop", { dataTransfer });
  await settled(page);
}

/** Returns the bytes of the file that an action saves. */
export async function downloaded(page, act) {
  const [download] = await Promise.all([page.waitForEvent("download", { timeout: 180_000 }), act()]);
  return readFileSync(await download.path());
}
