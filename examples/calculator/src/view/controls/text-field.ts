// A labelled field whose text is applied when typing pauses. Rejected text stays in it, with the reason.
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { messageOf } from "../../words.js";

/** Milliseconds after the last keystroke at which the text is applied. */
const PAUSE = 300;

let fields = 0;

/** Dispatches a bubbling `validity` event when its problem or `isPending` changes. */
@customElement("text-field")
export class TextField extends LitElement {
  @property() label = "";
  @property() value = "";
  @property() placeholder = "";
  @property() kind: "text" | "numeric" | "decimal" | "lines" = "text";
  /** The id of a datalist. */
  @property() suggestions = "";
  /** Applies the text. It throws, or returns a promise that rejects, to reject it. */
  @property({ attribute: false }) accept: (text: string) => void | Promise<void> = () => {};
  /** Why the text was not applied, or an empty string. */
  @state() problem = "";
  /** Whether `accept` has yet to finish. */
  @state() isPending = false;
  @state() private text = "";
  /** Whether the text is the user's. The value does not replace it until the field loses the focus. */
  private isEditing = false;
  private pause: ReturnType<typeof setTimeout> | undefined;
  private readonly controlId = `field-${(fields += 1)}`;

  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  protected override willUpdate(changed: PropertyValues): void {
    if (changed.has("value") && !this.isEditing) this.discard();
  }

  protected override updated(changed: PropertyValues): void {
    const hasChanged = changed.get("problem") !== undefined || changed.get("isPending") !== undefined;
    if (hasChanged) this.dispatchEvent(new Event("validity", { bubbles: true }));
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearTimeout(this.pause);
    if (this.problem !== "" || this.isPending)
      document.querySelector("placement-calculator")?.dispatchEvent(new Event("validity"));
  }

  /** Replaces the text with the value. */
  discard(): void {
    clearTimeout(this.pause);
    this.pause = undefined;
    this.text = this.value;
    this.problem = "";
    this.isPending = false;
    this.isEditing = false;
  }

  override render(): TemplateResult {
    const { controlId: id, problem } = this;
    const control =
      this.kind === "lines"
        ? html`<textarea
            id=${id}
            rows="2"
            autocomplete="off"
            spellcheck="false"
            placeholder=${this.placeholder}
            .value=${live(this.text)}
          ></textarea>`
        : html`<input
            id=${id}
            inputmode=${this.kind}
            autocomplete="off"
            spellcheck="false"
            list=${this.suggestions || nothing}
            placeholder=${this.placeholder}
            aria-invalid=${problem !== ""}
            aria-describedby=${problem === "" ? nothing : `${id}-problem`}
            .value=${live(this.text)}
          />`;
    return html`<div class="field" @input=${this.typed} @change=${this.flush} @focusout=${this.left}>
      <label for=${id}>${this.label}</label>
      ${control}
      ${problem === "" ? nothing : html`<span id="${id}-problem" class="fault" role="alert">${problem}</span>`}
    </div>`;
  }

  private typed({ target }: Event): void {
    this.text = (target as HTMLInputElement).value;
    this.isEditing = true;
    clearTimeout(this.pause);
    this.pause = setTimeout(() => void this.flush(), PAUSE);
  }

  private left(): void {
    void this.flush();
    this.isEditing = false;
  }

  /** Applies text that is waiting for the pause. */
  private async flush(): Promise<void> {
    if (this.pause === undefined) return;
    clearTimeout(this.pause);
    this.pause = undefined;
    const { text } = this;
    let problem = "";
    try {
      const applied = this.accept(text);
      this.isPending = applied instanceof Promise;
      if (this.isPending) await applied;
    } catch (fault) {
      problem = messageOf(fault);
    }
    // Newer text has its own result.
    if (this.text !== text && this.isEditing) return;
    this.problem = problem;
    this.isPending = false;
  }
}
