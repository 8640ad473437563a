// Step 4: the zip file and the command. Everything here comes from the current, validated plan.
import { html, nothing, type TemplateResult } from "lit";
import "../controls/copy-button.js";
import { optionalField } from "../controls/fields.js";
import type { Inventory } from "../analysis/inventory.js";
import type { Host } from "../mode.js";
import { save } from "../sharing/saved.js";
import type { PlanOptions } from "../state.js";
import { wordsOf } from "../tasks/task.js";
import { counted } from "../controls/words.js";
import type { Query } from "../workers/query.js";
import { PUBLISH, type Settings } from "./archive.js";
import type { Consent } from "./consent.js";
import { planSummary } from "./plan-summary.js";

const MEGABYTE = 1_000_000;

export function exportStep(
  host: Host,
  query: Query<"mended">,
  { listsTopics, isPublished }: Inventory,
  consent: Consent,
): TemplateResult {
  if (!listsTopics)
    return html`<p class="side">
      A plan needs the current topics. Add the output of kafka-topics --describe in step 1.
    </p>`;
  const { plan } = host.asked.cluster;
  const choose = (part: Partial<PlanOptions>): void => host.change({ plan: { ...plan, ...part } });
  const shown = query.fault ? undefined : query.answer?.files;
  const verdict = shown && query.answer?.verdict;
  const settings = query.fault ? undefined : query.answer?.settings;
  const isCurrent = query.current !== undefined && !host.isIncomplete;
  const moves = verdict && isCurrent && consent.allows(verdict) ? shown : undefined;
  const copy = (words: string, text: () => string | Promise<string> | undefined): TemplateResult =>
    html`<copy-button words=${words} ?disabled=${!moves} .text=${text}></copy-button>`;
  const throttle = (rate: number): void => choose({ throttle: rate === 0 ? "" : String(Math.round(rate * MEGABYTE)) });
  return html`<section class="card export side" aria-labelledby="export">
      <h2 id="export">Export the plan</h2>
      <div class="fields">
        ${optionalField("Throttle (MB/s)", Number(plan.throttle) / MEGABYTE, "no throttle", throttle, { min: 0.001, wrong: query.fault })}
        ${optionalField("New replicas per broker per batch", plan.perBroker, "no batches", (perBroker) => choose({ perBroker }), { wrong: query.fault })}
      </div>
      ${verdict ? consent.render(verdict) : nothing}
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
                ${shown.batches > 0 ? `${counted(shown.batches, "batch", "batches")} with rollbacks,` : ""} and a README
                with the commands for Kafka's own tool. Unpack it, then run:
              </p>
              <pre tabindex="0" role="region" aria-label="Command">${host.isIncomplete ? "" : shown.command}</pre>
              ${copy("Copy command", () => moves?.command)}
              ${plan.throttle === "" ? html`<p class="warned">Without a throttle, copying can saturate the brokers' network.</p>` : nothing}`
          : nothing
      }
      ${settings && !query.answer?.moves ? settingsButtons(settings, !isCurrent) : nothing}
      ${settings ? publishing(isPublished, query.answer?.replacesRule) : nothing}
      ${shown && !settings && query.answer?.isolated ? html`<p class="warned">The zip has no pods.json or podstripe.toml, because this pod does not work. Step 2 says why.</p>` : nothing}
    </section>
    <section class="plan below ${shown && !query.current ? "pending" : ""}" aria-labelledby="plan">
      <h2 id="plan">${wordsOf(host.asked.cluster).plan}</h2>
      ${planSummary(host, query)}
    </section>`;
}

function publishing(isPublished: boolean, replacesRule = false): unknown {
  if (replacesRule) {
    return html`<p class="warned" role="note">
      The cluster has published another rule, and <code>apply</code> rejects a plan that differs from it. First run
      <code>${PUBLISH}</code> beside the two settings files. That replaces the rule for every operator.
    </p>`;
  }
  return isPublished
    ? nothing
    : html`<p class="faint">
        To make other operators and consoles follow this rule, run <code>${PUBLISH}</code> beside the two settings
        files.
      </p>`;
}

/** Without moves there is no zip, but the commands still need the settings. */
const settingsButtons = (settings: Settings, isPending: boolean): TemplateResult =>
  html`<div class="row">
    ${Object.entries(settings).map(
      ([name, text]) =>
        html`<button class="button" ?disabled=${isPending} @click=${() => save(name, text)}>Save ${name}</button>`,
    )}
  </div>`;
