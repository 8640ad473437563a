// The card of the cluster: its size, and the form of its kind.
import { html, nothing, type TemplateResult } from "lit";
import type { Inventory } from "../../compute/cluster.js";
import { newChange } from "../../state/changes.js";
import { asDesign, withSample } from "../../state/edits.js";
import { SAMPLES, SAMPLE_NAMES, type SampleName } from "../../state/samples.js";
import { isEmpty } from "../../state/state.js";
import { brokersNamed, counted } from "../../words.js";
import { addChange } from "../changes/list.js";
import { select } from "../controls/fields.js";
import type { Page } from "../page.js";
import { designForm } from "./design.js";
import { inputsForm, missingFacts } from "./inputs.js";

export function clusterCard(page: Page): TemplateResult {
  const { state, ui, answers } = page;
  const { cluster } = state;
  const { last, fault } = answers.planner.get("inventory");
  const inventory = fault === undefined ? last?.answer : undefined;
  const isOpen = ui.editsCluster || isEmpty(cluster);
  const toggle = (): void => {
    page.set(asDesign(state));
    page.show({ editsCluster: cluster.kind === "sample" || !isOpen });
  };
  let label = cluster.kind === "loaded" ? "Inputs" : "Edit";
  if (isOpen && cluster.kind !== "sample") label = "Done";
  return html`<section class="card cluster" aria-labelledby="cluster">
    <div class="head">
      <h2 id="cluster">Cluster ${isEmpty(cluster) ? nothing : html`<span class="when">Today</span>`}</h2>
      ${isEmpty(cluster) ? nothing : html`<button class="link" @click=${toggle}>${label}</button>`}
    </div>
    ${cluster.kind === "sample" ? sampleField(page, cluster.name) : nothing}
    ${isEmpty(cluster) ? nothing : html`<p class="size">${inventory ? sizeOf(inventory, cluster.kind === "sample") : ""}</p>`}
    ${assumedRule(page, inventory)} ${inventory?.hasPlan ? planOfInputs(page) : nothing}
    ${cluster.kind === "loaded" && inventory ? missingFacts(inventory) : nothing}
    ${cluster.kind === "design" && isOpen ? designForm(page, cluster.design) : nothing}
    ${cluster.kind === "loaded" && isOpen ? inputsForm(page, cluster) : nothing}
  </section>`;
}

/** A sample's title already has its brokers. */
function sizeOf({ brokers, racks, topics, partitions }: Inventory, isSample: boolean): string {
  const machines = counted(brokers, "broker") + (racks > 0 ? ` in ${counted(racks, "rack")}` : "");
  if (topics === null || partitions === null) return machines;
  return `${isSample ? "" : `${machines}, `}${counted(topics, "topic")}, ${counted(partitions, "partition")}`;
}

function sampleField(page: Page, name: SampleName): TemplateResult {
  const choose = (own: string): void => {
    page.set(withSample(page.state, own as SampleName));
    page.show({ open: 0, selected: [] });
  };
  return select("Sample", new Map(SAMPLE_NAMES.map((own) => [own, SAMPLES[own].title])), name, choose);
}

function assumedRule(page: Page, inventory: Inventory | undefined): unknown {
  if (!inventory?.assumed) return nothing;
  const { interval, brokers } = inventory.assumed;
  const remove = (): void =>
    page.set({ ...page.state, cluster: { ...page.state.cluster, assumed: null } }, ".cluster .link");
  return html`<p>
    The link assumes a canary pod on ${brokersNamed(brokers)}, with interval ${interval}.
    <button class="link" @click=${remove}>Remove the rule</button>
  </p>`;
}

/** Versions 1 to 6 kept a pasted plan among the inputs. */
function planOfInputs(page: Page): unknown {
  if (page.state.changes.some((change) => change.kind === "plan" && change.text === null)) return nothing;
  const add = (): void => addChange(page, newChange("plan", { text: null }));
  return html`<p>The link also has a plan. <button class="link" @click=${add}>Add it as a change</button></p>`;
}
