// The form of a loaded cluster: the box for inputs, what each was read as, and what is missing.
import { html, nothing, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import type { Fact, Inventory } from "../../compute/cluster.js";
import { withInputs } from "../../state/edits.js";
import type { Input, Loaded } from "../../state/state.js";
import { capitalized } from "../../words.js";
import { PASTE_BOX, takeText } from "../arrivals.js";
import { countField, diskField, filePicker, valueOf } from "../controls/fields.js";
import type { Page } from "../page.js";

const MISSING: Record<Fact, string> = {
  topics: "Topics are unknown: load the output of kafka-topics --describe.",
  brokers: "Racks are unknown: load the output of kafka-broker-api-versions.",
  sizes: "Sizes are unknown: load the output of kafka-log-dirs.",
};

export const missingFacts = ({ missing }: Inventory): unknown =>
  missing.map((fact) => html`<p class="warned">${MISSING[fact]}</p>`);

export function inputsForm(page: Page, cluster: Loaded): TemplateResult {
  const { draft } = page.ui;
  const inventory = page.answers.planner.get("inventory");
  const add = (): void => {
    page.show({}, `#${PASTE_BOX}`);
    void takeText(page, draft);
  };
  return html`<div class="field">
      <label for=${PASTE_BOX}>Paste a snapshot, or the output of Kafka's tools</label>
      <textarea
        id=${PASTE_BOX}
        rows="2"
        autocomplete="off"
        spellcheck="false"
        .value=${live(draft)}
        @input=${(event: Event) => page.show({ draft: valueOf(event) })}
      ></textarea>
    </div>
    <div class="row">
      ${draft.trim() === "" ? nothing : html`<button class="button primary" @click=${add}>Load this text</button>`}
      ${filePicker(page, "Choose files")} <span class="faint">or drop them on the page</span>
    </div>
    ${
      cluster.inputs.length > 0
        ? html`<ol class="inputs" aria-label="Inputs">
            ${cluster.inputs.map((input, at) => item(page, cluster, input, inventory.current?.inputs[at]))}
          </ol>`
        : nothing
    }
    ${assumptions(page, cluster, inventory.last?.answer)}`;
}

/** Returns the fields for the facts that no input shows. */
function assumptions(page: Page, cluster: Loaded, inventory: Inventory | undefined): unknown[] {
  const edit = (part: Partial<Loaded>): void => page.set({ ...page.state, cluster: { ...cluster, ...part } });
  const minIsrField = (): TemplateResult =>
    countField("min.insync.replicas, where no input shows it", cluster.minIsr, (minIsr) => edit({ minIsr }), {
      empty: "unknown",
    });
  const sizeField = (): TemplateResult =>
    diskField("Size of each disk (TB)", cluster.diskBytes, "unknown", (diskBytes) => edit({ diskBytes }));
  return [
    cluster.minIsr !== null || inventory?.lacksMinIsr ? minIsrField() : nothing,
    cluster.diskBytes !== null || inventory?.lacksDiskSize ? sizeField() : nothing,
  ];
}

function item(
  page: Page,
  { inputs }: Loaded,
  input: Input,
  read: Inventory["inputs"][number] | undefined,
): TemplateResult {
  const remove = (): void =>
    page.set(
      withInputs(
        page.state,
        inputs.filter((own) => own !== input),
      ),
      `#${PASTE_BOX}`,
    );
  return html`<li>
    <span>
      <b>${input.name}</b>
      ${read?.fault === undefined ? capitalized(read?.what ?? "") : html`<span class="fault">Ignored: ${read.fault}</span>`}
    </span>
    <button class="icon" aria-label="Remove input ${inputs.indexOf(input) + 1}" title="Remove" @click=${remove}>
      ✕
    </button>
  </li>`;
}
