// To keep it and to pass it on: a link, the answer on one card, a file, paper.
import { LitElement, css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { textOfFile } from "../arrivals.js";
import { paintCard, type Card } from "./card.js";
import { markdownOf } from "./markdown.js";
import "../controls/copy-button.js";
import { exported, imported } from "./exported.js";
import { change, checkbox } from "../controls/fields.js";
import type { Matrix } from "podstripe-elements/diagram";
import { isSample } from "../my-cluster/sample-names.js";
import { save } from "./saved.js";
import { FIRST, fitsLink, fragmentOf, message, type Cluster, type State } from "../state.js";
import { panel } from "../controls/styles.js";

/** Pixels of a picture for each of the page. */
const SHARP = 2;

const page = (): string => location.href.replace(/#.*/, "");

@customElement("share-panel")
export class SharePanel extends LitElement {
  @property({ attribute: false }) asked: State = FIRST;
  /** What the card says; undefined as long as there is no answer. */
  @property({ attribute: false }) card: Omit<Card, "link"> | undefined;
  /** The picture that it shows. */
  @property({ attribute: false }) matrix: (() => Matrix | null) | undefined;
  /** Returns the cluster with redacted input. */
  @property({ attribute: false }) redact: ((cluster: Cluster) => Promise<Cluster>) | undefined;
  @state() private isRedacted = false;
  /** The inputs that fit a link once they are redacted. */
  @state() private shortened: Cluster["texts"] | undefined;
  @state() private said = "";
  @query("input") private readonly file!: HTMLInputElement;
  @query(".paper") private readonly paper!: HTMLAnchorElement;

  static override styles = [
    panel,
    css`
      #menu {
        inset: 3.2rem max(var(--gutter), 50% - 50rem) auto auto;
        width: min(19rem, 80vw);
        padding: 0.8rem;
        border: 1px solid var(--line);
        border-radius: 8px;
        background: var(--paper);
        box-shadow: 0 0.3rem 1rem #0004;
        color: inherit;
      }
      @media (max-width: 76rem) {
        #menu {
          top: 7rem;
        }
      }
      .paper {
        display: none;
      }
      @media print {
        :host > * {
          display: none;
        }
        .paper {
          display: block;
        }
        .paper canvas {
          width: 100%;
        }
      }
    `,
  ];

  override render() {
    const button = (words: string, clicked: () => void, isThere = true) =>
      html`<button class="button" ?disabled=${!isThere} @click=${clicked}>${words}</button>`;
    const hasCard = this.card !== undefined;
    const { mode, cluster } = this.asked;
    return html`
      <button class="button" popovertarget="menu">Share</button>
      <div id="menu" popover>
        ${mode === "cluster" && !cluster.texts.every(isSample) ? this.disclosure : nothing}
        <div class="row">
          <copy-button words="Copy link" ?disabled=${!this.hasLink} .text=${this.link}></copy-button>
          ${button("Save to file", () => void this.export())} ${button("Open file", () => this.file.click())}
          ${
            this.matrix
              ? html`<copy-button
                    words="Copy card as Markdown"
                    ?disabled=${!hasCard}
                    .text=${this.markdown}
                  ></copy-button>
                  ${button("Save card as SVG", this.svg, hasCard)} ${button("Save card as PNG", this.png, hasCard)}`
              : nothing
          }
        </div>
        <input type="file" accept=".json,application/json" hidden aria-label="File to open" @change=${this.read} />
        <p role="status">${this.said}</p>
      </div>
      <a class="paper" href="./"></a>
    `;
  }

  private get hasLink(): boolean {
    const { mode, cluster } = this.asked;
    return mode === "design" || (this.redacts ? this.shortened === cluster.texts : fitsLink(cluster.texts));
  }

  protected override willUpdate(changed: PropertyValues): void {
    const { texts } = this.asked.cluster;
    const before = (changed.get("asked") as State | undefined) ?? this.asked;
    if (!this.redacts || !(changed.has("isRedacted") || before.cluster.texts !== texts)) return;
    this.shared().then(
      ({ cluster }) => (this.shortened = fitsLink(cluster.texts) ? texts : undefined),
      (fault) => (this.said = message(fault)),
    );
  }

  /** Says what of a real cluster would be shared. */
  private get disclosure() {
    const carriers = this.hasLink
      ? "The link, the saved file and this page's address contain"
      : "The saved file contains";
    return html`<p role="note">
        ${this.hasLink ? "" : "The input is too long for a link."}
        ${
          this.isRedacted
            ? "The link and the saved file keep only broker ids, racks, pods, assignments, sizes and the configs that reports use. Cards and this page's address still show real names."
            : `${carriers} your real cluster as you loaded it, including host names, topic names and configs.`
        }
      </p>
      ${checkbox("Redact hosts, names and configs", this.isRedacted, (isRedacted) => (this.isRedacted = isRedacted))}`;
  }

  private get redacts(): boolean {
    return this.isRedacted && this.asked.mode === "cluster" && !this.asked.cluster.texts.every(isSample);
  }

  private async shared(): Promise<State> {
    const { asked } = this;
    return this.redacts && this.redact ? { ...asked, cluster: await this.redact(asked.cluster) } : asked;
  }

  private async export(): Promise<void> {
    try {
      save("podstripe.json", await exported(await this.shared()));
    } catch (fault) {
      this.said = message(fault);
    }
  }

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener("beforeprint", this.print);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener("beforeprint", this.print);
  }

  private readonly link = async (): Promise<string> => {
    const state = await this.shared();
    if (state.mode === "cluster" && !fitsLink(state.cluster.texts)) {
      throw new Error("the input is too long for a link; save it to a file instead");
    }
    return page() + fragmentOf(state);
  };

  /** A card is painted at once, so its link omits the cluster instead of redacting it. */
  private get cardLink(): string {
    return page() + (this.redacts ? "" : fragmentOf(this.asked));
  }

  private get whole(): Card {
    if (!this.card) throw new Error("there is no result yet");
    return { ...this.card, link: this.cardLink };
  }

  private readonly markdown = (): string => markdownOf(this.whole, this.matrix?.()?.painted);

  private readonly svg = async (): Promise<void> => {
    const { Context } = await import("svgcanvas");
    const matrix = this.matrix?.();
    if (!matrix || !this.card) return;
    const context = paintCard(this.whole, matrix, (width, height) => {
      // In the page's own document, an embedded image would be loaded, which the content security policy forbids.
      const ctx = document.createElement("canvas").getContext("2d");
      const made = new Context({ width, height, ctx, document: document.implementation.createHTMLDocument() });
      return [made, made as unknown as CanvasRenderingContext2D];
    });
    save("podstripe.svg", new Blob([context.getSerializedSvg()], { type: "image/svg+xml" }));
  };

  private readonly png = (): void => {
    this.canvas()?.toBlob((blob) => blob && save("podstripe.png", blob));
  };

  private canvas(): HTMLCanvasElement | undefined {
    const matrix = this.matrix?.();
    if (!matrix || !this.card) return undefined;
    return paintCard(this.whole, matrix, (width, height) => {
      const canvas = document.createElement("canvas");
      [canvas.width, canvas.height] = [SHARP * width, SHARP * height];
      const context = canvas.getContext("2d") as CanvasRenderingContext2D;
      context.scale(SHARP, SHARP);
      return [canvas, context];
    });
  }

  /** Paper is light, whatever the page is. */
  private readonly print = (): void => {
    const { style } = document.documentElement;
    style.colorScheme = "light";
    this.paper.replaceChildren(this.canvas() ?? "");
    // In a PDF a link to the page itself leads nowhere: with a question mark it is another page.
    this.paper.href = this.cardLink.replace("#", "?#");
    style.colorScheme = "";
  };

  private async read(): Promise<void> {
    const file = this.file.files?.[0];
    if (!file) return;
    try {
      change(this, await imported(file.name, await textOfFile(file), this.asked));
      this.said = "";
    } catch (fault) {
      this.said = message(fault);
    }
    this.file.value = "";
  }
}
