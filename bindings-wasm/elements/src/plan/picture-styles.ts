// The styles of the picture of the brokers. Shapes carry the same information as colours.
import { css, type CSSResult } from "lit";

export const pictureStyles: CSSResult = css`
  :is(.verdict, .figures, .risks) + .brokers {
    margin-top: 1.1em;
  }
  .head,
  .foot,
  .details,
  .legend {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.1em 0.9em;
  }
  .head,
  .foot {
    justify-content: space-between;
  }
  h2 {
    margin: 0;
    font-size: 1.05em;
    font-weight: 600;
  }
  .switch {
    display: flex;
    font-size: 0.82em;
  }
  label {
    position: relative;
    padding: 0.25em 0.7em;
    border-radius: 1em;
    color: var(--faint);
    cursor: pointer;
  }
  label:has(:checked) {
    outline: 1px solid var(--line);
    background: var(--tint);
    color: inherit;
  }
  label:has(:focus-visible) {
    outline: 2px solid var(--accent);
  }
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    margin: 0;
    opacity: 0;
    cursor: inherit;
  }
  .racks {
    /* Otherwise a parent that shrinks to fit would grow to one row of all brokers. */
    contain: inline-size;
    --column: max(var(--narrowest), var(--letters) * 1.05ch + 0.4em);
    display: flex;
    flex-wrap: wrap;
    gap: 0.7em 1.7em;
    margin-block: 0.5em;
    font-size: 0.7em;
    line-height: 1.35;
  }
  .large {
    --narrowest: 3.3em;
    --height: 10em;
  }
  .medium {
    --narrowest: 3em;
    --height: 4.4em;
  }
  .small {
    --narrowest: 24px;
    --height: 2.6em;
  }
  .tiny {
    --column: 7px;
    --height: 24px;
  }
  .rack {
    flex: var(--brokers) 1 auto;
    min-width: min(100%, 8em);
  }
  .rack > p {
    margin-bottom: 0.2em;
    border-bottom: 1px solid var(--line);
    font-size: 1.12em;
  }
  .pods {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4em 0.8em;
  }
  .pod {
    --width: max(var(--brokers) * var(--column) + 1px, min(var(--name), 20) * 0.62em);
    flex: var(--brokers) 1 auto;
    width: var(--width);
    max-width: calc(var(--width) * var(--stretch));
    min-width: 0;
  }
  .pod > p {
    overflow: hidden;
    margin-bottom: 1px;
    border-radius: 3px;
    background: color-mix(in srgb, var(--line) 25%, transparent);
    color: var(--faint);
    text-align: center;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .bars {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(var(--column), 1fr));
  }
  button {
    display: grid;
    gap: 1px;
    grid-template-columns: minmax(0, 1fr);
    align-content: end;
    padding: 2px 7%;
    border: 0;
    border-radius: 5px;
    background: none;
    color: inherit;
    font: inherit;
    white-space: nowrap;
    cursor: pointer;
    outline-offset: -1px;
  }
  .group {
    display: inline;
    padding: 0.3em 0;
    text-decoration: underline dotted;
    white-space: normal;
  }
  button:hover {
    background: var(--tint);
  }
  .former,
  .figure {
    margin-inline: -7%;
    color: var(--faint);
  }
  .former {
    min-height: 1lh;
  }
  .large .changed .figure {
    color: inherit;
    font-weight: 600;
  }
  .large .rack .faint,
  .racks:not(.large.planned) .former,
  :is(.small, .tiny) .figure,
  .tiny :is(.id, .bar b) {
    display: none;
  }
  .bar {
    position: relative;
    display: flex;
    flex-direction: column;
    justify-content: end;
    overflow: hidden;
    height: var(--height);
    border-radius: 3px;
    box-shadow: inset 0 -1px var(--line);
  }
  .limited .bar {
    background: color-mix(in srgb, var(--line) 35%, transparent);
  }
  .tiny :is(button, .bar) {
    border-radius: 0;
  }
  .bar b {
    position: absolute;
    inset: 0 0 auto;
  }
  i {
    box-sizing: border-box;
    background: var(--pod);
    forced-color-adjust: none;
  }
  .gain {
    background: var(--good);
  }
  .bar .gain {
    min-height: 3px;
    border-bottom: 1px solid var(--paper);
  }
  .dot {
    border-radius: 50%;
    background: var(--good);
  }
  .bar .added {
    inset: auto auto 2px 50%;
    padding-inline: 1px;
    border-radius: 1em;
    background: var(--paper);
    color: var(--good);
    line-height: 1.1;
    translate: -50%;
  }
  .large .added {
    padding: 0.15em 0.35em;
  }
  .loss {
    border: 1px dashed var(--warning);
    background: color-mix(in srgb, var(--warning) 14%, var(--paper));
  }
  .id {
    border-radius: 1em;
  }
  .canary .id {
    background: var(--accent);
    color: var(--paper);
  }
  [aria-pressed="true"] {
    background: var(--tint);
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .drained {
    box-shadow: inset 0 0 0 2px var(--warning);
  }
  .down,
  .full {
    --alert: var(--broken);
  }
  .avoided {
    --alert: var(--warning);
  }
  :is(.down, .avoided) .bar::after {
    position: absolute;
    inset: 0;
    content: "";
  }
  :is(.down, .avoided) .bar::after,
  i:is(.down, .avoided) {
    background: repeating-linear-gradient(135deg, var(--alert) 0 1.5px, transparent 0 5px);
  }
  .full i,
  i.full {
    background: var(--alert);
  }
  :is(.down, .full) .figure {
    color: var(--alert) !important;
  }
  .foot {
    font-size: 0.85em;
  }
  .legend i {
    display: inline-block;
    width: 0.85em;
    height: 0.85em;
    margin-right: 0.35em;
    vertical-align: -0.08em;
  }
  @media (forced-colors: active) {
    [aria-pressed="true"],
    .drained {
      border: 2px solid;
    }
  }
  @media (max-width: 44rem) {
    .racks {
      column-gap: 0.9em;
      max-height: 70vh;
      overflow-y: auto;
    }
    .pod {
      --stretch: 1.15;
    }
    .large {
      --height: 4.5em;
    }
    .medium {
      --height: 2.3em;
    }
    .medium .figure {
      display: none;
    }
  }
`;
