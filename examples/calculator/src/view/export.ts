// The export of all plans. It is enabled only for results that match the screen.
import { html, nothing, type TemplateResult } from "lit";
import { save } from "../sharing/saved.js";
import type { Pace } from "../state/state.js";
import { keyOf } from "../state/text.js";
import { capitalized, counted, messageOf, stopped } from "../words.js";
import { amountField, checkbox, countField } from "./controls/fields.js";
import type { Page } from "./page.js";

const ARCHIVE = "podstripe-plan.zip";

export function exportCard(page: Page): unknown {
  const { state, ui, answers } = page;
  if (state.changes.length === 0) return nothing;
  const plans = answers.planner.get("steps").last?.answer.filter(({ made }) => made?.hasPlan).length;
  let label = "Export";
  if (plans !== undefined) label = plans > 0 ? `Export ${counted(plans, "plan")}` : "Export the summary";
  if (state.cluster.kind === "design") label = "Export the summary and settings";

  const errors = answers.planner.get("review").last?.answer.errors ?? [];
  // The consent is for these errors of these changes to this cluster only.
  const subject = keyOf([state.cluster, state.changes, errors]);
  const consent = (isAccepted: boolean): void => page.show({ accepted: isAccepted ? subject : undefined });
  const needsConsent = errors.length > 0 && state.cluster.kind !== "design";
  const obstacle = obstacleOf(page) ?? (needsConsent && ui.accepted !== subject ? "" : undefined);
  return html`<section class="card export" aria-label="Export">
    ${needsConsent ? errors.slice(0, 3).map(({ change, text }) => html`<p class="fault">Change ${change}: ${stopped(text)}</p>`) : nothing}
    ${needsConsent ? checkbox(`Export despite ${counted(errors.length, "error")}`, ui.accepted === subject, consent) : nothing}
    <button
      class="button primary"
      aria-disabled=${obstacle !== undefined}
      @click=${() => obstacle === undefined && void download(page)}
    >
      ${label}
    </button>
    <p class="faint" role="status">${ui.exported || obstacle || hintOf(page, plans)}</p>
    <details>
      <summary>Throttle and batches</summary>
      ${paceFields(page)}
    </details>
  </section>`;
}

/** Returns why nothing can be exported now. The reason is empty if it will pass by itself. */
function obstacleOf({ answers: { planner }, hasInvalidField, hasPendingField }: Page): string | undefined {
  if (hasPendingField) return "";
  if (hasInvalidField) return "Correct the marked field first.";
  const steps = planner.get("steps").current;
  const stuck = steps?.findIndex(({ made }) => !made) ?? -1;
  if (stuck >= 0) return `Complete or remove change ${stuck + 1} first.`;
  return steps && planner.get("review").current ? undefined : "";
}

function hintOf({ state, answers }: Page, plans: number | undefined): string {
  if (state.cluster.kind === "design") return "A design has no plans. Load your cluster to get them.";
  // While a change is being planned, the count is that of the earlier changes.
  if (plans === 0 && answers.planner.get("steps").current) return "These changes need no plan.";
  return "One zip: the plans in order, their rollbacks, and the commands.";
}

async function download(page: Page): Promise<void> {
  const { cluster, changes, pace } = page.state;
  try {
    const question = { cluster, changes, pace, withBatches: page.ui.withBatches };
    save(ARCHIVE, await page.answers.planner.call("archive", question));
    page.show({ exported: `Saved ${ARCHIVE}. Start with its README.txt.` });
  } catch (fault) {
    page.show({ exported: `Nothing was exported. ${capitalized(messageOf(fault))}.` });
  }
}

function paceFields(page: Page): TemplateResult {
  const { pace } = page.state;
  const edit = (part: Partial<Pace>): void => page.set({ ...page.state, pace: { ...page.state.pace, ...part } });
  return html`<div class="fields">
      ${amountField("Throttle (MB/s)", pace.throttle, 1e6, "none", (throttle) => edit({ throttle }))}
      ${countField("Copies per broker at once", pace.perBroker, (perBroker) => edit({ perBroker }), { empty: "no limit" })}
    </div>
    ${pace.throttle === null ? html`<p class="warned">Kafka's tool can then saturate the network. apply uses its default.</p>` : nothing}
    ${
      pace.perBroker === null
        ? nothing
        : checkbox("Add batches for kafka-reassign-partitions", page.ui.withBatches, (withBatches) =>
            page.show({ withBatches }),
          )
    }`;
}
