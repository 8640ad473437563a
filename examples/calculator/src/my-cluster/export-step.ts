// Step 4: the zip file and the command. Everything here comes from the current, validated plan.
import { html, nothing, type TemplateResult } from "lit";
import "../controls/copy-button.js";
import { checkbox, optionalField } from "../controls/fields.js";
import type { Inventory } from "../analysis/inventory.js";
import type { Host } from "../mode.js";
import { save } from "../sharing/saved.js";
import type { PlanOptions } from "../state.js";
import { counted } from "../controls/words.js";
import type { Query } from "../workers/query.js";
import type { Settings } from "./archive.js";
import { planSummary } from "./plan-summary.js";

const MEGABYTE = 1_000_000;

/** The errors that the user has accepted. It is not part of the state, so a link or file cannot carry it. */
export interface Consent {
  errors?: string;
}

export function exportStep(
  host: Host,
  query: Query<"mended">,
  { topics }: Inventory,
  consent: Consent,
): TemplateResult {
  if (topics.length === 0)
    return html`<p>A plan needs the current topics. Add the output of kafka-topics --describe in step 1.</p>`;
  const { plan } = host.asked.cluster;
  const choose = (part: Partial<PlanOptions>): void => host.change({ plan: { ...plan, ...part } });
  const shown = query.fault ? undefined : query.answer?.moves;
  const settings = query.fault ? undefined : query.answer?.settings;
  const errors = shown?.errors ?? [];
  const isAccepted = errors.length === 0 || consent.errors === errors.join();
  const accept = (isChecked: boolean): void => {
    consent.errors = isChecked ? errors.join() : undefined;
    host.requestUpdate();
  };
  const moves = isAccepted ? query.current?.moves : undefined;
  const copy = (words: string, text: () => string | Promise<string> | undefined): TemplateResult =>
    html`<copy-button words=${words} ?disabled=${!moves} .text=${text}></copy-button>`;
  const throttle = (rate: number): void => choose({ throttle: rate === 0 ? "" : String(Math.round(rate * MEGABYTE)) });
  return html`<section class="card export" aria-labelledby="export">
      <h2 id="export">Export the plan</h2>
      <div class="fields">
        ${optionalField("Throttle (MB/s)", Number(plan.throttle) / MEGABYTE, "none", throttle)}
        ${optionalField("New replicas per broker per batch", plan.perBroker, "no batches", (perBroker) => choose({ perBroker }))}
      </div>
      ${
        errors.length > 0
          ? html`<div class="errors">
              <p class="fault" role="alert">The plan has errors: ${errors.join("; ")}.</p>
              ${checkbox("Export it despite the errors", isAccepted, accept)}
            </div>`
          : nothing
      }
      ${
        shown
          ? html`<div class="row">
                <button
                  class="button primary"
                  ?disabled=${!moves}
                  @click=${() => moves && save("podstripe-plan.zip", moves.archive)}
                >
                  Download podstripe-plan.zip
                </button>
                ${copy("Copy plan", () => moves?.plan.text())} ${copy("Copy rollback", () => moves?.rollback.text())}
              </div>
              <p class="faint">
                The zip has plan.json, rollback.json, ${settings ? "pods.json, podstripe.toml," : ""}
                ${shown.batches > 0 ? `${counted(shown.batches, "batch", "batches")} with their rollbacks,` : ""} and a
                README with the commands for Kafka's own tool. Unpack it, then run:
              </p>
              <pre tabindex="0" role="region" aria-label="Command">${shown.command}</pre>
              ${copy("Copy command", () => moves?.command)}
              ${shown.costs.throttle === null ? html`<p class="warned">Without a throttle, copying can saturate the brokers' network.</p>` : nothing}`
          : nothing
      }
      ${settings && !shown ? settingsButtons(settings, !query.current) : nothing}
      ${shown && !settings ? html`<p class="warned">The zip has no pods.json or podstripe.toml, because this pod does not work. Step 2 says why.</p>` : nothing}
    </section>
    <section class="plan ${shown && !query.current ? "pending" : ""}" aria-labelledby="plan">
      <h2 id="plan">Plan with the fewest moves</h2>
      ${planSummary(host, query)}
    </section>`;
}

/** Without moves there is no zip, but the commands still need the settings. */
const settingsButtons = (settings: Settings, isPending: boolean): TemplateResult =>
  html`<div class="row">
    ${Object.entries(settings).map(
      ([name, text]) =>
        html`<button class="button" ?disabled=${isPending} @click=${() => save(name, text)}>Save ${name}</button>`,
    )}
  </div>`;
