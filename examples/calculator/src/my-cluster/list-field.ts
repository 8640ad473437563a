// A text field for a list, which applies when typing pauses. Rejected text stays in the field, with the reason.
import { LitElement, html, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { reportEdit, type Draft } from "../controls/draft.js";
import { fieldError } from "../controls/field-error.js";
import { textOf } from "../controls/fields.js";
import { message } from "../state.js";
import { field } from "../controls/styles.js";

/** Milliseconds after the last keystroke at which the text applies. */
const PAUSE = 300;

@customElement("list-field")
export class ListField extends LitElement implements Draft {
  @property() label = "";
  @property() placeholder = "";
  @property() value = "";
  /** What is wrong with the items that were accepted. */
  @property() fault = "";
  /** Takes the items, which commas or spaces separate. Throws to reject them. */
  @property({ attribute: false }) accept: (items: string[]) => void = () => {};
  @state() problem = "";
  @state() private text = "";
  /** Whether the text is the user's. It is not replaced by the value until the user has finished. */
  private isEditing = false;
  private pause: ReturnType<typeof setTimeout> | undefined;

  static override styles = field;

  protected override willUpdate(changed: PropertyValues): void {
    if (changed.has("value") && !this.isEditing) this.discard();
  }

  protected override updated(changed: PropertyValues): void {
    if (changed.has("text") || changed.has("problem")) reportEdit(this);
  }

  discard(): void {
    clearTimeout(this.pause);
    [this.text, this.problem, this.isEditing, this.pause] = [this.value, "", false, undefined];
  }

  override render(): TemplateResult {
    return html`<div class="field">
      <label for="list">${this.label}</label>
      <input
        id="list"
        spellcheck="false"
        placeholder=${this.placeholder}
        .value=${live(this.text)}
        aria-invalid=${this.problem !== ""}
        aria-describedby="hint"
        @input=${this.typed}
        @change=${this.finished}
        @blur=${this.finished}
      />
      ${fieldError("hint", this.problem || this.fault)}
    </div>`;
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearTimeout(this.pause);
  }

  private typed(event: Event): void {
    [this.text, this.isEditing] = [textOf(event), true];
    clearTimeout(this.pause);
    this.pause = setTimeout(() => this.apply(), PAUSE);
  }

  private finished(): void {
    if (this.pause !== undefined) this.apply();
    this.isEditing = false;
  }

  private apply(): void {
    clearTimeout(this.pause);
    this.pause = undefined;
    try {
      this.accept(this.text.match(/[^\s,]+/g) ?? []);
      this.problem = "";
    } catch (fault) {
      this.problem = message(fault);
    }
  }
}
