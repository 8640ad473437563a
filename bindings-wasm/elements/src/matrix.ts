// The picture: a row for each broker, a column for each partition.
//
// Names are buttons beside the canvas, so that a keyboard and a screen reader have them; the cells are drawn. The frame
// around the cell that is looked at is an element of its own: looking draws nothing anew.
import { LitElement, css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { coloursOf, samples, type Colours } from "./colours.js";
import { EMPTY, type Grid } from "./grid.js";
import { BARRED, HEAD, columnOf, heightOf, highOf, type Sheet, type Window } from "./layout.js";
import { SIGNS, type Drawn, type SignName } from "./legend.js";
import { linesOf } from "./lines.js";
import { memo } from "./memo.js";
import { paint } from "./picture.js";
import "./placement-names.js";
import "./placement-map.js";
import { styled } from "./styled.js";
import { wordsAt, type Cell } from "./cell-words.js";

/** What part of the window's height the rows have: the sentence, the words and the legend are seen with them. */
const PART = 0.55;
/** Partitions beyond which a part of them can be looked at. */
const STRIPPED = 400;
/** Milliseconds after which a page that was scrolled stands. */
const SCROLLING = 300;
/** The least that is shown of them. */
const LEAST = 20;

@customElement("podstripe-matrix")
export class Matrix extends LitElement {
  @property({ attribute: false }) grid: Grid = EMPTY;
  /** Why the replicas of a partition are there, as far as that is known. */
  @property({ attribute: false }) why: { partition: number; words: readonly string[] } | undefined;
  /** The share of the window's height that the rows may have. */
  @property({ attribute: false }) windowShare: number | undefined;
  @state() private window: Window = { from: 0, shown: 0 };
  @state() private cell: Cell | undefined;
  /** The path of the band that is open. */
  @state() private open: readonly string[] = [];
  @state() private windowHeight = innerHeight;
  /** What was drawn last: the legend explains it. */
  @state() private drawn: Drawn = new Set();
  /** Pixels of the canvas, as it was laid out last. */
  @state() private width = 0;
  /** The width of the element, with the names. */
  @state() private outerWidth = 0;

  static override styles = css`
    :host {
      display: block;
    }
    .frame {
      display: grid;
      grid-template-columns: max-content minmax(0, 1fr);
    }
    podstripe-map {
      grid-column: 2;
    }
    .axis {
      color: var(--faint);
      font-size: 0.75rem;
      font-weight: 600;
      line-height: 1.2;
    }
    /* Sits directly above the names, beside the partition numbers. */
    .axis.rows {
      grid-column: 1;
      padding-inline: 0.5em;
      text-align: end;
      translate: 0 ${HEAD - 2}px;
    }
    .canvas {
      position: relative;
      overflow: hidden;
    }
    canvas {
      display: block;
      width: 100%;
      touch-action: pan-y;
    }
    canvas:focus-visible {
      outline: 2px solid var(--accent);
      outline-offset: -2px;
    }
    .cell {
      position: absolute;
      box-sizing: border-box;
      border: 2px solid var(--accent);
      border-radius: 2px;
      pointer-events: none;
    }
    .legend {
      display: flex;
      flex-wrap: wrap;
      gap: 0 1.2rem;
      margin-bottom: 0.3rem;
      font-size: 0.85rem;
    }
    .legend b {
      font-weight: 400;
    }
    .legend .filled {
      padding: 0 0.2em;
    }
    /* As high for few words as for many: what is below does not jump while the pointer moves. */
    output {
      display: grid;
      align-content: safe end;
      overflow: auto;
      height: 2.9em;
      margin-bottom: 0.3rem;
      font-size: 0.9rem;
      line-height: 1.45;
    }
    output.hint {
      color: var(--faint);
    }
    @media (max-width: 44rem) {
      output {
        height: 4.35em;
      }
    }
  `;

  private get partitions(): number {
    return this.grid.partitions.length;
  }

  override render() {
    const { grid, window, cell, partitions, sheet } = this;
    return html`
      ${this.samples}
      <output part="words ${cell ? "" : "hint"}" aria-live="polite" class=${cell ? "" : "hint"}
        >${cell ? this.words : this.hint}</output
      >
      <div class="legend" part="legend" aria-hidden="true">${this.legend}</div>
      <div class="frame">
        ${
          partitions > STRIPPED
            ? html`<podstripe-map
                .partitions=${grid.partitions}
                .window=${window}
                @moved=${({ detail }: CustomEvent<number>) => this.show(detail, window.shown)}
              ></podstripe-map>`
            : nothing
        }
        <span class="axis rows">${this.open.length === 0 ? "Broker" : ""}</span>
        <span class="axis">Partition</span>
        <podstripe-names
          .lines=${sheet.lines}
          .high=${sheet.high}
          .width=${this.outerWidth}
          .open=${this.open}
          .broken=${grid.broken}
          @opened=${({ detail }: CustomEvent<readonly string[]>) => this.opens(detail)}
        ></podstripe-names>
        <div class="canvas">
          <canvas
            tabindex="0"
            role="img"
            aria-label="${partitions} partitions on ${grid.rows.length} brokers. Use the arrow keys to move between replicas, plus and minus to zoom, and Enter to expand a band."
            @click=${this.clicked}
            @pointerdown=${this.touched}
            @pointermove=${this.hovered}
            @pointerup=${this.left}
            @pointercancel=${this.left}
            @pointerleave=${this.left}
            @wheel=${this.wheeled}
            @keydown=${this.pressed}
          ></canvas>
          ${cell ? html`<div class="cell" ${styled(this.frame(cell))}></div>` : nothing}
        </div>
      </div>
    `;
  }

  private get hint(): string {
    const bands = this.sheet.lines.some(({ brokers }) => brokers.length > 1) ? " Click a band to expand it." : "";
    return `Click a broker, rack or pod to simulate its failure. Hover over a partition for details.${bands}`;
  }

  private get legend() {
    const signs = (Object.keys(SIGNS) as SignName[]).filter((name) => this.drawn.has(name));
    const zoom = this.partitions > STRIPPED ? html`<span>zoom: wheel, pinch, + or -</span>` : nothing;
    return html`${signs.map((name) => {
      const { glyph, words, colour, isFilled } = { isFilled: false, ...SIGNS[name] };
      const style = {
        color: `var(${isFilled ? "--paper" : colour})`,
        ...(isFilled && { background: `var(${colour})` }),
      };
      return html`<span><b class=${isFilled ? "filled" : ""} ${styled(style)}>${glyph}</b> ${words}</span>`;
    })}${zoom}`;
  }

  protected override willUpdate(changed: PropertyValues): void {
    const before = changed.get("grid") as Grid | undefined;
    if (!changed.has("grid")) return;
    const { partitions } = this;
    if (before?.partitions.length !== partitions) this.window = { from: 0, shown: partitions };
    if (this.cell && (this.cell.column >= partitions || this.cell.row >= this.sheet.lines.length)) this.look(undefined);
  }

  protected override updated(changed: PropertyValues): void {
    this.measure();
    // The names render after this element, and longer ones make the canvas narrower.
    void this.renderRoot.querySelector<LitElement>("podstripe-names")?.updateComplete.then(() => this.measure());
    if (
      changed.has("grid") ||
      changed.has("window") ||
      changed.has("width") ||
      changed.has("open") ||
      changed.has("windowHeight") ||
      changed.has("windowShare")
    )
      this.draw();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.resized.observe(this);
    this.scheme.addEventListener("change", this.redraw);
    this.themed.observe(document.documentElement, { attributes: true });
    addEventListener("scroll", this.noticed, { passive: true });
    addEventListener("resize", this.fitted);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.resized.disconnect();
    this.scheme.removeEventListener("change", this.redraw);
    this.themed.disconnect();
    removeEventListener("scroll", this.noticed);
    removeEventListener("resize", this.fitted);
  }

  /** When the page was scrolled last. */
  private scrolled = -SCROLLING;
  private readonly noticed = ({ timeStamp }: Event): void => {
    this.scrolled = timeStamp;
  };

  private readonly fitted = (): void => {
    this.windowHeight = innerHeight;
  };
  private readonly redraw = (): void => this.draw();
  private readonly resized = new ResizeObserver(() => this.measure());
  /** Pages switch their colours by a class or an attribute there. */
  private readonly themed = new MutationObserver(this.redraw);
  private readonly scheme = matchMedia("(prefers-color-scheme: dark)");

  private get canvas(): HTMLCanvasElement | null {
    return this.renderRoot.querySelector("canvas");
  }

  private measure(): void {
    this.width = this.canvas?.clientWidth ?? 0;
    this.outerWidth = this.clientWidth;
  }

  private readonly samples = samples();

  /** How wide a column is. */
  private get wide(): number {
    return columnOf(this.width, this.window.shown);
  }

  private readonly laid = memo((grid: Grid, open: readonly string[], room: number): Sheet => {
    const lines = this.lines(grid.rows, open);
    return { ...grid, lines, high: highOf(lines.length, room) };
  });
  private readonly lines = memo(linesOf);
  /** The grid with its rows as they are drawn. */
  private get sheet(): Sheet {
    return this.laid(this.grid, this.open, (this.windowShare ?? PART) * this.windowHeight);
  }

  /** What is to be painted, and in which colours. */
  get painted(): [Sheet, Window, number, Colours] {
    return [this.sheet, this.window, this.width, coloursOf(this.samples)];
  }

  private draw(): void {
    const { canvas } = this;
    const context = canvas?.getContext("2d");
    if (!canvas || !context || this.width === 0) return;
    const height = heightOf(this.sheet);
    canvas.style.height = `${height}px`;
    canvas.width = Math.round(this.width * devicePixelRatio);
    canvas.height = Math.round(height * devicePixelRatio);
    context.scale(devicePixelRatio, devicePixelRatio);
    const drawn = paint(context, ...this.painted);
    if (drawn.size !== this.drawn.size || [...drawn].some((name) => !this.drawn.has(name))) this.drawn = drawn;
    // For who traces the page; nothing is kept of it.
    performance.mark("drawn");
    performance.clearMarks("drawn");
  }

  private frame({ row, column }: Cell) {
    const { wide } = this;
    const { high } = this.sheet;
    return {
      left: `${(column - this.window.from) * wide}px`,
      top: `${HEAD + row * high}px`,
      width: `${Math.max(wide, 4)}px`,
      height: `${high}px`,
    };
  }

  private show(from: number, shown: number): void {
    const { partitions } = this;
    const some = Math.round(Math.min(partitions, Math.max(Math.min(LEAST, partitions), shown)));
    this.window = { from: Math.max(0, Math.min(partitions - some, Math.round(from))), shown: some };
  }

  /** Shows `times` as many partitions; the one at `x` stays where it is. */
  private zoom(times: number, x: number): void {
    if (this.partitions <= LEAST) return;
    const at = this.window.from + x / this.wide;
    const shown = Math.min(this.partitions, Math.max(LEAST, this.window.shown * times));
    this.show(at - (x / this.width) * shown, shown);
  }

  /** A wheel that scrolls the page goes on to; one that finds nothing to zoom out of begins to. */
  private wheeled(event: WheelEvent): void {
    const isWhole = this.window.shown === this.partitions && event.deltaY > 0;
    if (this.partitions <= STRIPPED || isWhole || event.timeStamp - this.scrolled < SCROLLING) return;
    event.preventDefault();
    if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      this.show(this.window.from + event.deltaX / this.wide, this.window.shown);
    } else this.zoom(event.deltaY > 0 ? 1.25 : 0.8, event.offsetX);
  }

  /** Where fingers are. */
  private readonly fingers = new Map<number, number>();

  private touched(event: PointerEvent): void {
    this.fingers.set(event.pointerId, event.offsetX);
    this.hovered(event);
  }

  private left(event: PointerEvent): void {
    this.fingers.delete(event.pointerId);
    if (event.type === "pointerleave" && event.pointerType === "mouse") this.look(undefined);
  }

  private hovered(event: PointerEvent): void {
    const [own, other] = [this.fingers.get(event.pointerId), [...this.fingers].find(([id]) => id !== event.pointerId)];
    if (own !== undefined && other) {
      const [before, now] = [Math.abs(own - other[1]), Math.abs(event.offsetX - other[1])];
      this.fingers.set(event.pointerId, event.offsetX);
      if (now > 1) this.zoom(Math.max(before, 1) / now, (event.offsetX + other[1]) / 2);
      return;
    }
    const column = this.window.from + Math.floor(event.offsetX / Math.max(this.wide, 1e-6));
    const { lines, high } = this.sheet;
    const row = Math.floor((event.offsetY - HEAD) / high);
    const isInside = row >= 0 && row < lines.length && column < this.partitions;
    this.look(isInside ? { row, column } : undefined);
  }

  private pressed(event: KeyboardEvent): void {
    const { partitions, window, width } = this;
    const rows = this.sheet.lines.length;
    if (partitions === 0) return;
    const { column, row } = this.cell ?? { column: window.from, row: 0 };
    const middle = (column - window.from + 0.5) * this.wide;
    const go = (columns: number, lines: number): void => {
      const to = (value: number, most: number): number => Math.max(0, Math.min(most - 1, value));
      const start = this.cell ? 1 : 0;
      this.look({ column: to(column + start * columns, partitions), row: to(row + start * lines, rows) });
      const { from, shown } = this.window;
      const at = this.cell?.column ?? from;
      if (at < from) this.show(at, shown);
      if (at >= from + shown) this.show(at - shown + 1, shown);
    };
    const keys: Record<string, () => void> = {
      ArrowLeft: () => go(-1, 0),
      ArrowRight: () => go(1, 0),
      ArrowUp: () => go(0, -1),
      ArrowDown: () => go(0, 1),
      PageUp: () => go(-window.shown, 0),
      PageDown: () => go(window.shown, 0),
      Home: () => go(-partitions, 0),
      End: () => go(partitions, 0),
      "+": () => this.zoom(0.5, Math.min(width, middle)),
      "-": () => this.zoom(2, Math.min(width, middle)),
      "0": () => this.show(0, partitions),
      Enter: () => this.clicked(),
      Escape: () => (this.cell ? this.look(undefined) : this.opens(this.open.slice(0, -1))),
    };
    const act = keys[event.key];
    if (!act || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    act();
  }

  /** A band that is pressed opens. */
  private clicked(): void {
    const line = this.cell && this.sheet.lines[this.cell.row];
    if (line && line.brokers.length > 1) this.opens(line.path);
  }

  private opens(path: readonly string[]): void {
    this.open = path;
    this.look(undefined);
  }

  private look(cell: Cell | undefined): void {
    const before = this.cell?.column;
    this.cell = cell;
    if (cell && cell.column !== before) {
      const detail = this.grid.partitions[cell.column];
      this.dispatchEvent(new CustomEvent("looked", { detail, bubbles: true, composed: true }));
    }
  }

  private get words(): string {
    const { cell, sheet, window, wide, why } = this;
    if (!cell) return "";
    const usual = wordsAt(sheet, cell, why, wide < BARRED ? { from: window.from, wide } : undefined);
    return sheet.overlay?.words(usual, sheet, cell, window, wide) ?? usual;
  }
}
