// To keep it and to pass it on: a link, the answer on one card, a file, paper.
import { LitElement, css, html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import "@awesome.me/webawesome/dist/components/button/button.js";
import { Context } from "svgcanvas";
import { textOfFile } from "./arrivals.js";
import { paintCard, type Card } from "./card.js";
import { markdownOf } from "./markdown.js";
import "./copy-button.js";
import { exported, imported } from "./exported.js";
import { change } from "./fields.js";
import type { Matrix } from "../../../bindings-wasm/elements/src/matrix.js";
import { save } from "./saved.js";
import { FIRST, fragmentOf, isLinked, message, type State } from "./state.js";
import { panel } from "./styles.js";

/** Pixels of a picture for each of the page. */
const SHARP = 2;

@customElement("share-panel")
export class SharePanel extends LitElement {
  @property({ attribute: false }) asked: State = FIRST;
  /** What the card says; undefined as long as there is no answer. */
  @property({ attribute: false }) card: Omit<Card, "link"> | undefined;
  /** The picture that it shows. */
  @property({ attribute: false }) matrix: (() => Matrix | null) | undefined;
  @state() private said = "";
  @query("input") private readonly file!: HTMLInputElement;
  @query(".paper") private readonly paper!: HTMLAnchorElement;

  static override styles = [
    panel,
    css`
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
      html`<wa-button size="s" appearance="outlined" ?disabled=${!isThere} @click=${clicked}>${words}</wa-button>`;
    const hasCard = this.card !== undefined;
    return html`
      <h2>Share and export</h2>
      <div class="row">
        <copy-button words="Copy link" .text=${this.link}></copy-button>
        <copy-button words="Copy card as Markdown" .text=${this.markdown}></copy-button>
        ${button("Save card as SVG", this.svg, hasCard)} ${button("Save card as PNG", this.png, hasCard)}
        ${button("Export", async () => save("podstripe.json", await exported(this.asked)))}
        ${button("Import", () => this.file.click())}
      </div>
      <input type="file" accept=".json,application/json" hidden aria-label="File to import" @change=${this.read} />
      ${isLinked(this.asked) ? nothing : html`<p class="faint">The input is too long for a link. Use Export to include it.</p>`}
      <p role="status">${this.said}</p>
      <a class="paper" href="./"></a>
    `;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener("beforeprint", this.print);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener("beforeprint", this.print);
  }

  /** The address of this page with all of the state. */
  private readonly link = (): string => location.href.replace(/#.*/, "") + fragmentOf(this.asked);

  private get whole(): Card {
    if (!this.card) throw new Error("there is no result yet");
    return { ...this.card, link: this.link() };
  }

  private readonly markdown = (): string => markdownOf(this.whole, this.matrix?.()?.painted);

  private readonly svg = (): void => {
    const matrix = this.matrix?.();
    if (!matrix || !this.card) return;
    const context = paintCard(this.whole, matrix, (width, height) => {
      const made = new Context({ width, height, document });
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
    this.paper.href = this.link().replace("#", "?#");
    style.colorScheme = "";
  };

  private async read(): Promise<void> {
    const file = this.file.files?.[0];
    if (!file) return;
    try {
      change(this, await imported(file.name, await textOfFile(file)));
      this.said = "";
    } catch (fault) {
      this.said = message(fault);
    }
    this.file.value = "";
  }
}
