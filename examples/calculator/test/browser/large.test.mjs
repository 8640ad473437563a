// Thirty megabytes of input: the page shows its progress, and can be stopped.
import assert from "node:assert/strict";
import { test } from "node:test";
import { page as model, stateOf } from "../support/model.mjs";
import { button, fill, settled, siteForTests, textOf } from "../support/site.mjs";
import { repetitionIf } from "../support/tier.mjs";

const { open } = siteForTests();

/** Runs in the page: makes the output of kafka-topics for fifty brokers, and hands it over. */
function arrive({ way, partitions }) {
  const rows = Array.from({ length: partitions }, (_, at) => {
    const ids = [0, 1, 2].map((next) => (at + next) % 50).join();
    return `\tTopic: topic-${Math.floor(at / 100)}\tPartition: ${at % 100}\tLeader: ${at % 50}\tReplicas: ${ids}\tIsr: ${ids}\tElr: \tLastKnownElr: `;
  });
  const text = rows.join("\n");
  const data = new DataTransfer();
  if (way === "pasted") {
    data.setData("text", text);
    const event = new ClipboardEvent("paste", { bubbles: true, cancelable: true, clipboardData: data });
    document.querySelector("textarea").dispatchEvent(event);
  } else {
    data.items.add(new File([text], "describe.txt"));
    dispatchEvent(new DragEvent("drop", { dataTransfer: data }));
  }
  return text.length;
}

for (const way of ["pasted", "dropped"]) {
  test(`thirty megabytes, ${way}`, repetitionIf(way === "dropped"), async (context) => {
    const page = await open(context, stateOf(model.NOTHING_LOADED));
    page.setDefaultTimeout(120_000);
    assert.ok((await page.evaluate(arrive, { way, partitions: 313_000 })) > 30e6);
    await page.locator(".size", { hasText: "50 brokers, 3130 topics, 313000 partitions" }).waitFor();
    assert.equal(await page.getByLabel("Paste a snapshot").inputValue(), "");

    await page.locator(".adders").getByText("Canary").click();
    await page.locator(".progress").getByRole("button", { name: "Cancel" }).click();
    await settled(page);
    assert.match(await textOf(page, ".headline"), /cancelled/);
    await button(page, "Remove change 1").click();
    await page.locator(".adders").getByText("Retire brokers").click();
    await fill(page, "Brokers to retire", "7");
    assert.match(await textOf(page, ".figures"), /18780 replicas of unknown size/);
  });
}

test("a file over the limit is not read", async (context) => {
  const page = await open(context);
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    const part = new Blob([new Uint8Array(1 << 20)]);
    dataTransfer.items.add(
      new File(
        Array.from({ length: 257 }, () => part),
        "huge.txt",
      ),
    );
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  });
  assert.match(await page.getByRole("alert").innerText(), /huge.txt is 269,484,032 bytes; the limit is 268,435,456/);
});
