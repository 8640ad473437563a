// W01: the installed packages in Next.js, built by webpack and by Turbopack: a route, a page, and the native addon in a route. What
// runs is the standalone server, where nothing of the project is near.
import assert from "node:assert/strict";
import { once } from "node:events";
import { cp, mkdir, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { dirname, join, relative } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";

import { transform } from "esbuild";

import { largeCluster } from "../../js/large-cluster.mjs";
import { outcomeOf, visit } from "./browser.mjs";
import { serve } from "./server.mjs";
import { ADDON, example, framework, placedByNode, run, temporary, tool, unpackInto } from "./setup.mjs";

const folder = await framework("next", "podstripe", "podstripe-node", ADDON);
const expected = await placedByNode(folder);
const podstripe = createRequire(join(folder, "index.js"))("podstripe");
const own = relative(dirname(fileURLToPath(import.meta.url)), folder);

await unpackInto(folder, "podstripe-elements");
for (const name of ["podstripe", "podstripe-elements"]) {
  // readme.test.mjs checks the types.
  const { code } = await transform(await example(folder, name, "tsx", "use client"), {
    loader: "tsx",
    jsx: "preserve",
  });
  await writeFile(join(folder, `app/diagram/${name}.jsx`), code);
}

// The README's drain preview is a server component, which fetches from a console's backend.
const { brokers, topics } = JSON.parse(largeCluster(podstripe.place, { brokers: 6, topics: 5 }));
const backend = createServer(({ url }, response) =>
  response.end(JSON.stringify(url === "/brokers" ? brokers : topics)),
);
await once(backend.listen(0, "127.0.0.1"), "listening");
after(() => backend.close());
const recipe = await example(folder, "podstripe-elements", "tsx", "PlanView");
const local = recipe.replace("http://localhost:8080/api", `http://127.0.0.1:${backend.address().port}`);
await mkdir(join(folder, "app/plan"));
await writeFile(join(folder, "app/plan/page.jsx"), (await transform(local, { loader: "tsx", jsx: "preserve" })).code);

async function checkPlan(address) {
  assert.ok(recipe.trim().split("\n").length <= 10);
  const { headline } = podstripe.load([brokers, topics]).drain(3).overview;
  const served = await (await fetch(address)).text();
  assert.ok(served.includes(`<podstripe-plan><p>${headline}</p>`), "the server renders the verdict");
  assert.ok(!served.includes("rollback"), "the server does not send the moves");
  await visit(address, async (page) => {
    await page.getByRole("status").getByText(headline).waitFor();
    await page.getByRole("button", { name: "broker 3" }).click();
    await page.getByText(/replicas \d+ → 0/).waitFor();
    const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    assert.deepEqual(
      loaded.filter((name) => name.endsWith(".wasm")),
      [],
    );
  });
}

async function checkExamples(page) {
  await page.locator("code", { hasText: /,6:4:5$/ }).waitFor();
  await page.getByText("A bad build on pod canary affects 2 of 20 partitions (10%).").waitFor();
  await page.waitForFunction(
    // Reading a copy avoids Chromium's warning about repeated reads.
    (canvas) => {
      const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d");
      copy.drawImage(canvas, 0, 0);
      return copy.getImageData(0, 0, canvas.width, canvas.height).data.some(Boolean);
    },
    await page.locator("podstripe-matrix canvas").first().elementHandle(),
  );
  // The element then leaves `broken` alone, so only React's listener and state can change it.
  await page.evaluate(() => document.addEventListener("broken", (event) => event.preventDefault()));
  await page.getByRole("button", { name: /^broker 5,/ }).click();
  await page.getByText("With broker 5 down").waitFor();
}

/** The standalone server, away from the project. */
async function deployed() {
  const away = await temporary();
  await cp(join(folder, ".next/standalone"), away, { recursive: true, verbatimSymlinks: true });
  await cp(join(folder, ".next/static"), join(away, own, ".next/static"), { recursive: true });
  return join(away, own);
}

for (const bundler of ["--webpack", "--turbopack"]) {
  test(`next build ${bundler}`, async () => {
    await rm(join(folder, ".next"), { recursive: true, force: true });
    const env = { ...process.env, NEXT_TELEMETRY_DISABLED: "1" };
    await run(process.execPath, [tool("next/dist/bin/next"), "build", bundler], folder, env);
    const address = await serve("server.js", await deployed());
    assert.equal(await outcomeOf(address), expected);
    assert.equal(await (await fetch(`${address}place`)).text(), expected);
    await visit(`${address}diagram`, checkExamples);
    await checkPlan(`${address}plan`);
    const native = await fetch(`${address}native`);
    assert.deepEqual([await native.text(), native.headers.get("engine")], [expected, "native"]);
  });
}
