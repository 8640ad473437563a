// Pages with `<podstripe-placement>`, built by Vite and opened in Chromium.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after } from "node:test";

import { build, preview } from "vite";

const { chromium } = createRequire(new URL("../../../tools/npm/", import.meta.url))("playwright-core");

const EMPTY = `<podstripe-placement></podstripe-placement><script type="module">import "podstripe-elements";</script>`;

/** Builds these files and `empty.html` in `root`, and serves them until the tests of the calling file have run. */
export async function site(root, files, plugins = []) {
  const pages = [];
  for (const [name, text] of Object.entries({ "empty.html": EMPTY, ...files })) {
    const isPage = name.endsWith(".html");
    const head = `<!doctype html><title>${name}</title><link rel="icon" href="data:," />`;
    await writeFile(join(root, name), isPage ? head + text : text);
    if (isPage) pages.push(join(root, name));
  }
  const shared = { root, configFile: false, logLevel: "error", appType: "mpa" };
  await build({ ...shared, plugins, build: { rollupOptions: { input: pages } } });
  const server = await preview({ ...shared, preview: { host: "127.0.0.1", port: 0 } });
  const address = `http://127.0.0.1:${server.httpServer.address().port}/`;
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
    args: ["--no-sandbox"],
  });
  after(async () => {
    await browser.close();
    await server.close();
  });

  /** Opens a page, by default one with an empty element. `prepare` runs before the page loads. */
  async function open(context, prepare = () => {}, name = "empty.html") {
    const page = await browser.newPage();
    page.setDefaultTimeout(20_000);
    const [paths, errors] = [[], []];
    page.on("request", (request) => paths.push(new URL(request.url()).pathname));
    page.on("pageerror", (error) => errors.push(error.message));
    context.after(async () => {
      await page.close();
      assert.deepEqual(errors, []);
    });
    await prepare(page);
    await page.goto(address + name);
    const element = page.locator("podstripe-placement");
    const diagram = page.locator("podstripe-matrix");
    return {
      page,
      element,
      diagram,
      paths,
      modules: () => paths.flatMap((path) => /(\w+)_bg-.*\.wasm$/.exec(path)?.[1] ?? []),
      set: (properties) => element.evaluate((own, given) => void Object.assign(own, given), properties),
      async shows(summary) {
        await element.getByText(summary, { exact: true }).waitFor();
        await diagram.waitFor();
      },
      async fails(message) {
        await page.getByRole("alert").getByText(message).waitFor();
        assert.equal(await diagram.count(), 0);
      },
    };
  }

  return { browser, address, open };
}

/** Serves `empty.html` with the README's content security policy, and adds the console's errors to `violations`. */
export async function underStrictPolicy(page, violations) {
  page.on("console", (message) => message.type() === "error" && violations.push(message.text()));
  await page.route("**/empty.html", async (route) => {
    const response = await route.fetch();
    const headers = {
      "content-type": "text/html",
      "content-security-policy": "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'",
    };
    await route.fulfill({ headers, body: (await response.text()).replace("data:,", "/empty.html") });
  });
}
