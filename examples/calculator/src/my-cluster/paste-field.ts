// Where texts of Kafka's tools go, what each was taken for, or the line where it is wrong.
import { LitElement, css, html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { textOfFile, textOfWords } from "../arrivals.js";
import { put, textOf } from "../controls/fields.js";
import type { Entry } from "../analysis/inventory.js";
import { EMPTY, message, type Text } from "../state.js";
import { panel } from "../controls/styles.js";
import { count } from "../controls/words.js";

@customElement("paste-field")
export class PasteField extends LitElement {
  @property({ attribute: false }) texts: readonly Text[] = [];
  /** What each text was taken for, once that is known. */
  @property({ attribute: false }) entries: readonly (Entry | undefined)[] = [];
  /** Why texts or a file were not read. */
  @property() fault = "";
  /** What is typed, or mended, and was not added yet. */
  @state() private draft = "";
  @query("textarea") private readonly field!: HTMLTextAreaElement;

  static override styles = [
    panel,
    css`
      pre {
        margin: 0.3rem 0;
        padding: 0.4rem 0.6rem;
        overflow-x: auto;
        border-left: 3px solid var(--broken);
        font-size: 0.8rem;
      }
      ol {
        margin: 0.6rem 0;
        padding: 0;
        list-style: none;
      }
      li {
        margin-bottom: 0.5rem;
        font-size: 0.9rem;
        padding-left: 0.6rem;
        border-left: 3px solid var(--line);
      }
      textarea {
        resize: vertical;
        font-family: ui-monospace, monospace;
        font-size: 0.75rem;
      }
      input[type="file"] {
        max-width: 100%;
        font-size: 0.8rem;
      }
    `,
  ];

  override render() {
    return html`
      <div class="field">
        <label for="texts">Paste the output of Kafka's tools</label>
        <textarea
          id="texts"
          rows="4"
          spellcheck="false"
          aria-describedby="kinds"
          .value=${live(this.draft)}
          @input=${(event: Event) => (this.draft = textOf(event))}
        ></textarea>
        <span id="kinds" class="faint">
          kafka-topics --describe, api-versions, list-endpoints, kcat -L, log-dirs, plans, podstripe snapshot,
          pods.json, podstripe.toml, an exported zip
        </span>
      </div>
      ${
        this.draft.trim() === ""
          ? nothing
          : html`<p class="row">
              <button class="button" @click=${this.add}>Add input</button>
            </p>`
      }
      <div class="field">
        <label for="files">Or choose files, or drop them on the page</label>
        <input id="files" type="file" multiple @change=${this.chosen} />
      </div>
      ${this.fault === "" ? nothing : html`<p class="fault" role="alert">${this.fault}</p>`}
      ${
        this.texts.length === 0
          ? nothing
          : html`<div role="status">
              <ol aria-label="Inputs">
                ${this.texts.map((text, at) => this.item(text, at))}
              </ol>
            </div>`
      }
      ${this.texts.length > 0 ? html`<button class="plain" @click=${() => put(this, EMPTY)}>Remove all</button>` : nothing}
    `;
  }

  private item(text: Text, at: number) {
    const entry = this.entries[at];
    const name = typeof text === "string" ? "" : `${text.name} (${count(text.size)} bytes)`;
    const remove = html`<button class="plain" aria-label="Remove input ${at + 1}" @click=${() => this.drop(at)}>
      Remove
    </button>`;
    if (!entry) return html`<li>${name} ${this.fault === "" ? "is being parsed" : "was not parsed"}. ${remove}</li>`;
    if (entry.fault) return html`<li>${this.wrong(entry.fault, text, at)} ${remove}</li>`;
    return html`<li>
      <b>${entry.what}</b> ${name} ${remove} ${entry.notes.map((note) => html`<p class="faint">${note}</p>`)}
    </li>`;
  }

  /** What is wrong, and the line where it is. */
  private wrong({ message, line, excerpt }: NonNullable<Entry["fault"]>, text: Text, at: number) {
    return html`<p class="fault">${message}</p>
      ${
        line === undefined || !excerpt
          ? nothing
          : html`<pre aria-label="line ${line}">
${excerpt.words}
${" ".repeat(excerpt.caret)}^</pre>`
      }
      ${
        typeof text === "string"
          ? html`<button class="plain" @click=${() => void this.mend(text, at, line ?? 1)}>
              ${line === undefined ? "Edit" : `Edit line ${line}`}
            </button>`
          : nothing
      }`;
  }

  /** Puts a text back into the field, its faulty line selected. */
  private async mend(text: string, at: number, line: number): Promise<void> {
    this.draft = text;
    this.drop(at);
    await this.updateComplete;
    const before = text.split("\n", line - 1).reduce((sum, own) => sum + own.length + 1, 0);
    const end = text.indexOf("\n", before);
    this.field.focus();
    this.field.setSelectionRange(before, end < 0 ? text.length : end);
  }

  private drop(at: number): void {
    put(this, { texts: this.texts.filter((_, other) => other !== at) });
  }

  private add(): void {
    void textOfWords(this.draft).then((text) => this.arrived([text]));
    this.draft = "";
  }

  private chosen({ target }: Event): void {
    const input = target as HTMLInputElement;
    Promise.all([...(input.files ?? [])].map(textOfFile)).then(
      (texts) => this.arrived(texts),
      (fault) => (this.fault = message(fault)),
    );
    input.value = "";
  }

  private arrived(texts: readonly Text[]): void {
    this.dispatchEvent(new CustomEvent("arrived", { detail: texts, bubbles: true, composed: true }));
  }
}
