// Form fields, as all panels use them, and how panels say what was changed.
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import { fieldError } from "./field-error.js";
import { faultOf, type Wrong } from "./labels.js";
import "./number-field.js";
import type { Cluster, Setting, State } from "../state.js";

interface Options {
  min?: number;
  /** The form's error, which the field shows if it has the field's label. */
  wrong?: Wrong | undefined;
  /** Hears of a number once it is committed, not of each keystroke. */
  isBuilder?: boolean;
  /** The id of a datalist. */
  suggestions?: string;
}

/** A whole number: `changed` hears of each one that is typed; what it may be is for podstripe to judge. */
export const numberField = (
  label: string,
  value: number | null,
  changed: (value: number) => void,
  { min = 0, wrong, isBuilder = false }: Options = {},
) =>
  html`<number-field
    label=${label}
    .value=${value}
    min=${min}
    fault=${faultOf(label, wrong)}
    @typed=${({ detail }: CustomEvent<number>) => isBuilder || changed(detail)}
    @set=${({ detail }: CustomEvent<number>) => isBuilder && changed(detail)}
  ></number-field>`;

/** The same with a slider over the numbers that are wanted most. */
export const sliderField = (
  label: string,
  value: number,
  numbers: readonly number[],
  changed: (value: number) => void,
  options: Options = {},
) => {
  const at = numbers.findIndex((number) => number >= value);
  return html`<div class="slid">
    ${numberField(label, value, changed, { min: numbers[0] ?? 0, ...options })}
    <input
      type="range"
      aria-label="${label}, slider"
      aria-valuetext=${value}
      min="0"
      max=${numbers.length - 1}
      .value=${live(String(at < 0 ? numbers.length - 1 : at))}
      @input=${(event: Event) => changed(numbers[Number(textOf(event))] ?? value)}
    />
  </div>`;
};

/** A line of text. */
export const textField = (
  label: string,
  value: string,
  changed: (value: string) => void,
  { wrong, suggestions }: Options = {},
) =>
  html`<div class="field">
    <label for=${idOf(label)}>${label}</label>
    <input
      id=${idOf(label)}
      .value=${live(value)}
      aria-invalid=${faultOf(label, wrong) !== ""}
      aria-describedby="${idOf(label)}-error"
      list=${suggestions ?? nothing}
      autocomplete="off"
      spellcheck="false"
      @input=${(event: Event) => changed(textOf(event))}
    />
    ${fieldError(`${idOf(label)}-error`, faultOf(label, wrong))}
  </div>`;

/** One of some values, each with its words. `others` is said where the value is none of them. */
export const selectField = (
  label: string,
  value: string,
  options: readonly (readonly [value: string, words: string])[],
  changed: (value: string) => void,
  others = "other",
) => {
  const isKnown = options.some(([own]) => own === value);
  return html`<div class="field">
    <label for=${idOf(label)}>${label}</label>
    <select id=${idOf(label)} .value=${live(isKnown ? value : "")} @change=${(event: Event) => changed(textOf(event))}>
      ${isKnown ? nothing : html`<option value="" disabled selected>${others}</option>`}
      ${options.map(([own, words]) => html`<option value=${own} ?selected=${own === value}>${words}</option>`)}
    </select>
  </div>`;
};

/** A positive number that may be left empty, which is reported as 0. `empty` says what that means. */
export const optionalField = (
  label: string,
  value: number,
  empty: string,
  changed: (value: number) => void,
  { min = 1, wrong }: Options = {},
) =>
  html`<number-field
    label=${label}
    .value=${value || null}
    min=${min}
    placeholder=${empty}
    fault=${faultOf(label, wrong)}
    @typed=${({ detail }: CustomEvent<number | null>) => changed(detail ?? 0)}
  ></number-field>`;

export const checkbox = (label: string, isChecked: boolean, changed: (isChecked: boolean) => void) =>
  html`<label class="check">
    <input
      type="checkbox"
      .checked=${live(isChecked)}
      @change=${({ target }: Event) => changed((target as HTMLInputElement).checked)}
    />
    ${label}
  </label>`;

const idOf = (label: string): string => label.toLowerCase().replaceAll(/\W+/g, "-");

/** What stands in the field of an event. */
export const textOf = ({ target }: Event): string => (target as HTMLInputElement).value;

const tell = (of: HTMLElement, name: string, detail: unknown): boolean =>
  of.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));

/** A part of the state is to be another one. */
export const change = (of: HTMLElement, part: Partial<State>): boolean => tell(of, "state", part);

/** The same of the mode that is shown. */
export const put = (of: HTMLElement, part: Partial<Setting> | Partial<Cluster>): boolean => tell(of, "setting", part);

export { breaks } from "podstripe-elements/diagram";
