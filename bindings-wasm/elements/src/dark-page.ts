// Gives an element its dark colours on a page that is dark without declaring a `color-scheme`, as Next.js's template is.
import { css, type LitElement, type ReactiveController } from "lit";

const DARK = css`
  :host {
    color-scheme: dark;
  }
`;

/** Takes a computed colour, such as `rgb(237, 237, 237)` or `oklch(0.98 0 0)`. */
function isLight(colour: string): boolean {
  const [first = 0, green = 0] = colour.match(/(?<=[( ])[\d.]+/g)?.map(Number) ?? [];
  if (colour.startsWith("rgb")) return green > 140;
  if (colour.startsWith("color")) return green > 0.55;
  // The other spaces start with the lightness.
  return first > (colour.startsWith("ok") ? 0.6 : 55);
}

export class DarkPage implements ReactiveController {
  private stop: (() => void) | undefined;

  constructor(private readonly host: LitElement) {}

  hostConnected(): void {
    // A simulated DOM has no colours.
    if (typeof matchMedia !== "function" || !DARK.styleSheet) return;
    // A page changes its colours with the user's preference, or by an attribute of its root.
    const preference = matchMedia("(prefers-color-scheme: dark)");
    const observer = new MutationObserver(this.follow);
    preference.addEventListener("change", this.follow);
    observer.observe(document.documentElement, { attributes: true });
    this.stop = () => {
      preference.removeEventListener("change", this.follow);
      observer.disconnect();
    };
    this.follow();
  }

  hostDisconnected(): void {
    this.stop?.();
  }

  private readonly follow = (): void => {
    const { shadowRoot } = this.host;
    const parent = this.host.parentElement ?? (this.host.getRootNode() as Partial<ShadowRoot>).host;
    const sheet = DARK.styleSheet;
    if (!parent || !shadowRoot || !sheet) return;
    const { color, colorScheme } = getComputedStyle(parent);
    const others = shadowRoot.adoptedStyleSheets.filter((own) => own !== sheet);
    shadowRoot.adoptedStyleSheets = colorScheme === "normal" && isLight(color) ? [...others, sheet] : others;
  };
}
