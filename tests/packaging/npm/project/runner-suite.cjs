// The tests that Jest and Vitest both run. `open` is the runner's way to load an entry point.
module.exports = ({ test, expect }, open) => {
  const brokers = [1, 2, 3, 4, 5, 6].map((id) => ({ id, rack: null, pod: id <= 3 ? "stable" : "canary" }));
  const topics = [{ name: "orders", partitions: 20, replicationFactor: 3 }];
  const canary = { pod: "canary", interval: 10 };
  // The engine copies a long text with the global TextEncoder.
  const bytes = Buffer.from(JSON.stringify(brokers).padEnd(5000));

  test.each(["podstripe", "podstripe/inline", "podstripe/worker", "podstripe-node"])(
    "%s",
    async (name) => {
      const { default: init, load, PlacementError } = await open(name);
      await Promise.all([init(), init()]);
      const cluster = await load(bytes, { canary });
      expect((await cluster.place(topics, { seed: 42 })).topics[0].replicas[9]).toStrictEqual([6, 4, 5]);
      await expect((async () => load("hello"))()).rejects.toBeInstanceOf(PlacementError);
    },
    60_000,
  );

  test("the other entry points", async () => {
    const { place } = await open("podstripe/place");
    const current = place({ brokers, topics, canary, seed: 42 });
    const { blastRadius } = await open("podstripe/blast-radius");
    expect(blastRadius({ brokers, current, pod: "canary" }).radius.hosted.part).toBe(2);
    const { load } = await open("podstripe/kafka");
    await expect(load({})).rejects.toThrow(/kafkajs/);
  }, 60_000);

  (globalThis.document ? test : test.skip)(
    "the React component",
    async () => {
      const { createElement } = await open("react");
      const { createRoot } = await open("react-dom/client");
      const { PlacementDiagram } = await open("podstripe-elements/react");
      const assignment = (await open("podstripe")).place({ brokers, topics, canary, seed: 42 });
      const root = createRoot(document.body.appendChild(document.createElement("div")));
      root.render(createElement(PlacementDiagram, { assignment }));
      const summary = () => document.querySelector("podstripe-placement")?.shadowRoot.querySelector("p")?.textContent;
      while (!summary()) await new Promise((resume) => setTimeout(resume));
      expect(summary()).toBe("A bad build on pod canary affects 2 of 20 partitions (10%). 18 are unaffected.");
      // A failure makes the element import its engine.
      root.render(createElement(PlacementDiagram, { assignment, broken: [5] }));
      while (summary().startsWith("A bad build")) await new Promise((resume) => setTimeout(resume));
      expect(summary()).toMatch(/^With broker 5 down, out of 20 partitions/);
      root.unmount();
    },
    60_000,
  );
};
