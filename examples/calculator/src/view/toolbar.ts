// The bar at the top: the kind of cluster, undo and redo, and sharing.
import { html, type TemplateResult } from "lit";
import { keepDesign, lastDesign } from "../sharing/session.js";
import type { Undo } from "../sharing/undo.js";
import { withSourceKind } from "../state/edits.js";
import { isEmpty, type Source, type State } from "../state/state.js";
import { segments } from "./controls/fields.js";
import type { Page } from "./page.js";
import { ShareMenu } from "./share-menu.js";

const KINDS: Record<Source["kind"], string> = { sample: "Sample", design: "Design", loaded: "Load yours" };

export class Toolbar {
  /** The last state of each kind of cluster, so that a look at another loses nothing. */
  private readonly parked = new Map<Source["kind"], State>();
  private readonly menu: ShareMenu;

  constructor(
    private readonly page: Page,
    private readonly undo: Undo,
  ) {
    this.menu = new ShareMenu(page);
  }

  private readonly choose = (kind: Source["kind"]): void => {
    const { page, parked } = this;
    const state =
      parked.get(kind) ?? (kind === "design" ? lastDesign() : undefined) ?? withSourceKind(page.state, kind);
    page.set(state);
    const open = state.changes.length > 0 ? state.changes.length - 1 : undefined;
    page.show({ open, selected: [], notice: undefined, editsCluster: kind === "design" || isEmpty(state.cluster) });
  };

  render(): TemplateResult {
    const { page, undo } = this;
    if (page.state.cluster.kind === "design" && this.parked.get("design") !== page.state) keepDesign(page.state);
    this.parked.set(page.state.cluster.kind, page.state);
    // A disabled button would lose the focus.
    const button = (name: string, sign: string, keys: string, isEnabled: boolean, steps: -1 | 1): TemplateResult =>
      html`<button
        class="button"
        aria-label=${name}
        title="${name} (${keys})"
        aria-disabled=${!isEnabled}
        @click=${() => undo.go(steps)}
      >
        ${sign}
      </button>`;
    return html`<nav aria-label="Cluster, history and sharing">
      ${segments("Cluster", KINDS, page.state.cluster.kind, this.choose)}
      <div class="row">
        ${button("Undo", "↶", "Ctrl+Z", undo.canUndo, -1)} ${button("Redo", "↷", "Ctrl+Shift+Z", undo.canRedo, 1)}
        ${this.menu.render()}
      </div>
    </nav>`;
  }
}
