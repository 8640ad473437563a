// The controls of all forms.
import { html, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import type { Broker } from "podstripe";
import { takeFiles } from "../arrivals.js";
import type { Page } from "../page.js";
import { amountOf, countOf, idsOf } from "./parsing.js";
import "./text-field.js";
import type { TextField } from "./text-field.js";

type Options = Partial<Pick<TextField, "kind" | "placeholder" | "suggestions">>;

export const valueOf = ({ target }: Event): string => (target as HTMLInputElement).value;

/** `accept` may throw to reject the text. */
export function textField(
  label: string,
  value: string,
  accept: (text: string) => void | Promise<void>,
  options: Options = {},
): TemplateResult {
  const { kind = "text", placeholder = "", suggestions = "" } = options;
  return html`<text-field
    .label=${label}
    .value=${value}
    .accept=${accept}
    .kind=${kind}
    .placeholder=${placeholder}
    .suggestions=${suggestions}
  ></text-field>`;
}

interface Range {
  min?: number;
  max?: number;
}

/** A whole number. With `empty`, which says what that means, the field may be left empty. */
export function countField(label: string, value: number, edit: (value: number) => void, range?: Range): TemplateResult;
export function countField(
  label: string,
  value: number | null,
  edit: (value: number | null) => void,
  range: Range & { empty: string },
): TemplateResult;
export function countField(
  label: string,
  value: number | null,
  edit: (value: never) => void,
  range: Range & { empty?: string } = {},
): TemplateResult {
  const { min = 1, max = 2 ** 31 - 1, empty } = range;
  const accept = (text: string): void => edit((empty && text.trim() === "" ? null : countOf(text, min, max)) as never);
  return textField(label, String(value ?? ""), accept, { kind: "numeric", placeholder: empty });
}

/** A size or a rate in bytes, which is shown in `unit`s and may be left empty. */
export const amountField = (
  label: string,
  bytes: number | null,
  unit: number,
  empty: string,
  edit: (bytes: number | null) => void,
  max?: number,
): TemplateResult =>
  textField(label, bytes === null ? "" : String(bytes / unit), (text) => edit(amountOf(text, unit, max)), {
    kind: "decimal",
    placeholder: empty,
  });

/** A larger size was most likely meant in GB. */
const MOST_TERABYTES = 500;

export const diskField = (
  label: string,
  bytes: number | null,
  empty: string,
  edit: (bytes: number | null) => void,
): TemplateResult => amountField(label, bytes, 1e12, empty, edit, MOST_TERABYTES);

export const idsField = (
  label: string,
  ids: readonly number[],
  brokers: readonly Broker[],
  edit: (ids: number[]) => void,
): TemplateResult =>
  textField(label, ids.join(", "), (text) => edit(idsOf(text, brokers)), { placeholder: "such as 4, 10-12" });

export const checkbox = (label: string, isChecked: boolean, edit: (isChecked: boolean) => void): TemplateResult =>
  html`<label class="check">
    <input
      type="checkbox"
      .checked=${live(isChecked)}
      @change=${({ target }: Event) => edit((target as HTMLInputElement).checked)}
    />
    ${label}
  </label>`;

/** `options` has the label of each value. */
export function select(
  label: string,
  options: ReadonlyMap<string, string>,
  value: string,
  edit: (value: string) => void,
): TemplateResult {
  const option = ([own, words]: [string, string]): TemplateResult =>
    html`<option value=${own} .selected=${live(own === value)}>${words}</option>`;
  return html`<label class="field">
    <span>${label}</span>
    <select aria-label=${label} @change=${(event: Event) => edit(valueOf(event))}>
      ${[...options].map(option)}
    </select>
  </label>`;
}

/** A row of buttons of which one is pressed. */
export function segments<Value extends string>(
  label: string,
  options: Record<Value, string>,
  value: Value,
  choose: (value: Value) => void,
): TemplateResult {
  const button = (own: Value): TemplateResult =>
    html`<button aria-pressed=${own === value} @click=${() => own === value || choose(own)}>${options[own]}</button>`;
  return html`<div class="segments" role="group" aria-label=${label}>
    ${(Object.keys(options) as Value[]).map(button)}
  </div>`;
}

/** A slider over the given values only. `shown` is its value in words. */
export function slider(
  label: string,
  shown: string,
  value: number,
  offered: readonly number[],
  edit: (value: number) => void,
): TemplateResult {
  const values = [...new Set([...offered, value])].sort((left, right) => left - right);
  return html`<label class="slider">
    <span>${label}</span> <b>${shown}</b>
    <input
      type="range"
      aria-label=${label}
      aria-valuetext=${shown}
      max=${values.length - 1}
      ?disabled=${values.length === 1}
      .value=${live(String(values.indexOf(value)))}
      @input=${(event: Event) => edit(values[Number(valueOf(event))] ?? value)}
    />
  </label>`;
}

export function filePicker(page: Page, label: string): TemplateResult {
  const chosen = ({ target }: Event): void => {
    const input = target as HTMLInputElement;
    void takeFiles(page, [...(input.files ?? [])]);
    input.value = "";
  };
  return html`<label class="button file">${label}<input type="file" multiple @change=${chosen} /></label>`;
}
