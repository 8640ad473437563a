// What pods are for, in three steps: each sets the picture below to what it speaks of.
import { LitElement, css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { change } from "../controls/fields.js";
import { STEPS, isSetting } from "./presets.js";
import { EXAMPLE, type Setting } from "../state.js";
import { panel } from "../controls/styles.js";

/** The page that explains this one: the documentation's site has both, other servers this one alone. */
const DOCS = location.pathname.includes("/calculator/app/") ? "../../../calculator.html" : undefined;

@customElement("first-steps")
export class FirstSteps extends LitElement {
  @property({ attribute: false }) setting: Setting = EXAMPLE;

  static override styles = [
    panel,
    css`
      ol {
        display: flex;
        flex-wrap: wrap;
        gap: 0.4rem;
        margin: 0;
        padding: 0;
        list-style: none;
      }
      li {
        margin: 0;
      }
      button {
        padding: 0.3rem 0.8rem;
        border: 1px solid var(--line);
        border-radius: 1rem;
        background: none;
        color: inherit;
        font: inherit;
        font-size: 0.9rem;
        cursor: pointer;
      }
      button[aria-current] {
        border-color: var(--accent);
        background: var(--tint);
      }
      button:focus-visible {
        outline: 2px solid var(--accent);
        outline-offset: 1px;
      }
      a {
        color: var(--accent);
      }
      p {
        max-width: 46rem;
        min-height: 2.9em;
        margin: 0.5rem 0 0;
      }
    `,
  ];

  override render() {
    const shown = STEPS.find(({ setting }) => isSetting(this.setting, setting));
    return html`<ol aria-label="Introduction to pods">
        ${STEPS.map(
          ({ name, setting }, at) =>
            html`<li>
              <button
                aria-current=${shown?.name === name ? "step" : nothing}
                @click=${() => change(this, { design: setting })}
              >
                ${at + 1}. ${name}
              </button>
            </li>`,
        )}
      </ol>
      <p aria-live="polite">
        ${shown?.words ?? "A three-step tour of a six-broker cluster. Each step updates the diagram."}
        ${
          shown === STEPS.at(-1)
            ? html`This design comes from
                <a href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-1095" target="_blank">KIP-1095</a>.`
            : nothing
        }
        ${DOCS ? html`<a href=${DOCS} target="_blank">Calculator documentation</a>` : nothing}
      </p>`;
  }
}
