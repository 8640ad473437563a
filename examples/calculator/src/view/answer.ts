// The headline, the four figures, and the switch between Today and After.
import { html, nothing, type TemplateResult } from "lit";
import type { OverviewFigure } from "podstripe";
import { figureOf } from "podstripe-elements/data";
import type { Summary } from "../compute/answers/summary.js";
import { withPinToggled, withView } from "../state/edits.js";
import { isEmpty, timeOf, type View } from "../state/state.js";
import { capitalized, counted, stopped } from "../words.js";
import { titleOf } from "./changes/titles.js";
import { segments } from "./controls/fields.js";
import type { Page } from "./page.js";

const EXPLANATIONS: Record<NonNullable<Summary["about"]>, string> = {
  pod: "A canary pod is a group of Kafka brokers, not a Kubernetes pod. It gets each new build of Kafka first, and holds only a few partitions.",
  leader:
    "A leader canary is one broker that gets each new build first, and leads only a few partitions meanwhile. Nothing is copied.",
};

/** The first answer has only the exposure. These figures wait for the full module. */
const PENDING = ["to copy", "time to copy", "fullest disk"].map((label) => figureOf(label, "…", ""));

/** Returns "Today", "After 2 changes" or "After 1 of 2 changes". */
export function timeLabel({ state, answers }: Page, time: View["time"] = timeOf(state)): string {
  if (time === "today") return "Today";
  const steps = answers.planner.get("steps").current;
  const made = steps?.filter((step) => step.made).length ?? state.changes.length;
  return `After ${made < state.changes.length ? `${made} of ` : ""}${counted(state.changes.length, "change")}`;
}

export function answer(page: Page): TemplateResult {
  const { state, answers } = page;
  const shown = answers.summary;
  const hasCluster = !isEmpty(state.cluster);
  const { headline, detail } = wordsOf(page);
  const choose = (time: View["time"]): void => page.set(withView(state, { time }));
  const times = { today: "Today", after: timeLabel(page, "after") };
  const pin = (): void => page.set(withPinToggled(state));
  return html`<section class="answer" aria-label="Result">
    <div class="headline">
      <h2 class="sentence" aria-live="polite">${headline}</h2>
      <p class="faint" aria-live="polite">${detail} ${risksLink(page)}</p>
      ${
        hasCluster
          ? html`<div class="row times">
              ${state.changes.length > 0 ? segments("Time", times, timeOf(state), choose) : html`<b class="tag">Today</b>`}
              <button class="button" title="Keep these figures, to compare other changes with them" @click=${pin}>
                ${state.pinned ? "Unpin" : "Pin"}
              </button>
            </div>`
          : nothing
      }
    </div>
    ${hasCluster && shown ? figures(shown.answer.figures, shown.time, shown.isStale) : nothing} ${pinned(page)}
    ${progress(page)} ${notice(page)}
  </section>`;
}

function wordsOf(page: Page): { headline: string; detail: unknown } {
  const { state, answers } = page;
  if (isEmpty(state.cluster)) {
    return { headline: "Load your cluster.", detail: "It is read in your browser, and never uploaded." };
  }
  const { fault } = answers.planner.get("summary");
  if (fault !== undefined) {
    const retry = html`<button class="link" @click=${() => answers.planner.reset()}>Try again</button>`;
    return {
      headline: "There is no result.",
      detail: html`<span class="fault">${stopped(capitalized(fault))}</span> ${retry}`,
    };
  }
  const summary = answers.summary?.answer;
  if (!summary) return { headline: "Reading the cluster…", detail: "" };
  return { headline: summary.headline, detail: summary.about ? EXPLANATIONS[summary.about] : summary.detail };
}

/** A plan with errors or warnings must not look fine, wherever the risks are on the screen. */
function risksLink(page: Page): unknown {
  const { answers, state } = page;
  const { errors = [], urgent = [] } = answers.planner.get("review").current ?? {};
  if (timeOf(state) === "today") return nothing;
  const show = (): void => page.set(withView(state, { failed: [] }), "#risks");
  if (errors.length > 0)
    return html`<button class="link fault" @click=${show}>The plans have ${counted(errors.length, "error")}.</button>`;
  // The sentence before the link quotes the first risk, unless it explains the canary.
  if (urgent.length <= (answers.summary?.answer.about ? 0 : 1)) return nothing;
  return html`<button class="link" @click=${show}>See ${counted(urgent.length, "risk")}.</button>`;
}

function figures(all: readonly OverviewFigure[], time: View["time"], isStale: boolean): unknown {
  if (all.length === 0) return nothing;
  const figure = ({ label, value, before, detail, severity }: OverviewFigure): TemplateResult =>
    html`<div class=${severity ?? ""}>
      <dt>${capitalized(label)} <span class="when">${before ? "today → after" : whenOf(label, time)}</span></dt>
      <dd class="value">
        ${before ? html`<span class="before">${before} →</span>` : nothing}
        ${value ?? html`<span class="before">unknown</span>`}
      </dd>
      <dd class="faint">${detail}</dd>
    </div>`;
  return html`<dl class="figures ${isStale ? "stale" : ""}">
    ${[...all, ...(all.length === 1 ? PENDING : [])].map(figure)}
  </dl>`;
}

/** A cost belongs to neither time. */
const whenOf = (label: string, time: View["time"]): string => (label.endsWith("to copy") ? "in all" : time);

function pinned({ state, answers }: Page): unknown {
  const { current, fault } = answers.planner.get("pinned");
  if (!state.pinned) return nothing;
  const { changes, cluster } = state.pinned;
  const titles = changes.map((change, at) => titleOf(change, current?.steps[at])).join("; ") || "no changes";
  const brokers = cluster?.kind === "design" ? `${counted(cluster.design.brokers.length, "broker")}; ` : "";
  return html`<div class="pinned" role="group" aria-label="Pinned">
    <p><b>Pinned:</b> ${brokers}${titles} ${fault ? html`<span class="fault">${fault}</span>` : nothing}</p>
    ${current ? figures(current.figures, changes.length > 0 ? "after" : "today", false) : nothing}
  </div>`;
}

function progress({ answers: { planner } }: Page): unknown {
  if (planner.progress === undefined) return nothing;
  return html`<div class="progress row" role="status">
    <span>Working${planner.progress === "" ? "" : `: ${planner.progress}`}</span>
    <progress aria-label="Progress"></progress>
    <button class="button" @click=${() => planner.cancel()}>Cancel</button>
  </div>`;
}

function notice(page: Page): unknown {
  const { faults = [], notes = [], keepAll, isReplanned } = page.ui.notice ?? {};
  if (faults.length + notes.length === 0) return nothing;
  const leave = (act: () => void) => (): void => {
    act();
    page.show({ notice: undefined }, "#paste-box, .times button");
  };
  const removeChanges = (): void => page.set({ ...page.state, changes: [] });
  return html`<div class="notice ${faults.length > 0 ? "error" : ""}" role=${faults.length > 0 ? "alert" : "status"}>
    <div>
      ${faults.map(
        ({ message, excerpt }) =>
          html`<p>${message}</p>
            ${excerpt ? html`<pre tabindex="0">${excerpt}</pre>` : nothing}`,
      )}
      ${notes.map((note) => html`<p>${note}</p>`)}
    </div>
    ${keepAll ? html`<button class="button" @click=${leave(keepAll)}>Keep both</button>` : nothing}
    ${isReplanned ? html`<button class="button" @click=${leave(removeChanges)}>Remove all changes</button>` : nothing}
    <button class="button" @click=${leave(() => {})}>Dismiss</button>
  </div>`;
}
