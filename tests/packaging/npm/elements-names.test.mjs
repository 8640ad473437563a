// Long rack and pod names beside the diagram.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { site } from "./element-site.mjs";
import { unpacked } from "./setup.mjs";

const root = await unpacked("podstripe", "podstripe-elements");
const { labeller } = await import(pathToFileURL(join(root, "node_modules/podstripe-elements/short-names.js")));
const { open } = await site(root, {
  "export.html": `<podstripe-placement></podstripe-placement><script type="module">
    import "podstripe-elements";
    import { paintNamed } from "podstripe-elements/diagram";
    window.paintNamed = paintNamed;
  </script>`,
});

const labelsOf = (names, limit) =>
  names.map(
    labeller(
      names.map((rack) => ({ rack })),
      "rack",
      limit,
    ),
  );

test("labels keep the part that differs", () => {
  for (const [names, labels] of [
    ["ap-southeast-2a ap-southeast-2b", "…2a …2b"],
    ["north-production-zone south-production-zone", "north… south…"],
    ["dc1-rack-07-north-hall dc1-rack-08-north-hall spare", "…07… …08… spare"],
    ["aaaaaaaaaaXaaaaaaaaaa aaaaaaaaaaYaaaaaaaaaa", "…X… …Y…"],
    ["production production-canary", "prod…tion prod…nary"],
    ["use1-az1 use1-az2", "use1-az1 use1-az2"],
  ]) {
    assert.equal(labelsOf(names.split(" "), 9).join(" "), labels);
  }
});

test("labels of seeded random names are distinct, within the limit, and split no character", () => {
  let state = 1;
  const below = (bound) => (state = (state * 48_271) % 2_147_483_647) % bound;
  const words = ["a", "b", "-", "…", "#2", "🦀", "southeast", "production-"];
  const name = () => Array.from({ length: 1 + below(9) }, () => words[below(words.length)]).join("");
  for (let round = 0; round < 2000; round += 1) {
    const [start, end, limit] = [name(), name(), 7 + below(14)];
    const names = [...new Set(Array.from({ length: 1 + below(30) }, () => (below(4) ? start + name() + end : name())))];
    const labels = labelsOf(names, limit);
    assert.equal(new Set(labels).size, names.length, names.join(" "));
    for (const label of labels) assert.ok([...label].length <= limit && label.isWellFormed(), label);
  }
});

const FILLER = "-very-long".repeat(8);
for (const [width, racks] of [
  [1280, ["a", "b", "c"].map((zone) => `ap-southeast-2${zone}`)],
  [360, ["a", "b", "c"].map((zone) => `ap-southeast-2${zone}`)],
  [360, ["a", "b", "c"].map((zone) => `<b>${FILLER}-${zone}${FILLER}</b>`)],
]) {
  test(`names of ${racks[0].length} characters differ at ${width} pixels, and in an exported picture`, async (context) => {
    const { page, diagram, set } = await open(
      context,
      (own) => own.setViewportSize({ width, height: 800 }),
      "export.html",
    );
    const brokers = racks.map((rack, id) => ({ id, rack, pod: `pod of ${rack}` }));
    await set({ brokers, assignment: [{ name: "orders", partitions: [{ partition: 0, replicas: [0, 1, 2] }] }] });
    await diagram.getByText("follower").waitFor();
    for (const kind of ["rack", "pod"]) {
      const labels = new Set();
      for (const broker of brokers) {
        const button = page.getByRole("button", { name: `${kind} ${broker[kind]}`, exact: true });
        assert.ok((await button.getAttribute("title")).includes(broker[kind]));
        assert.ok(await button.evaluate((own) => own.scrollWidth <= own.clientWidth), "The label is not clipped.");
        labels.add(await button.innerText());
      }
      assert.equal(labels.size, 3);
    }
    assert.equal(await diagram.locator("podstripe-names b").count(), 0);
    const { painted, laidOut } = await page
      .locator("canvas")
      .evaluate((own) => ({ painted: own.width, laidOut: own.clientWidth }));
    assert.equal(painted, laidOut);
    assert.ok(laidOut > width / 2, `${laidOut} pixels`);

    const texts = await diagram.evaluate((matrix) => {
      const surface = document.createElement("canvas").getContext("2d");
      const written = [];
      surface.fillText = (text) => written.push(text);
      window.paintNamed(surface, "", ...matrix.painted);
      return written;
    });
    const exported = texts.flatMap((text) => /, rack (.*), \d$/.exec(text)?.[1] ?? []);
    assert.equal(new Set(exported).size, 3, texts.join("\n"));
  });
}
