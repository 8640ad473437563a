// The menu that makes a link, a file or a summary card.
import { html, nothing, type TemplateResult } from "lit";
import type { Matrix } from "podstripe-elements/diagram";
import { fitsLink } from "../sharing/address.js";
import { paintCard, type Card } from "../sharing/card.js";
import { fileOf } from "../sharing/file.js";
import { linkOf } from "../sharing/link.js";
import { markdownOf } from "../sharing/markdown.js";
import { save } from "../sharing/saved.js";
import { isPrivate, timeOf, type State } from "../state/state.js";
import { capitalized, messageOf } from "../words.js";
import { timeLabel } from "./answer.js";
import { titleOf } from "./changes/titles.js";
import { checkbox, filePicker } from "./controls/fields.js";
import type { Page } from "./page.js";

/** The pixels of a PNG for each pixel of the page. */
const SHARPNESS = 2;

const address = (): string => location.href.replace(/#.*/, "");
const lastDiagram = (): Matrix | null => [...document.querySelectorAll<Matrix>("podstripe-matrix")].at(-1) ?? null;

export class ShareMenu {
  /** The user chooses this again each time the menu opens. */
  private hasRealNames = false;
  private status = "";

  constructor(private readonly page: Page) {}

  render(): TemplateResult {
    const hasCard = this.page.answers.planner.get("review").current !== undefined;
    const action = (label: string, run: () => Promise<string>, isEnabled = true): TemplateResult =>
      html`<button class="button" ?disabled=${!isEnabled} @click=${() => void this.report(run)}>${label}</button>`;
    return html`<button class="button" popovertarget="share">Share</button>
      <div id="share" popover @beforetoggle=${() => this.choose(false)}>
        ${isPrivate(this.page.state) ? this.disclosure : nothing}
        <div class="stack">
          ${action("Copy link", this.copyLink)} ${action("Save to file", this.saveFile)}
          ${filePicker(this.page, "Open a file")} ${action("Copy card as Markdown", this.copyMarkdown, hasCard)}
          ${action("Save card as SVG", this.saveSvg, hasCard)} ${action("Save card as PNG", this.savePng, hasCard)}
        </div>
        <p role="status">${this.status}</p>
      </div>`;
  }

  private get disclosure(): TemplateResult {
    const text = this.hasRealNames
      ? "Links, files and cards have the real names of your topics, groups and files."
      : "Links, files and cards are redacted. They keep broker ids, racks, pods, assignments and sizes.";
    return html`<p role="note">${text}</p>
      ${checkbox("Include real names", this.hasRealNames, (own) => this.choose(own))}`;
  }

  private choose(hasRealNames: boolean): void {
    this.hasRealNames = hasRealNames;
    this.say("");
  }

  private say(status: string): void {
    this.status = status;
    this.page.show({});
  }

  private async report(run: () => Promise<string>): Promise<void> {
    this.say("");
    this.say(await run().catch((fault) => `${capitalized(messageOf(fault))}.`));
  }

  private async shared(): Promise<State> {
    const { state, answers } = this.page;
    return isPrivate(state) && !this.hasRealNames ? answers.planner.call("redacted", state) : state;
  }

  private readonly copyLink = async (): Promise<string> => {
    const link = this.shared().then((state) => {
      if (!fitsLink(state)) throw new Error("the input is too long for a link; save it to a file instead");
      return address() + linkOf(state);
    });
    await copy(link);
    return "Copied the link.";
  };

  private readonly saveFile = async (): Promise<string> => saved("podstripe.json", await fileOf(await this.shared()));

  /** Any sentence may name a topic, so all are computed for the shared state. The diagram names none. */
  private async card(): Promise<Card> {
    const { planner } = this.page.answers;
    const title = timeLabel(this.page);
    const state = await this.shared();
    const { cluster, view, pace } = state;
    const scenario = { cluster, changes: state.changes };
    const question = { ...scenario, time: timeOf(state), failed: view.failed, throttle: pace.throttle };
    const steps = await planner.call("steps", scenario);
    const summary = await planner.call("summary", question);
    const review = await planner.call("review", question);
    const figures = summary.figures.map(
      ({ label, before, value, detail }) =>
        [capitalized(label), `${before ? `${before} → ` : ""}${value ?? "unknown"} (${detail})`] as const,
    );
    const changes = state.changes.map((change, at) => [`Change ${at + 1}`, titleOf(change, steps[at])] as const);
    const risks = review.risks
      .filter(({ kind }) => kind === "error" || kind === "warning")
      .map(({ kind, text }) => [capitalized(kind), text] as const);
    const link = fitsLink(state) ? address() + linkOf(state) : "";
    return { title, sentence: summary.headline, facts: [...figures, ...changes, ...risks], link };
  }

  private readonly copyMarkdown = async (): Promise<string> => {
    await copy(this.card().then((card) => markdownOf(card, lastDiagram()?.painted)));
    return "Copied the card.";
  };

  private readonly saveSvg = async (): Promise<string> => {
    const { Context } = await import("svgcanvas");
    const context = paintCard(await this.card(), lastDiagram(), (width, height) => {
      // In the page's own document, an embedded image would be loaded, which the content security policy forbids.
      const ctx = document.createElement("canvas").getContext("2d");
      const made = new Context({ width, height, ctx, document: document.implementation.createHTMLDocument() });
      return [made, made as unknown as CanvasRenderingContext2D];
    });
    return saved("podstripe.svg", new Blob([context.getSerializedSvg()], { type: "image/svg+xml" }));
  };

  private readonly savePng = async (): Promise<string> => {
    const painted = paintCard(await this.card(), lastDiagram(), (width, height) => {
      const canvas = Object.assign(document.createElement("canvas"), {
        width: SHARPNESS * width,
        height: SHARPNESS * height,
      });
      const context = canvas.getContext("2d") as CanvasRenderingContext2D;
      context.scale(SHARPNESS, SHARPNESS);
      return [canvas, context];
    });
    const blob = await new Promise<Blob | null>((resolve) => painted.toBlob(resolve));
    if (!blob) throw new Error("the card is too large for a PNG");
    return saved("podstripe.png", blob);
  };
}

function saved(name: string, content: Blob | string): string {
  save(name, content);
  return `Saved ${name}.`;
}

async function copy(pending: Promise<string>): Promise<void> {
  if (navigator.clipboard && "ClipboardItem" in globalThis) {
    // Safari allows a write only during the click, so it starts before the worker has answered.
    const blob = pending.then((text) => new Blob([text], { type: "text/plain" }));
    await Promise.all([blob, navigator.clipboard.write([new ClipboardItem({ "text/plain": blob })])]);
    return;
  }
  const text = await pending;
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  // Without HTTPS there is no clipboard API, but the selected text of a field can be copied.
  const field = Object.assign(document.createElement("textarea"), { value: text });
  document.body.append(field);
  field.select();
  const isDone = document.execCommand("copy");
  field.remove();
  if (!isDone) throw new Error("the browser blocks the clipboard without HTTPS");
}
