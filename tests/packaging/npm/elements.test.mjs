// The examples of podstripe-elements' README, in plain HTML, React and Vue: built by Vite, looked at and pressed in Chromium.
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { mkdir, mkdtemp, readFile, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";

import vue from "@vitejs/plugin-vue";
import { build, preview } from "vite";

import { run, tarball, tool } from "./setup.mjs";

const { chromium } = createRequire(new URL("../../../tools/npm/", import.meta.url))("playwright-core");

// Here, so that Lit, React and Vue are found in this folder's node_modules: there is nothing to fetch.
const root = await mkdtemp(fileURLToPath(new URL("elements-", import.meta.url)));
process.on("exit", () => rmSync(root, { recursive: true, force: true }));
for (const name of ["podstripe", "podstripe-elements"]) {
  const folder = join(root, "node_modules", name);
  await mkdir(folder, { recursive: true });
  await run("tar", ["-xzf", tarball(name), "-C", folder, "--strip-components=1"]);
}

const readme = await readFile(join(root, "node_modules/podstripe-elements/README.md"), "utf8");
const example = (language) => readme.match(new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, "s"))[1];
const state = `
const brokers = [1, 2, 3, 4, 5, 6].map((id) => ({ id, pod: id <= 3 ? "stable" : "canary" }));
const topics = [{ name: "orders", partitions: [
  { partition: 0, replicas: [1, 2, 3], leader: 1, isr: [1, 2, 3] },
  { partition: 1, replicas: [4, 5, 6], leader: 5, isr: [5, 6] },
] }];
`;
const mounted = (code) => `<div id="app"></div><script type="module">${code}</script>`;
const files = {
  "plain.html": example("html"),
  "Placement.jsx": example("jsx"),
  "react.html": mounted(`
    import { createElement } from "react";
    import { createRoot } from "react-dom/client";
    import { Placement } from "./Placement.jsx";
    ${state}
    createRoot(document.getElementById("app")).render(createElement(Placement, { brokers, topics }));`),
  "Placement.vue": example("vue"),
  "vue.html": mounted(`
    import { createApp } from "vue";
    import Placement from "./Placement.vue";
    ${state}
    createApp(Placement, { brokers, topics }).mount("#app");`),
};
for (const [name, text] of Object.entries(files)) {
  await writeFile(
    join(root, name),
    name.endsWith(".html") ? `<!doctype html><title>${name}</title><link rel="icon" href="data:," />${text}` : text,
  );
}
const pages = Object.keys(files).filter((name) => name.endsWith(".html"));
const isCustomElement = (tag) => tag.startsWith("podstripe-");
const shared = { root, configFile: false, logLevel: "error", appType: "mpa" };
await build({
  ...shared,
  plugins: [vue({ template: { compilerOptions: { isCustomElement } } })],
  build: { rollupOptions: { input: pages.map((name) => join(root, name)) } },
});
const server = await preview({ ...shared, preview: { host: "127.0.0.1", port: 0 } });
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox"],
});
after(async () => {
  await browser.close();
  await server.close();
});

test("publint and attw", async () => {
  const archive = tarball("podstripe-elements");
  await run(process.execPath, [tool("publint/src/cli.js"), archive, "--strict"]);
  const attw = tool("@arethetypeswrong/cli/dist/index.js");
  await run(process.execPath, [attw, archive, "--profile", "node16", "--ignore-rules", "cjs-resolves-to-esm"]);
});

for (const name of pages) {
  test(name, async () => {
    const page = await browser.newPage();
    const complaints = [];
    page.on("pageerror", (error) => complaints.push(error.message));
    page.on("console", (message) => ["error", "warning"].includes(message.type()) && complaints.push(message.text()));
    await page.goto(`http://127.0.0.1:${server.httpServer.address().port}/${name}`);
    const says = (words) =>
      page.locator("podstripe-placement").getByText(words, { exact: true }).waitFor({ timeout: 20_000 });
    await says("A bad build on pod canary affects 1 of 2 partitions (50%). 1 is unaffected.");
    await page.getByRole("button", { name: "broker 5, pod canary" }).click();
    await says("With broker 5 down, out of 2 partitions: 1 under min ISR, 1 without their leader.");
    await page.getByRole("button", { name: "broker 5, pod canary" }).click();
    await says("A bad build on pod canary affects 1 of 2 partitions (50%). 1 is unaffected.");
    if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${name}.png`) });
    assert.deepEqual(complaints, []);
    await page.close();
  });
}
