// The vector runner for WebAssembly in headless Chromium: node chromium.mjs FOLDER...

import { open } from "../../js/browser.mjs";
import { tally, vectors } from "./engine.mjs";

const BATCH = 200;

const { page, close } = await open();
const outcomes = tally("wasm-chromium");

/** Has the page answer some cases. */
async function ask(lines) {
  const batch = await page.evaluate(async (given) => {
    const [api, { check }] = [await import("/podstripe/index.js"), await import("/vectors/vector.mjs")];
    await api.init();
    return Promise.all(given.map((line) => check(api, line)));
  }, lines);
  batch.forEach(outcomes.add);
}

for (const [name, lines] of vectors(process.argv.slice(2))) {
  const batch = [];
  for (const line of lines) {
    if (batch.push(line) === BATCH) await ask(batch.splice(0));
  }
  if (batch.length > 0) await ask(batch);
  outcomes.endFile(name);
}
await close();
process.exitCode = outcomes.end();
