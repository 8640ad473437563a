// A field for a number, with its label, and what is wrong with it.
import { LitElement, html, type PropertyValues } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { reportEdit, type Draft } from "./draft.js";
import { fieldError } from "./field-error.js";
import { field } from "./styles.js";

/** Dispatches "typed" with each number, and "set" once it is committed. */
@customElement("number-field")
export class NumberField extends LitElement implements Draft {
  @property() label = "";
  /** Null where there is none that says all. */
  @property({ attribute: false }) value: number | null = 0;
  @property({ type: Number }) min = 0;
  /** What an empty field means. With it, the field is optional, and rejects a number below `min`. */
  @property() placeholder = "";
  /** What podstripe says of the number. */
  @property() fault = "";
  @state() problem = "";
  @query("input") private readonly input!: HTMLInputElement;

  static override styles = field;

  override render() {
    return html`<div class="field">
      <label for="number">${this.label}</label>
      <input
        id="number"
        type="number"
        placeholder=${this.placeholder}
        min=${this.min}
        step=${Number.isInteger(this.min) ? "1" : "any"}
        aria-invalid=${this.problem !== "" || this.fault !== ""}
        aria-describedby="hint"
        @input=${this.typed}
        @change=${() => this.problem || this.value === null || this.tell("set")}
      />
      ${fieldError("hint", this.problem || this.fault)}
    </div>`;
  }

  private get entered(): number | null {
    return this.input.value === "" ? null : Number(this.input.value);
  }

  /** Leaves the text alone if it already means the value, such as "0.50". */
  protected override updated(changed: PropertyValues): void {
    if (changed.has("value") && (this.problem || this.entered !== this.value)) this.discard();
  }

  discard(): void {
    this.input.value = String(this.value ?? "");
    if (this.problem) reportEdit(this);
    this.problem = "";
  }

  private typed(): void {
    const { entered, placeholder, min } = this;
    if (entered === null && (!placeholder || this.input.validity.badInput)) this.problem = "Enter a number.";
    else if (placeholder && entered !== null && entered < min) {
      this.problem = `Enter at least ${min}, or leave it empty.`;
    } else {
      [this.problem, this.value] = ["", entered];
      this.tell("typed");
    }
    reportEdit(this);
  }

  private tell(name: string): void {
    this.dispatchEvent(new CustomEvent(name, { detail: this.value }));
  }
}
