// How quick the page is. The times are reported and never asserted, because machines differ.
import { test } from "node:test";
import { loaded, page as model, snapshot, stateOf } from "../test/support/model.mjs";
import { downloaded, drop, settled, siteForTests } from "../test/support/site.mjs";

const { open } = siteForTests();

/** Returns a page with a cluster of 60 brokers. */
async function withCluster(context, topics) {
  const page = await open(context, stateOf(loaded()));
  page.setDefaultTimeout(300_000);
  await drop(page, { "cluster.json": snapshot({ brokers: 60, topics }) });
  await page.locator(".figures").waitFor();
  await settled(page);
  return page;
}

/** Runs in the page: sets the changes, and returns the milliseconds until each answer is on screen. */
async function timesOf(changes) {
  const page = document.querySelector("placement-calculator");
  const start = performance.now();
  page.set({ ...page.state, changes });
  const times = {};
  for (const name of ["picture", "summary", "review"]) {
    do await new Promise(requestAnimationFrame);
    while (page.answers.planner.get(name).current === undefined);
    times[name] = performance.now() - start;
  }
  return times;
}

const { newChange } = model;
const CANARY = newChange("canary");
const EDITS = {
  "the canary interval": (at) => [newChange("canary", { brokers: [1, 2, 3, 4, 5, 6], interval: 10 + at })],
  "the brokers to retire, after a canary and new brokers": (at) => [
    CANARY,
    newChange("add"),
    newChange("retire", { brokers: [61 + (at % 3), 20 + at] }),
  ],
  "the number of new brokers, after a canary": (at) => [CANARY, newChange("add", { count: 1 + at })],
  "a new topic, after a canary": (at) => [CANARY, newChange("create", { topics: [{ partitions: 12 + at }] })],
};

test("an edit of the last change, on 20,008 partitions", async (context) => {
  const page = await withCluster(context, 976);
  for (const [name, changesOf] of Object.entries(EDITS)) {
    const runs = [];
    // The first run also plans the earlier changes.
    for (let at = 0; at <= 9; at += 1) runs.push(await page.evaluate(timesOf, changesOf(at)));
    const median = (part) =>
      Math.round(
        runs
          .slice(1)
          .map((run) => run[part])
          .sort((left, right) => left - right)[4],
      );
    context.diagnostic(
      `${name}: picture ${median("picture")} ms, figures ${median("summary")} ms, risks ${median("review")} ms`,
    );
  }
});

test("the plan and the export of a canary, on 200,080 partitions", async (context) => {
  const page = await withCluster(context, 9760);
  const { picture, review } = await page.evaluate(timesOf, [CANARY]);
  await settled(page);
  const start = performance.now();
  await downloaded(page, () => page.getByRole("button", { name: "Export 1 plan" }).click());
  const seconds = (milliseconds) => (milliseconds / 1000).toFixed(1);
  context.diagnostic(
    `picture ${seconds(picture)} s, risks ${seconds(review)} s, export ${seconds(performance.now() - start)} s`,
  );
});
