// @ts-check
import { init, load } from "podstripe/create";
import "podstripe-elements";
import { placeTopic } from "./place.js";
import { request } from "./request.js";

/** @type {(selector: string) => any} */
const find = (selector) => document.querySelector(selector);
const [form, button, status, warnings, diagram] = ["form", "button", "output", "ul", "podstripe-placement"].map(find);
const fields = () => Object.fromEntries(new FormData(form));

/** @type {{ cluster: import("podstripe/create").Cluster, isLive: boolean } | undefined} */
let loaded;
let isBusy = false;

/** @type {(text: string, placed?: import("podstripe").Placement) => void} */
function show(text, placed) {
  status.value = text;
  diagram.assignment = placed;
  const shown = [...(placed?.notes ?? []), ...(placed?.findings ?? [])].filter(
    ({ code }) => code !== "NO_ISOLATED_PARTITION",
  );
  const isBlocked = shown.some(({ code, severity }) => severity === "error" || code === "TOPIC_EXISTS");
  button.disabled = !placed || !loaded?.isLive || isBlocked;
  warnings.replaceChildren(
    ...shown.map(({ message }) => Object.assign(document.createElement("li"), { textContent: message })),
  );
}

async function refresh() {
  const [{ snapshot, isLive }] = await Promise.all([request("/cluster"), init()]);
  loaded = { cluster: load(snapshot), isLive };
  form.elements.seed.value = crypto.getRandomValues(new Uint32Array(1))[0];
}

function preview() {
  if (!loaded || isBusy) return;
  try {
    const placed = placeTopic(loaded.cluster, fields());
    show(loaded.isLive ? "Preview. Nothing is created yet." : "Preview mode: this is a sample cluster.", placed);
  } catch (error) {
    show(/** @type {Error} */ (error).message);
  }
}

form.addEventListener("input", preview);
form.addEventListener("submit", async (/** @type {Event} */ event) => {
  event.preventDefault();
  [isBusy, button.disabled, status.value] = [true, true, "Creating the topic."];
  try {
    const placed = await request("/topics", { method: "POST", body: JSON.stringify(fields()) });
    // If this fails, the next preview is out of date. The server reads the cluster again in any case.
    await refresh().catch(() => {});
    show(`Created ${placed.topics[0].name}.`, placed);
    button.disabled = true;
  } catch (error) {
    [status.value, button.disabled] = [/** @type {Error} */ (error).message, false];
  }
  isBusy = false;
});
refresh().then(preview, (error) => show(`Cannot read the cluster: ${error.message}`));
