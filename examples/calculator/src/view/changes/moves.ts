// The forms of the changes that move replicas, apart from the canary.
import { html, nothing, type TemplateResult } from "lit";
import type { StepView } from "../../compute/answers/steps.js";
import { BYTES_ONLY, INTERNAL_TOPICS, PARTIAL } from "../../compute/wording.js";
import { newChange, type Change } from "../../state/changes.js";
import { MOST_BROKERS } from "../../state/design.js";
import { withChangeEdited } from "../../state/edits.js";
import { capitalized, messageOf, stopped } from "../../words.js";
import { checkbox, countField, diskField, filePicker, idsField, select, textField } from "../controls/fields.js";
import { newIdsOf } from "../controls/parsing.js";
import type { Page } from "../page.js";
import type { Form } from "./form.js";

/** The option is offered only once podstripe has advised it. */
export function partialOption(
  isPartial: boolean,
  step: StepView | undefined,
  edit: (part: { partial: boolean }) => void,
): unknown {
  const isAdvised = step?.obstacle?.message.includes(PARTIAL);
  return isPartial || isAdvised ? checkbox(PARTIAL, isPartial, (partial) => edit({ partial })) : nothing;
}

export function addForm({ change, step, edit }: Form<"add">): TemplateResult {
  const namesOf = (kind: "rack" | "pod"): string[] =>
    [...new Set(step?.brokers.flatMap((own) => own[kind] ?? []))].sort();
  const acceptIds = (text: string): void => {
    const ids = newIdsOf(text);
    edit(ids.length > 0 ? { brokers: ids, count: ids.length } : { brokers: null });
  };
  const pods = new Map([["", "automatic"], ...namesOf("pod").map((name) => [name, name] as const)]);
  return html`<div class="fields">
      ${countField("Number of brokers", change.count, (count) => edit({ count, brokers: null }), { max: MOST_BROKERS })}
      ${textField("Their ids", change.brokers?.join(", ") ?? "", acceptIds, { placeholder: "the next free" })}
      ${diskField("Disk size (TB)", change.diskBytes, "like the others", (diskBytes) => edit({ diskBytes }))}
      ${textField("Rack or zone", change.rack, (rack) => edit({ rack: rack.trim() }), { placeholder: "spread evenly", suggestions: "rack-names" })}
      ${pods.size > 1 ? select("Pod", pods, change.pod, (pod) => edit({ pod })) : nothing}
    </div>
    <datalist id="rack-names">${namesOf("rack").map((name) => html`<option value=${name}></option>`)}</datalist>
    ${checkbox("Move replicas onto them", change.fill, (fill) => edit({ fill }))}
    ${change.fill ? checkbox(INTERNAL_TOPICS, change.internalTopics, (internalTopics) => edit({ internalTopics })) : nothing}`;
}

export function retireForm({ change, step, edit }: Form<"retire">): TemplateResult {
  return html`${idsField("Brokers to retire", change.brokers, step?.brokers ?? [], (brokers) => edit({ brokers }))}
  ${partialOption(change.partial, step, edit)}`;
}

export function rebalanceForm({ change, step, edit }: Form<"rebalance">): TemplateResult {
  return html`${countField("Most replicas to move", change.maxMoves, (maxMoves) => edit({ maxMoves }), { empty: "no limit" })}
  ${checkbox(BYTES_ONLY, change.bytesOnly, (bytesOnly) => edit({ bytesOnly }))}
  ${checkbox(INTERNAL_TOPICS, change.internalTopics, (internalTopics) => edit({ internalTopics }))}
  ${partialOption(change.partial, step, edit)}`;
}

/** The change that has replaced each edited one. By the time that a text is read, its change may be edited or moved. */
const successors = new WeakMap<Change, Change>();

/** The text may have other lines, so only its plan enters the state. */
async function acceptPlan(page: Page, change: Change, typed: string): Promise<void> {
  const text = await page.answers.planner.call("reducedPlan", typed).catch((cause) => {
    throw new Error(stopped(capitalized(messageOf(cause))), { cause });
  });
  let current = change;
  while (!page.state.changes.includes(current)) {
    const next = successors.get(current);
    if (!next) return;
    current = next;
  }
  const edited = newChange("plan", { text });
  successors.set(current, edited);
  page.set(withChangeEdited(page.state, page.state.changes.indexOf(current), edited));
}

export function planForm({ page, change, edit }: Form<"plan">): TemplateResult {
  const { text } = change;
  if (typeof text !== "string") {
    return html`<p>
      ${text ? text.name : "The plan among the inputs"}
      <button class="link" @click=${() => edit({ text: "" })}>Replace</button>
    </p>`;
  }
  const placeholder = '{"version": 1, "partitions": […]}';
  return html`${textField("A reassignment plan from any tool", text, (own) => acceptPlan(page, change, own), { kind: "lines", placeholder })}
  ${filePicker(page, "Add a plan from a file")}`;
}
