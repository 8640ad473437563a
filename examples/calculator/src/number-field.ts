// A field for a whole number, with its label, and what is wrong with it.
import { LitElement, html, type PropertyValues } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import "@awesome.me/webawesome/dist/components/number-input/number-input.js";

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
  @query("wa-number-input") private readonly field!: HTMLElementTagNameMap["wa-number-input"];

  override render() {
    return html`<wa-number-input
      label=${this.label}
      hint=${this.isEmpty ? "Enter a number." : this.fault}
      .value=${this.isEmpty ? "" : String(this.value ?? "")}
      min=${this.min}
      step="1"
      size="s"
      @input=${this.typed}
      @change=${() => this.isEmpty || this.value === null || this.tell("set", this.value)}
    ></wa-number-input>`;
  }

  protected override willUpdate(changed: PropertyValues): void {
    if (changed.has("value") && changed.get("value") !== undefined) this.empty(false);
  }

  /** The component has no way to say that its input is invalid to who cannot see it. */
  protected override async updated(): Promise<void> {
    await this.field.updateComplete;
    this.field.input.ariaInvalid = String(this.isEmpty || this.fault !== "");
  }

  private typed(): void {
    const text = this.field.value ?? "";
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
