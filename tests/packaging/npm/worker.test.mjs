// The installed `podstripe/worker` in Vite and webpack, without configuration.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";

import { build, createServer, preview } from "vite";
import webpack from "webpack";

import { outcomeOf } from "./browser.mjs";
import { check, project, temporary } from "./setup.mjs";

const root = await project("podstripe");
const listen = { host: "127.0.0.1", port: 0 };
const shared = { root, configFile: false, logLevel: "error", server: listen, preview: listen };
const writePage = (folder, attributes) =>
  writeFile(
    join(folder, "index.html"),
    `<!doctype html><link rel="icon" href="data:," /><script ${attributes}></script>`,
  );
await writePage(root, 'type="module" src="page-worker.js"');

async function visit(server) {
  try {
    check(await outcomeOf(`http://127.0.0.1:${server.httpServer.address().port}/`));
  } finally {
    await server.close();
  }
}

test("vite", async () => visit(await (await createServer(shared)).listen()));

test("vite build", async () => {
  await build(shared);
  await visit(await preview(shared));
});

test("webpack", async () => {
  const outDir = await temporary();
  const options = { mode: "production", context: root, entry: "./page-worker.js", output: { path: outDir } };
  const stats = await promisify(webpack)(options);
  if (stats.hasErrors()) throw new Error(stats.toString());
  await writePage(outDir, 'defer src="main.js"');
  await visit(await preview({ ...shared, build: { outDir } }));
});
