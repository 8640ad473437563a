// Which of the pasted topics is drawn: a list of them, or a name to type where there are too many for one.
import { LitElement, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { put, selectField, textOf } from "./fields.js";
import { panel } from "./styles.js";
import { count } from "./words.js";

/** Topics that a list has at most. */
const MOST = 50;

@customElement("topic-choice")
export class TopicChoice extends LitElement {
  @property({ attribute: false }) names: readonly string[] = [];
  /** The one that is drawn. */
  @property() drawn = "";
  /** What stands in the field, as long as it is no topic that was chosen. */
  @state() private typed: string | undefined;
  @state() private fault = "";

  static override styles = panel;

  override render() {
    const { names, drawn, typed, fault } = this;
    if (names.length <= MOST) {
      return selectField(
        "Topic",
        drawn,
        names.map((name) => [name, name]),
        (topic) => put(this, { topic }),
      );
    }
    const matches = names.filter((name) => name.includes(typed ?? ""));
    return html`<div class="field">
      <label for="topic">Topic (${count(names.length)} available)</label>
      <input
        id="topic"
        list="topics"
        .value=${live(typed ?? drawn)}
        aria-invalid=${fault !== ""}
        @focus=${({ target }: Event) => (target as HTMLInputElement).select()}
        @input=${(event: Event) => (this.typed = textOf(event))}
        @change=${(event: Event) => this.choose(textOf(event))}
      />
      <datalist id="topics">${matches.slice(0, MOST).map((name) => html`<option value=${name}></option>`)}</datalist>
      ${fault === "" ? nothing : html`<span class="fault" role="alert">${fault}</span>`}
    </div>`;
  }

  private choose(topic: string): void {
    const isKnown = this.names.includes(topic);
    this.fault = isKnown ? "" : `No topic is named "${topic}".`;
    if (!isKnown) return;
    this.typed = undefined;
    put(this, { topic });
  }
}
