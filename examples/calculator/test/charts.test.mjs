// Charts answer when they are pressed, and nothing of them is cut off.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Site, hundred, racked, says } from "./page.mjs";
import { settled } from "./settled.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const chart = (page, id) => page.locator(`placement-charts #${id} svg`);

/** Presses the middle of a mark, by its place among all of its kind. */
async function press(page, id, marks, at) {
  // Charts are drawn anew once nothing changes for a while.
  await settled(page);
  await chart(page, id).scrollIntoViewIfNeeded();
  const { x, y, width, height } = await chart(page, id).locator(marks).nth(at).boundingBox();
  await page.mouse.move(x + width / 2 - 1, y + height / 2);
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.up();
}

test("a broker, an interval and a pod size are chosen in the charts", async () => {
  const { page, faults, close } = await site.page({ brokers: racked, partitions: 60 });
  await page.getByText("Advanced").click();
  await chart(page, "sizes").waitFor();
  // Brokers 4, 5, 6, 1, 2, 3; the pale bars come first.
  await press(page, "load", "rect", 4);
  await says(page, "With broker 2 down");
  await press(page, "load", "rect", 4);
  await says(page, "A bad build on pod canary affects 6 of 60");
  // Intervals 2, 3, 4, 5, ...
  await press(page, "exposure", "circle", 3);
  await says(page, "A bad build on pod canary affects 12 of 60");
  await press(page, "sizes", "rect", 0);
  await page.waitForFunction(() => {
    const { asked } = document.querySelector("placement-calculator");
    return asked.design.interval === 2;
  });
  assert.deepEqual(faults, []);
  await close();
});

const long = "a-pod-with-a-name-that-is-much-longer-than-anybody-would-like-to-read";
for (const { name, state, width } of [
  { name: "a hundred brokers", state: hundred(1000), width: 1400 },
  { name: "thirty brokers on a phone", state: { brokers: hundred(1).brokers.slice(0, 30) }, width: 390 },
  {
    name: "long names",
    state: { brokers: racked.map((broker) => ({ ...broker, pod: broker.id > 3 ? long : "stable" })), pod: long },
    width: 1024,
  },
]) {
  test(`no chart is cut off: ${name}`, async () => {
    const { page, close } = await site.page(state, { viewport: { width, height: 900 } });
    await page.getByText("Advanced").click();
    await chart(page, "skew").waitFor();
    await settled(page);
    const cut = await page.locator("placement-charts").evaluate((charts) => {
      const outer = charts.getBoundingClientRect();
      const { shadowRoot } = charts;
      return [shadowRoot, shadowRoot.querySelector("#load").shadowRoot]
        .flatMap((root) => [...root.querySelectorAll("svg text")])
        .filter((text) => text.textContent.trim() !== "")
        .filter((text) => {
          const { left, right } = text.getBoundingClientRect();
          return left < outer.left - 1 || right > outer.right + 1;
        })
        .map((text) => text.textContent);
    });
    assert.deepEqual(cut, []);
    const { scrollWidth, clientWidth } = await page.evaluate(() => document.documentElement);
    assert.equal(scrollWidth, clientWidth);
    await close();
  });
}
