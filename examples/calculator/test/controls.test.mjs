// Every control of the page is pressed, in both modes: each does something, and nothing goes wrong.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Site, data, racked } from "./page.mjs";
import { settled } from "./settled.mjs";
import { repetitionIf } from "./tier.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const plan = JSON.stringify({ version: 1, partitions: [{ topic: "orders", partition: 1, replicas: [2, 0, 1] }] });
const cluster = {
  texts: ["list-endpoints.txt", "describe.txt"].map((name) => data(`kafka-4.4/${name}`)).concat(plan),
  canary: [3, 4, 5],
};
/** Each view, with the least number of controls that it has. */
const VIEWS = [
  ["design", { mode: "design", design: { brokers: racked } }, 40],
  ...Object.entries({ load: 10, pod: 20, review: 30, export: 10 }).map(([step, least]) => [
    step,
    { mode: "cluster", cluster: { ...cluster, step } },
    least,
  ]),
];

const SIZES = [
  [390, 844],
  [1024, 768],
  [1440, 900],
];

for (const [mode, state, least] of VIEWS) {
  for (const [width, height] of SIZES) {
    test(`${mode}, ${width} x ${height}`, repetitionIf(width > 390), async (context) => {
      const { page, faults, close } = await site.page(state, { viewport: { width, height } });
      // Links lead out: what is there is not asked for.
      await page.context().route(/^https:/, (route) => route.fulfill({ body: "" }));
      await page.evaluate(prepare);
      await settled(page);
      const names = await page.evaluate(() => globalThis.controls().map(({ name }) => name));
      const idle = [];
      for (const name of names) if (!(await hasEffect(page, name))) idle.push(name);
      context.diagnostic(`${names.length} controls`);
      assert.deepEqual(idle, [], "controls without effect");
      assert.deepEqual(faults, []);
      assert.ok(names.length > least, names.join("\n"));
      const wide = await page.evaluate(() => document.documentElement.scrollWidth);
      assert.ok(wide <= width, `${wide} pixels wide`);
      await close();
    });
  }
}

/** Presses a control of the page as it was at first, and waits until something else is there than before. */
async function hasEffect(page, name) {
  await page.evaluate(() => globalThis.reset());
  await settled(page);
  // Some controls wait for an answer.
  const found = page.waitForFunction((name) => globalThis.mark(name), name, { timeout: 10_000 });
  const kind = await found.then(
    (handle) => handle.jsonValue(),
    () => undefined,
  );
  if (kind === undefined) return false;
  const control = page.locator("[data-pressed]");
  const before = await page.evaluate(() => globalThis.seen());
  const elsewhere = ["download", "filechooser", "popup"].map((event) =>
    page.waitForEvent(event, { timeout: 4000 }).then(
      (what) => (event === "popup" ? what.close() : undefined, true),
      () => false,
    ),
  );
  await control.scrollIntoViewIfNeeded();
  if (kind === "select") {
    const others = await control.evaluate(({ options, value }) =>
      [...options].filter((option) => !option.disabled && option.value !== value).map(({ value }) => value),
    );
    await control.selectOption(others[0]);
  } else if (kind === "number") {
    await control.fill(String(Number(await control.inputValue()) + 1));
    await control.press("Enter");
  } else if (kind === "text") {
    await control.fill("7");
    await control.press("Tab");
  } else if (kind === "keys" || (kind === "radio" && (await control.isChecked()))) {
    await control.press("ArrowRight");
  } else await control.click();
  const changed = page
    .waitForFunction((before) => globalThis.seen() !== before, before, { timeout: 4000 })
    .then(
      () => true,
      () => false,
    );
  return Promise.any(
    [changed, ...elsewhere].map(async (effect) => (await effect) || Promise.reject(new Error())),
  ).catch(() => false);
}

/** In the page: its controls, wherever they are, and all that somebody can see of it. */
function prepare() {
  const calculator = document.querySelector("placement-calculator");
  const start = structuredClone(calculator.asked);
  const all = (root) =>
    [...root.querySelectorAll("*")].flatMap((element) =>
      element.shadowRoot ? [element, ...all(element.shadowRoot)] : [element],
    );
  const open = () => all(document).forEach((element) => element.localName === "details" && (element.open = true));
  const kindOf = (element) => {
    const { localName, type } = element;
    if (element.disabled || element.ariaCurrent || element.checkVisibility() === false) return undefined;
    if (localName === "input")
      return { number: "number", file: "press", checkbox: "press", radio: "radio", range: "keys" }[type] ?? "text";
    if (localName === "textarea") return "text";
    if (localName === "select") return "select";
    if (["button", "a"].includes(localName)) return "press";
    return localName === "canvas" ? "keys" : undefined;
  };
  const label = (element) => {
    const host = element.getRootNode().host;
    const own = element.ariaLabel ?? element.labels?.[0]?.innerText ?? element.innerText ?? "";
    const outer = host?.label ?? host?.ariaLabel ?? host?.innerText?.slice(0, 40) ?? "";
    return `${host?.localName} ${element.localName}.${[...element.classList].join(".")} ${outer} ${own}`
      .replace(/\s+/g, " ")
      .trim();
  };
  globalThis.controls = () => {
    const times = new Map();
    return all(document).flatMap((element) => {
      const kind = kindOf(element);
      if (!kind) return [];
      const name = label(element);
      times.set(name, (times.get(name) ?? 0) + 1);
      return [{ element, kind, name: `${name} ${times.get(name)}` }];
    });
  };
  globalThis.mark = (name) => {
    // The loader folds once its input has been read again.
    open();
    for (const element of all(document)) element.removeAttribute("data-pressed");
    const found = globalThis.controls().find((control) => control.name === name);
    found?.element.setAttribute("data-pressed", "");
    return found?.kind;
  };
  globalThis.reset = () => {
    for (const element of all(document)) if (element.popover) element.togglePopover(false);
    calculator.dispatchEvent(new CustomEvent("state", { detail: structuredClone(start) }));
    for (const element of all(document)) if (element.localName === "topic-table") element.search = "";
    open();
  };
  // What a field holds is no effect of it: the state and the words of the page are.
  globalThis.seen = () =>
    JSON.stringify(calculator.asked) +
    all(document)
      .filter(({ localName }) => !["style", "option", "script"].includes(localName))
      .flatMap((element) => [
        element.ariaPressed,
        element.ariaSort,
        element.matches(":popover-open"),
        ...[...element.childNodes].filter(({ nodeType }) => nodeType === Node.TEXT_NODE).map(({ data }) => data.trim()),
      ])
      .join(" ");
  open();
}
