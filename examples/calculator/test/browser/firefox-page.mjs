// Runs in Firefox for firefox.test.mjs.

async function until(what, find) {
  for (const start = Date.now(); Date.now() - start < 90_000;) {
    const found = find();
    if (found) return found;
    await new Promise((resume) => setTimeout(resume, 100));
  }
  throw new Error(`never found: ${what}`);
}

async function results() {
  const [sync, remote] = [await import("/podstripe/index.js"), await import("/podstripe/worker/index.js")];
  const request = await (await fetch("/request")).json();
  await sync.init();
  const [page, worker] = [sync.placeJson(request), await remote.placeJson(request)];

  const frame = Object.assign(document.createElement("iframe"), {
    src: "/calculator/index.html",
    width: 1200,
    height: 800,
  });
  document.body.append(frame);
  const all = (selector) => [...frame.contentDocument.querySelectorAll(selector)];
  const having = (selector, words) =>
    until(words, () => all(selector).find(({ textContent }) => textContent.includes(words)));
  const textOf = async (selector, words) => (await having(selector, words)).textContent.replaceAll(/\s+/g, " ").trim();
  const first = await textOf(".sentence", "can reach");
  (await having("button", "Create topics")).click();
  const creation = await textOf("figcaption", "new-topic");
  const canvas = await until("the diagram", () =>
    all("podstripe-matrix")[0]?.shadowRoot.querySelector("canvas[width]"),
  );
  const isDrawn = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.some(Boolean);
  return { page, worker, first, creation, isDrawn };
}

await fetch("/results", { method: "POST", body: JSON.stringify(await results().catch(String)) });
