// Links that 900cf7f made open with the same content.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { Site, inRepository, pressed } from "./page.mjs";
import { settled } from "./settled.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const { links } = JSON.parse(readFileSync(inRepository("tests/compat/stored-900cf7f/links.json"), "utf8"));
const words = (text) => text.replaceAll(/[\s|]+/g, " ").trim();

// The fixture records the wording of its release. These rules translate it and keep every figure.
const REWORDED = [
  [/reaches (.+) %\)\. (\d+) stay untouched/, "affects $1%). $2 are unaffected"],
  [" broken, of ", " down, out of "],
  [/ a second$/, " per second"],
  [/^those of (.+) are bumped/, "epoch bump for consumers of $1"],
  [/^the canary pod has a replica of (\d+) (of .+) → (\d+)$/, "$1 → $3 $2 with a replica in the canary pod"],
  ["partitions that break it", "partitions in violation"],
];
const reworded = (text) => text && REWORDED.reduce((result, [old, now]) => result.replace(old, now), text);

for (const { name, fragment, sentence, subject, plan, pinned, costs, podTable, assignment } of links) {
  test(`a stored link opens: ${name}`, async () => {
    const { page, faults, close } = await site.page(fragment);
    await settled(page);
    const texts = async (locator) => (await locator.allInnerTexts()).map(words);
    assert.deepEqual(await texts(page.locator(".sentence")), [reworded(sentence)]);
    for (const text of [subject, plan, reworded(pinned)].filter(Boolean)) await page.getByText(text).first().waitFor();
    // Sizes are rendered in shadow roots, which only the accessibility tree includes.
    if (costs) {
      const lines = (await page.locator("plan-panel dl").first().ariaSnapshot()).split("\n");
      assert.deepEqual(
        lines.map((line) => line.replaceAll(/^- \w+: |"/g, "")),
        costs.map(reworded),
      );
    }
    if (podTable) {
      assert.deepEqual(await texts(page.locator("answers-panel table").first().locator("tr")), podTable.map(words));
    }
    if (assignment) assert.equal(await pressed(page, page.locator("answers-panel copy-button#create")), assignment);
    assert.deepEqual(faults, []);
    await close();
  });
}
