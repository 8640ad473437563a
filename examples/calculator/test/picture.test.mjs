// The picture agrees with the text that was pasted, and its marks with podstripe's answers.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { after, before, test } from "node:test";
import { audit, blastRadius, parse } from "podstripe";
import { Site, data, details, fragmentOf, hundred, inRepository, racked, says } from "./page.mjs";
import { settled } from "./settled.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const canary = { pod: "canary", interval: 10 };

/** A describe of one topic: leader, replicas, ISR and the rest of each row. */
const describe = (rows) =>
  [
    `Topic: orders\tPartitionCount: ${rows.length}\tReplicationFactor: 3\tConfigs: min.insync.replicas=2`,
    ...rows.map(
      ([leader, replicas, isr, rest = ""], partition) =>
        `\tTopic: orders\tPartition: ${partition}\tLeader: ${leader}\tReplicas: ${replicas}\tIsr: ${isr}${rest}`,
    ),
  ].join("\n");

/** What is said of a cell when the pointer is on it, and the colour in its middle. */
async function cellOf(page, row, column) {
  const canvas = page.locator("podstripe-matrix canvas");
  const position = { x: (column + 0.5) * 34, y: 36 + (row + 0.5) * 28 };
  await canvas.hover({ position });
  const colour = await canvas.evaluate((canvas, { x, y }) => {
    const [left, top] = [x, y].map((at) => Math.round(at * devicePixelRatio));
    return `rgb(${[...canvas.getContext("2d").getImageData(left, top, 1, 1).data.slice(0, 3)].join(", ")})`;
  }, position);
  const leader = await page.locator("podstripe-matrix").evaluate(({ painted: [, , , colours] }) => colours("--leader"));
  return { words: await page.locator("podstripe-matrix output").innerText(), isLeader: colour === leader };
}

const legendOf = async (page) =>
  (await page.locator("podstripe-matrix .legend span").allInnerTexts()).map((words) => words.replace(/^\S+ /, ""));

/** How often each sign is drawn above the columns. */
const signsOf = (page) =>
  page.locator("podstripe-matrix").evaluate((matrix) => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    const drawn = [];
    CanvasRenderingContext2D.prototype.fillText = (text) => drawn.push(text);
    matrix.draw();
    CanvasRenderingContext2D.prototype.fillText = fillText;
    const count = (glyph) => drawn.filter((text) => text === glyph).length;
    return { offline: count("✕"), underMinIsr: count("!"), losesLeader: count("△") };
  });

test("pasted topics have the leader and the ISR of the text", async () => {
  const text = describe([
    ["none", "1,2,3", ""],
    ["2", "1,2,3", "1,2,3"],
    ["1", "1,2,3", "1"],
    ["3", "3,1,2,4", "3,1,2", "\tAdding Replicas: 4\tRemoving Replicas: 2"],
  ]);
  const { page, close } = await site.page({ brokers: racked, text });
  await details(page);
  await page.locator("podstripe-matrix").waitFor();
  // Rows are brokers 4, 5, 6, 1, 2, 3.
  const leaders = [];
  for (const column of [0, 1, 2, 3]) {
    for (const [row, id] of [4, 5, 6, 1, 2, 3].entries()) {
      const { words, isLeader } = await cellOf(page, row, column);
      assert.equal(isLeader, words.includes(`Broker ${id} is the leader`), words);
      if (isLeader) leaders.push([column, id]);
    }
  }
  assert.deepEqual(leaders, [
    [1, 2],
    [2, 1],
    [3, 3],
  ]);
  for (const [row, column, words] of [
    [3, 0, "It is offline. Broker 1 is a follower, the preferred leader, not in the ISR."],
    [4, 1, "It is not under-replicated. Broker 2 is the leader, in the ISR."],
    [5, 2, "It is under min ISR. Broker 3 is a follower, not in the ISR."],
    [0, 3, "It violates the rule on 1 broker: 4. Broker 4 is a follower, not in the ISR, being added."],
    [4, 3, "Broker 2 is a follower, in the ISR, being removed."],
  ]) {
    assert.ok((await cellOf(page, row, column)).words.endsWith(words), words);
  }
  assert.deepEqual(await legendOf(page), [
    ...["leader", "follower", "not in the ISR", "being added", "being removed", "violates the rule"],
    ...["offline", "under min ISR"],
  ]);
  assert.deepEqual(await signsOf(page), { offline: 1, underMinIsr: 1, losesLeader: 0 });
  await close();
});

test("a partial listing has a column for each partition that it lists", async () => {
  const brokers = racked.map((broker) => ({ ...broker, id: broker.id - 1 }));
  const { page, close } = await site.page({ brokers, text: data("kafka-4.4/describe-under-min-isr.txt") });
  await details(page);
  await page.locator("topic-table").getByRole("button", { name: "orders" }).click();
  await page.waitForFunction(() => {
    const matrix = document.querySelector("placement-calculator").shadowRoot.querySelector("podstripe-matrix");
    return matrix.grid.partitions.includes(4);
  });
  const { words } = await cellOf(page, 0, 2);
  assert.match(words, /^Partition 4 is assigned to 4, 5, 3. It is offline./);
  await close();
});

test("nothing is said of an ISR that is not known", async () => {
  const partitions = [{ topic: "orders", partition: 0, replicas: [2, 1, 3] }];
  const { page, close } = await site.page({ brokers: racked, text: JSON.stringify({ version: 1, partitions }) });
  await details(page);
  await page.locator("podstripe-matrix").waitFor();
  const { words, isLeader } = await cellOf(page, 4, 0);
  assert.ok(isLeader);
  assert.equal(words, "Partition 0 is assigned to 2, 1, 3. Broker 2 is the preferred leader.");
  for (const folded of await page.locator(".report .gaps summary").all()) await folded.click();
  await page.locator(".report").getByText("Not checked: what the plan changes, and whether it can finish").waitFor();
  await close();
});

test("as many marks as podstripe counts", async () => {
  const brokers = racked.map((broker) => ({ ...broker, id: broker.id - 1 }));
  const text = data("kafka-4.4/describe-brokers-down.txt").replace(/^[^]*?(?=Topic: orders\tTopicId)/, "");
  for (const broken of [[], [1], [0, 1], [3, 4, 5]]) {
    const count = async (page, current) => {
      const { radius } = blastRadius({
        ...{ brokers, canary, current, minInsyncReplicas: 2 },
        brokerIds: broken.length > 0 ? broken : null,
      });
      const { health } = audit({ brokers, canary, current, minInsyncReplicas: 2 });
      const offline = health.offline + (radius?.offline.part ?? 0);
      const underMinIsr = health.underMinIsr + (radius?.belowMinIsr.part ?? 0) - offline;
      const { losesLeader, ...signs } = await signsOf(page);
      assert.deepEqual(signs, { offline, underMinIsr }, `without ${broken}`);
      assert.ok(losesLeader <= (radius?.led.part ?? 0));
    };
    const pasted = await site.page({ brokers, broken, text });
    await details(pasted.page);
    await pasted.page.locator("podstripe-matrix").waitFor();
    await count(pasted.page, parse(text, {}).topics);
    await pasted.close();
    const made = await site.page({ brokers, broken });
    await made.page.waitForFunction(
      () =>
        document.querySelector("placement-calculator").shadowRoot.querySelector("podstripe-matrix")?.grid.conditions,
    );
    const ids = await made.page.locator("podstripe-matrix").evaluate(({ grid }) => [...grid.ids]);
    const row = (partition) => ({ topic: "orders", partition, replicas: ids.slice(3 * partition, 3 * partition + 3) });
    await count(made.page, { version: 1, partitions: Array.from({ length: 20 }, (_, partition) => row(partition)) });
    await made.close();
  }
});

test("marks are never those of another placement", async () => {
  const { page, close } = await site.page({ brokers: racked, broken: [4, 5], partitions: 40, interval: 4 });
  await says(page, "With brokers 4, 5 down, out of 40 partitions");
  await page.evaluate(() => {
    globalThis.seen = new Map();
    const matrix = document.querySelector("placement-calculator").shadowRoot.querySelector("podstripe-matrix");
    const look = () => {
      const { ids, broken, conditions } = matrix.grid;
      if (conditions) globalThis.seen.set(conditions, { ids: [...ids], broken, without: conditions.without });
      requestAnimationFrame(look);
    };
    look();
  });
  await page.getByText("Advanced").click();
  const seed = page.getByRole("textbox", { name: "Seed" });
  for (let value = 0; value < 10; value += 1) {
    await seed.fill(String(value));
    if (value % 3 === 0) await page.getByRole("button", { name: "broker 1, pod stable" }).click();
    if (value % 2 === 0) await settled(page);
  }
  await settled(page);
  const seen = await page.evaluate(() => [...globalThis.seen.values()]);
  assert.ok(seen.length > 3, `${seen.length} pictures with marks`);
  for (const { ids, broken, without } of seen) {
    const partitions = without.map((_, partition) => {
      return { topic: "orders", partition, replicas: ids.slice(3 * partition, 3 * partition + 3) };
    });
    const current = { version: 1, partitions };
    const request = { brokers: racked, current, brokerIds: broken, minInsyncReplicas: 2, listPartitions: true };
    assert.deepEqual(without, blastRadius(request).partitions[0].without);
  }
  await close();
});

test("the legend lists what is drawn at this size", async () => {
  const { page, close } = await site.page(hundred(10_000));
  const zoom = "zoom: wheel, pinch, + or -".replace(/^\S+ /, "");
  const shades = ["leaders (a stronger colour means more per broker)", "followers", "canary partitions", zoom];
  assert.deepEqual((await legendOf(page)).toSorted(), shades.toSorted());
  const canvas = page.locator("podstripe-matrix canvas");
  for (const key of "+++++++++") await canvas.press(key);
  await settled(page);
  assert.deepEqual(await legendOf(page), [
    "replicas in a band, including the leader",
    "replicas in a band",
    "canary partition",
    zoom,
  ]);
  await close();
});

/** The picture's grid as the page has it: column by column the leader, the ISR, and what is being moved. */
const drawnBy = (page) =>
  page.evaluate(() => {
    const matrix = document.querySelector("placement-calculator").shadowRoot.querySelector("podstripe-matrix");
    if (!matrix?.grid) return [];
    const { partitions, ids, replicas, factor } = matrix.grid;
    return [...partitions].map((partition, column) => {
      const own = [...ids.slice(column * factor, (column + 1) * factor)].map((id, at) => [
        id,
        replicas[column * factor + at],
      ]);
      const having = (bit) => own.filter(([id, bits]) => id >= 0 && bits & bit).map(([id]) => id);
      const [leader, inIsr, notInIsr, adding, removing] = [1, 2, 4, 8, 16].map(having);
      return {
        partition,
        replicas: own.map(([id]) => id).filter((id) => id >= 0),
        leader,
        inIsr,
        notInIsr,
        adding,
        removing,
      };
    });
  });

test("every sample is drawn as it stands", async () => {
  const folders = [inRepository("examples/data/kafka-4.4"), inRepository("tests/cases")];
  const texts = folders.flatMap((folder) =>
    readdirSync(folder).map((name) => [name, readFileSync(`${folder}/${name}`, "utf8")]),
  );
  const { page, faults, close } = await site.page();
  let compared = 0;
  for (const [name, text] of texts) {
    let topics;
    try {
      ({ topics = [] } = parse(text, {}));
    } catch {
      continue;
    }
    const [topic] = topics.filter(({ partitions }) => partitions.length > 0);
    if (!topic) continue;
    const expected = topic.partitions
      .toSorted((left, right) => left.partition - right.partition)
      .map(({ partition, replicas, leader, isr, adding = [], removing = [] }) => ({
        partition,
        replicas,
        leader: replicas.filter((id) => id === leader),
        inIsr: replicas.filter((id) => isr?.includes(id)),
        notInIsr: replicas.filter((id) => isr && !isr.includes(id)),
        adding: replicas.filter((id) => adding?.includes(id)),
        removing: replicas.filter((id) => removing?.includes(id)),
      }));
    await page.goto(site.address + fragmentOf({ mode: "cluster", cluster: { texts: [text], topic: topic.name } }));
    // What was drawn before stays until there is an answer.
    await settled(page);
    assert.deepEqual(await drawnBy(page), expected, name);
    compared += 1;
  }
  assert.ok(compared >= 5, `${compared} samples show topics`);
  assert.deepEqual(faults, []);
  await close();
});

test("a thousand brokers fit the window, and a band opens", async () => {
  const brokers = Array.from({ length: 1000 }, (_, id) => ({
    id,
    rack: `r${id % 3}`,
    pod: id < 60 ? "canary" : "stable",
  }));
  for (const viewport of [
    { width: 1440, height: 900 },
    { width: 390, height: 844 },
  ]) {
    const { page, faults, close } = await site.page({ brokers, partitions: 1000 }, { viewport });
    const picture = page.locator("podstripe-matrix");
    const names = picture.locator("podstripe-names");
    const bottom = () => picture.evaluate((own) => own.getBoundingClientRect().bottom + scrollY);
    assert.ok((await bottom()) <= viewport.height, `${await bottom()} of ${viewport.height}`);
    assert.equal(await names.locator(".broker").count(), 6);
    const canvas = picture.locator("canvas");
    await canvas.focus();
    await canvas.press("ArrowDown");
    await canvas.press("Enter");
    assert.equal(await names.locator(".broker").count(), 25);
    const first = names.getByRole("button", { name: "broker 0, pod canary, rack r0" });
    await first.click();
    await says(page, "With broker 0 down");
    await names.getByRole("button", { name: "collapse band" }).click();
    assert.equal(await names.locator(".broker").count(), 6);
    assert.deepEqual(faults, []);
    await close();
  }
});

test("what is pointed at is explained above the picture, in the window", async () => {
  const { page, close } = await site.page(hundred(10_000));
  const picture = page.locator("podstripe-matrix");
  await picture.locator("canvas").hover({ position: { x: 200, y: 80 } });
  const words = picture.locator("output");
  assert.match(
    await words.innerText(),
    /^Partition \d+ is .* Partitions [\d,]+ to [\d,]+ have \d+ leaders? and \d+ followers? here\.$/,
  );
  const [above, below] = [await words.boundingBox(), await picture.locator("canvas").boundingBox()];
  assert.ok(above.y > 0 && above.y + above.height <= below.y);
  await close();
});
