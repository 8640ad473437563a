// The colours and the font of both elements. A page sets them with the `--podstripe-` properties.
import { css, type CSSResult } from "lit";

export const theme: CSSResult = css`
  :host {
    display: block;
    --paper: var(--podstripe-paper, canvas);
    --ink: var(--podstripe-ink, light-dark(#1b1d21, #e6e4df));
    --faint: var(--podstripe-faint, light-dark(#5b6068, #a3a8b0));
    --line: var(--podstripe-line, light-dark(#c9ccd1, #3d424a));
    --tint: var(--podstripe-tint, light-dark(#dbe9f6, #22374b));
    --accent: var(--podstripe-accent, light-dark(#0b5394, #7fb8ec));
    --leader: var(--podstripe-leader, light-dark(#20242b, #f0eee9));
    --follower: var(--podstripe-follower, light-dark(#767c86, #959ba5));
    --broken: var(--podstripe-broken, light-dark(#a61b1b, #ff8a80));
    --warning: var(--podstripe-warning, light-dark(#8a5a00, #f2c14e));
    --leaving: var(--podstripe-leaving, light-dark(#8a3ab0, #d9a6f5));
    --good: var(--podstripe-good, light-dark(#1a6b3c, #6fcf97));
    color: var(--ink);
    font-family: var(--podstripe-font, inherit);
    text-align: start;
  }
  :host([hidden]) {
    display: none;
  }
`;
