// A field for a whole number, with its label, and what is wrong with it.
import { LitElement, html, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { field } from "./styles.js";

/** Says "typed" with each number, "set" once it is committed, and "emptied" with whether it is, so that nobody takes the old for new. */
@customElement("number-field")
export class NumberField extends LitElement {
  @property() label = "";
  /** Null where there is none that says all. */
  @property({ attribute: false }) value: number | null = 0;
  @property({ type: Number }) min = 0;
  /** What podstripe says of the number. */
  @property() fault = "";
  @state() private isEmpty = false;

  static override styles = field;

  override render() {
    const hint = this.isEmpty ? "Enter a number." : this.fault;
    return html`<div class="field">
      <label for="number">${this.label}</label>
      <input
        id="number"
        type="number"
        .value=${this.isEmpty ? "" : String(this.value ?? "")}
        min=${this.min}
        step="1"
        aria-invalid=${hint !== ""}
        aria-describedby="hint"
        @input=${this.typed}
        @change=${() => this.isEmpty || this.value === null || this.tell("set", this.value)}
      />
      <span id="hint" class="fault" ?hidden=${hint === "" || !this.isEmpty}>${hint}</span>
    </div>`;
  }

  protected override willUpdate(changed: PropertyValues): void {
    if (changed.has("value") && changed.get("value") !== undefined) this.empty(false);
  }

  private typed({ target }: Event): void {
    const text = (target as HTMLInputElement).value;
    this.empty(text === "");
    if (text === "") return;
    this.value = Number(text);
    this.tell("typed", this.value);
  }

  private empty(isEmpty: boolean): void {
    if (this.isEmpty === isEmpty) return;
    this.isEmpty = isEmpty;
    this.tell("emptied", { label: this.label, isEmpty });
  }

  private tell(name: string, detail: unknown): void {
    this.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
  }
}
