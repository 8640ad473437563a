// axe looks for what a keyboard or a screen reader cannot use.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { test } from "node:test";
import { SCREENS } from "../support/screens.mjs";
import { settled, siteForTests } from "../support/site.mjs";
import { repetitionIf } from "../support/tier.mjs";

const { open } = siteForTests();
const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

const LOOKS = [
  { colorScheme: "light", width: 1400 },
  { colorScheme: "dark", width: 320 },
  { colorScheme: "dark", width: 1400 },
  { colorScheme: "light", width: 390 },
];

for (const [at, { name, state, clicks = [] }] of SCREENS.entries()) {
  for (const [look, { colorScheme, width }] of LOOKS.entries()) {
    test(
      `axe finds nothing: ${name}, ${colorScheme}, ${width} wide`,
      repetitionIf(look !== at % 2),
      async (context) => {
        const page = await open(context, state, { bypassCSP: true, colorScheme, viewport: { width, height: 900 } });
        for (const words of clicks) await page.getByText(words, { exact: true }).click();
        await settled(page);
        await page.evaluate(axe);
        const { violations } = await page.evaluate(() => globalThis.axe.run());
        const said = violations.map(
          ({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(" ")).join("; ")}`,
        );
        assert.deepEqual(said, []);
        assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= width);
      },
    );
  }
}
