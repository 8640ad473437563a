// A text field for a list. Rejected text stays in the field, with the reason.
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { textOf } from "../controls/fields.js";
import { message } from "../state.js";
import { field } from "../controls/styles.js";

@customElement("list-field")
export class ListField extends LitElement {
  @property() label = "";
  @property() placeholder = "";
  @property() value = "";
  /** Takes the items, which commas or spaces separate. Throws to reject them. */
  @property({ attribute: false }) accept: (items: string[]) => void = () => {};
  @state() private fault = "";

  static override styles = field;

  protected override willUpdate(changed: PropertyValues): void {
    if (changed.has("value")) this.fault = "";
  }

  override render(): TemplateResult {
    return html`<div class="field">
      <label for="list">${this.label}</label>
      <input
        id="list"
        spellcheck="false"
        placeholder=${this.placeholder}
        .value=${this.value}
        aria-invalid=${this.fault !== ""}
        @change=${this.changed}
      />
      ${this.fault === "" ? nothing : html`<span class="fault" role="alert">${this.fault}</span>`}
    </div>`;
  }

  private changed(event: Event): void {
    try {
      this.accept(textOf(event).match(/[^\s,]+/g) ?? []);
      this.fault = "";
    } catch (fault) {
      this.fault = message(fault);
    }
  }
}
