// Thirty megabytes are pasted into the field, and dropped: the page goes on meanwhile.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Site, says } from "./page.mjs";
import { settled } from "./settled.mjs";
import { repetitionIf } from "./tier.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

/** Partitions of a describe of thirty megabytes, on fifty brokers. */
const PARTITIONS = 313_000;

for (const way of ["pasted", "dropped"]) {
  test(`thirty megabytes, ${way}`, repetitionIf(way === "dropped"), async (context) => {
    const { page, faults, close } = await site.page({ mode: "cluster" });
    await settled(page);
    const size = await page.evaluate(arrive, { way, partitions: PARTITIONS });
    assert.ok(size > 30e6, `${size} characters`);
    await says(page, "50 brokers, with 313,000 partitions");
    const { frames, shown } = await page.evaluate(() => globalThis.seen);
    assert.equal(await page.locator("paste-field textarea").inputValue(), "");
    // A pod can be selected while the recommendation is still being computed.
    await page.getByRole("button", { name: "2. Canary pod" }).click();
    await page.getByLabel("Or enter broker ids").fill("7");
    await says(page, "A bad build on pod canary affects 18,780 of 313,000 partitions (6%).");
    const longest = Math.max(...(await page.evaluate(() => globalThis.seen.frames)));
    context.diagnostic(
      `shown after ${(shown / 1000).toFixed(1)} s, the longest frame until then ${Math.max(...frames).toFixed(0)} ms, in all ${longest.toFixed(0)} ms`,
    );
    assert.deepEqual(faults, []);
    await close();
  });
}

/** In the page: makes the text there, hands it over, and keeps how long each frame takes. */
async function arrive({ way, partitions }) {
  const rows = Array.from({ length: partitions }, (_, at) => {
    const ids = [0, 1, 2].map((next) => (at + next) % 50).join();
    return `\tTopic: topic-${Math.floor(at / 100)}\tPartition: ${at % 100}\tLeader: ${at % 50}\tReplicas: ${ids}\tIsr: ${ids}\tElr: \tLastKnownElr: `;
  });
  const text = rows.join("\n");
  const clipboardData = new DataTransfer();
  if (way === "pasted") clipboardData.setData("text", text);
  else clipboardData.items.add(new File([text], "describe.txt"));
  const start = performance.now();
  globalThis.seen = { frames: [], shown: 0 };
  let last = start;
  const frame = () => {
    const now = performance.now();
    globalThis.seen.frames.push(now - last);
    last = now;
    const { text: headline } = document.querySelector("placement-calculator").mode.headline;
    if (headline.startsWith("50 brokers") && globalThis.seen.shown === 0) globalThis.seen.shown = now - start;
    requestAnimationFrame(frame);
  };
  requestAnimationFrame(frame);
  const init = { bubbles: true, composed: true, cancelable: true };
  if (way === "pasted") {
    const field = document.querySelector("placement-calculator").shadowRoot.querySelector("paste-field");
    field.shadowRoot.querySelector("textarea").dispatchEvent(new ClipboardEvent("paste", { ...init, clipboardData }));
  } else dispatchEvent(new DragEvent("drop", { ...init, dataTransfer: clipboardData }));
  return text.length;
}
