// The card beside the open canary change: the chart of intervals, the alternatives, and the fields of the rule.
import { html, nothing, type TemplateResult } from "lit";
import { keyed } from "lit/directives/keyed.js";
import type { RecommendedChoice } from "podstripe";
import type { Advice } from "../../compute/answers/advice.js";
import { INTERNAL_TOPICS } from "../../compute/wording.js";
import type { Exempt } from "../../state/fields.js";
import { brokersNamed, capitalized, count, counted } from "../../words.js";
import "../chart/interval-chart.js";
import { toCopy, type Point } from "../chart/points.js";
import { checkbox, countField, idsField, textField } from "../controls/fields.js";
import { itemsOf } from "../controls/parsing.js";
import type { Page } from "../page.js";
import { adviceOf, editPod, isLeader, isSelected, selectChoice, selectionOf } from "./canary.js";
import { formOf, type Form } from "./form.js";

const TRADEOFFS: Record<RecommendedChoice["tradeoff"], string> = {
  current: "The current pod",
  evenLoad: "Best overall",
  mostTopics: "More topics covered",
  fewestBytes: "Less to copy",
  spareBroker: "A spare broker",
  lowestExposure: "Lower exposure",
};

export function podChoices(page: Page): unknown {
  const at = page.ui.open ?? -1;
  const change = page.state.changes[at];
  if (change?.kind !== "canary") return nothing;
  const form = formOf(page, at, change);
  const advice = adviceOf(form);
  const { fault, current } = page.answers.planner.get("advice");
  const interval = selectionOf(form).interval ?? advice?.choices[0]?.interval ?? 10;
  const limit = change.maxExposure ?? advice?.maxExposurePercent ?? 10;
  return keyed(
    at,
    html`<section class="card" aria-labelledby="pods">
      <h2 id="pods">
        ${isLeader(form) ? "Or choose a pod" : "Choose the pod"} <span class="when">Change ${at + 1}</span>
      </h2>
      <p class="faint">
        With an interval of ${interval}, 1 in ${interval} partitions of each topic moves into the pod, and all others
        move out. A topic with fewer partitions has none there, so the canary does not test it.
      </p>
      ${fault === undefined ? nothing : html`<p class="fault">No recommendation: ${fault}.</p>`}
      <div class="halves">
        <div class=${current === undefined ? "stale" : ""}>
          ${advice?.obstacle ? html`<p class="warned">No pod works: ${advice.obstacle}.</p>` : nothing}
          ${advice ? chart(form, advice) : nothing}
        </div>
        <div>
          <div class="stack">${advice?.choices.map((choice) => alternative(form, choice))}</div>
          <div class="fields">
            ${countField("Highest exposure to suggest (%)", limit, (maxExposure) => form.edit({ maxExposure }), { max: 100 })}
          </div>
          <h3>Or set it yourself</h3>
          ${ruleFields(form)}
        </div>
      </div>
    </section>`,
  );
}

function chart(form: Form<"canary">, advice: Advice): unknown {
  if (!advice.grid.some(({ obstacle }) => obstacle === null || obstacle === "exposure")) return nothing;
  const selected = ({
    detail: {
      interval,
      choices: [offered],
    },
  }: CustomEvent<Point>): void => {
    if (offered) selectChoice(form, offered);
    else form.edit({ way: "pod", brokers: null, size: null, interval });
  };
  const interval = isLeader(form) ? 0 : (selectionOf(form).interval ?? 0);
  return html`<interval-chart .found=${advice} .interval=${interval} @selected=${selected}></interval-chart>`;
}

function alternative(form: Form<"canary">, choice: RecommendedChoice): TemplateResult {
  const { tradeoff, podBrokers, interval, after, coverage, drawback } = choice;
  return html`<button
    class="choice"
    aria-pressed=${isSelected(form, choice)}
    @click=${() => selectChoice(form, choice)}
  >
    <b>${TRADEOFFS[tradeoff]}</b>
    <span>${capitalized(brokersNamed(podBrokers))}, interval ${interval}</span>
    <span class="faint">
      ${after.partitions.percent}% exposed, ${toCopy(choice)} to copy, ${count(coverage.topics.part)} of
      ${counted(coverage.topics.whole, "topic")} tested${drawback ? `; but ${drawback}` : ""}
    </span>
  </button>`;
}

function ruleFields(form: Form<"canary">): TemplateResult {
  const { change, step, edit } = form;
  const { brokers, interval, exempt: own } = selectionOf(form);
  const exempt = own ?? { topics: [], prefixes: [], internal: true };
  const editExempt = (part: Partial<Exempt>): void => editPod(form, { exempt: { ...exempt, ...part } });
  const names = [...exempt.topics, ...exempt.prefixes.map((prefix) => `${prefix}*`)].join(", ");
  const acceptNames = (text: string): void => {
    const items = itemsOf(text);
    if (items.some((item) => item === "*" || item.slice(0, -1).includes("*")))
      throw new Error("Only a prefix can end in *.");
    const prefixes = items.filter((item) => item.endsWith("*")).map((item) => item.slice(0, -1));
    editExempt({ topics: items.filter((item) => !item.endsWith("*")), prefixes });
  };
  // Without the exemption, the plan would skip the internal topics and leave them on the wrong brokers.
  const editInternal = (internal: boolean): void =>
    editPod(form, { exempt: { ...exempt, internal }, internalTopics: !internal });
  return html`<div class="fields">
      ${idsField("Brokers in the pod", brokers ?? [], step?.brokers ?? [], (ids) => editPod(form, { brokers: ids, size: null }))}
      ${countField("Canary interval", interval, (value) => editPod(form, { interval: value }), { empty: "recommended" })}
      <div class="wide">
        ${textField("Topics to keep out of the pod", names, acceptNames, { placeholder: "such as payments, billing.*" })}
      </div>
    </div>
    ${checkbox("Keep Kafka's internal topics out of the pod", exempt.internal, editInternal)}
    ${exempt.internal ? nothing : checkbox(INTERNAL_TOPICS, change.internalTopics, (internalTopics) => edit({ internalTopics }))}`;
}
