// The picture with its controls: the brokers or one topic, and a failure to look at.
import { html, nothing, type TemplateResult } from "lit";
import type { Broker } from "podstripe";
import { withView } from "../../state/edits.js";
import type { View } from "../../state/state.js";
import { brokersNamed } from "../../words.js";
import { segments, select, textField } from "../controls/fields.js";
import type { Page } from "../page.js";
import { brokerPicture } from "./brokers.js";
import { diagrams } from "./diagrams.js";

export const TOPIC_LIST = "topic-names";
/** Browsers get slow with more suggestions. */
const MOST_SUGGESTIONS = 5000;

const PICTURES: Record<View["picture"], string> = { brokers: "Brokers", partitions: "Partitions" };

export function picture(page: Page): TemplateResult {
  const { state, answers } = page;
  const shown = answers.picture;
  const edit = (part: Partial<View>): void => page.set(withView(page.state, part));
  let content: unknown = nothing;
  if (shown?.answer.load) content = brokerPicture(page, shown.answer);
  else if (shown) content = diagrams(page, shown.answer);
  return html`<section class="card picture" aria-label="Picture">
    <div class="row controls">
      ${segments("Picture", PICTURES, state.view.picture, (own) => edit({ picture: own }))}
      ${state.view.picture === "partitions" ? topicField(page) : nothing}
      ${failureField(page, shown?.answer.brokers ?? [])}
    </div>
    <div class="canvas ${shown?.isStale ? "stale" : ""}">${content}</div>
  </section>`;
}

function topicField(page: Page): TemplateResult {
  const { answers } = page;
  const accept = (text: string): void => {
    const topic = text.trim();
    const names = answers.planner.get("topicNames").current;
    if (topic !== "" && names && !names.includes(topic)) throw new Error("No such topic.");
    page.set(withView(page.state, { topic }));
  };
  const placeholder = answers.picture?.answer.partitions?.topic;
  return suggesting(page, textField("Topic", page.state.view.topic, accept, { suggestions: TOPIC_LIST, placeholder }));
}

/** The names of the topics are fetched only once a field needs them. */
export const suggesting = (page: Page, field: TemplateResult): TemplateResult =>
  html`<div class="topic" @focusin=${() => page.show({ suggestsTopics: true })}>${field}</div>`;

export function topicSuggestions({ answers }: Page): TemplateResult {
  const names = answers.planner.get("topicNames").last?.answer.slice(0, MOST_SUGGESTIONS) ?? [];
  return html`<datalist id=${TOPIC_LIST}>${names.map((name) => html`<option value=${name}></option>`)}</datalist>`;
}

/** Offers the racks and the pods. Single brokers are selected in the picture. */
function failureField(page: Page, brokers: readonly Broker[]): TemplateResult {
  const options = new Map([["", "nothing"]]);
  for (const kind of ["rack", "pod"] as const) {
    const names = [...new Set(brokers.flatMap((broker) => broker[kind] ?? []))].sort();
    for (const name of names) {
      const key = brokers
        .filter((broker) => broker[kind] === name)
        .map(({ id }) => id)
        .sort((left, right) => left - right)
        .join();
      if (!options.has(key)) options.set(key, `${kind} ${name}`);
    }
  }
  const { failed } = page.state.view;
  const known = failed.filter((id) => brokers.some((broker) => broker.id === id));
  if (!options.has(known.join())) options.set(known.join(), brokersNamed(known));
  const edit = (key: string): void =>
    page.set(withView(page.state, { failed: key === "" ? [] : key.split(",").map(Number) }));
  return html`<div class="failure ${known.length > 0 ? "failing" : ""}">
    ${select("What if this fails?", options, known.join(), edit)}
  </div>`;
}
