// @ts-check
// Previews the drain of one broker, and downloads its plan. The page changes nothing on the cluster.
import { init, load } from "podstripe";
import "podstripe-elements/plan";
import { request } from "./request.js";

/** @type {(selector: string) => any} */
const find = (selector) => document.querySelector(selector);
const [form, select, button, status, view] = ["form", "select", "button", "output", "podstripe-plan"].map(find);

/** @type {import("podstripe").Cluster} */
let cluster;
/** @type {import("podstripe").Reassigned | undefined} */
let planned;

const fileName = () => `retire-${select.value}.json`;

/** Shows the drain of the chosen broker, or the cluster's health if none is chosen. */
function preview() {
  planned = undefined;
  view.selected = select.value === "" ? [] : [Number(select.value)];
  try {
    if (select.value !== "") planned = cluster.drain(view.selected);
    view.result = planned ?? cluster.audit();
    status.value = advice();
  } catch (error) {
    view.result = undefined;
    status.value = /** @type {Error} */ (error).message;
  }
  button.disabled = !planned || planned.counts.error > 0;
}

function advice() {
  if (!planned) return "Choose a broker in the list or in the picture.";
  if (planned.counts.error > 0) return "This broker cannot be retired yet. Fix the errors below.";
  return `Preview. To move the replicas, download the plan and run: podstripe apply ${fileName()} --bootstrap-server HOST:PORT`;
}

function download() {
  if (!planned) return;
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([cluster.savePlan(planned)], { type: "application/json" }));
  link.download = fileName();
  link.click();
  URL.revokeObjectURL(link.href);
}

async function start() {
  const [{ snapshot }] = await Promise.all([request("/cluster"), init()]);
  cluster = load(snapshot);
  select.append(...cluster.brokers.map(({ id }) => new Option(`Broker ${id}`, String(id))));
  select.addEventListener("change", preview);
  view.addEventListener("selected", (/** @type {CustomEvent<{ broker: number }>} */ { detail }) => {
    select.value = select.value === String(detail.broker) ? "" : detail.broker;
    preview();
  });
  preview();
}

form.addEventListener("submit", (/** @type {Event} */ event) => {
  event.preventDefault();
  download();
});
start().catch((error) => (status.value = `Cannot read the cluster: ${error.message}`));
