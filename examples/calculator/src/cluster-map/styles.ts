// The styles of the cluster's picture. Shapes carry the same information as colours.
import { css, type CSSResult } from "lit";

export const mapStyles: CSSResult = css`
  .head {
    gap: 0 0.9rem;
    margin-bottom: 0.4rem;
    overflow-wrap: anywhere;
  }
  .head h2 {
    margin: 0 auto 0 0;
  }
  .key {
    font-size: 0.8rem;
  }
  .key i {
    display: inline-block;
    width: 0.7rem;
    height: 0.7rem;
    margin-right: 0.3rem;
  }
  .racks {
    --column: max(var(--narrowest), var(--digits) * 0.45rem + 0.25rem);
    display: flex;
    flex-wrap: wrap;
    gap: 0.3rem 1.2rem;
    font-size: 0.7rem;
    line-height: 1.35;
  }
  .large {
    --narrowest: 2.5rem;
    --height: 7.5rem;
  }
  .medium {
    --narrowest: 2.1rem;
    --height: 3.2rem;
  }
  .small {
    --narrowest: 1.5rem;
    --height: 1.6rem;
  }
  .rack {
    flex: var(--brokers) 1 calc(var(--brokers) * var(--column));
    min-width: min(100%, 5.5rem);
  }
  .rack p {
    margin: 0 0 0.1rem;
    border-bottom: 1px solid var(--line);
    font-size: 0.78rem;
    overflow-wrap: anywhere;
  }
  .rack div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(var(--column), 1fr));
    max-width: calc(var(--brokers) * var(--column) * 2.5);
  }
  .rack button {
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
    cursor: pointer;
    outline-offset: -1px;
  }
  .rack button:hover {
    background: var(--tint);
  }
  .figure {
    margin-inline: -7%;
    color: var(--faint);
  }
  .large .faint,
  .small .figure {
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
    background: color-mix(in srgb, var(--line) 35%, var(--paper));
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
    min-height: 2px;
    background: var(--good);
  }
  .dot {
    border-radius: 50%;
    background: var(--good);
  }
  .bar .added {
    inset: auto auto 2px 50%;
    padding-inline: 1px;
    border-radius: 1rem;
    background: var(--paper);
    color: var(--good);
    line-height: 1.1;
    translate: -50%;
  }
  .large .added {
    padding: 0.1rem 0.25rem;
  }
  .loss {
    border: 1px dashed var(--warning);
    background: color-mix(in srgb, var(--warning) 14%, var(--paper));
  }
  .id {
    border-radius: 1rem;
  }
  .canary .id {
    background: var(--accent);
    color: var(--paper);
  }
  .drained {
    box-shadow: inset 0 0 0 2px var(--warning);
  }
  .down,
  .full {
    --alert: var(--broken);
  }
  .cordoned {
    --alert: var(--warning);
  }
  :is(.down, .cordoned) .bar::after {
    position: absolute;
    inset: 0;
    content: "";
  }
  :is(.down, .cordoned) .bar::after,
  i:is(.down, .cordoned) {
    background: repeating-linear-gradient(135deg, var(--alert) 0 1.5px, transparent 0 5px);
  }
  .full i,
  i.full {
    background: var(--alert);
  }
  :is(.down, .full) .figure {
    color: var(--alert);
  }
  .details {
    gap: 0 0.8rem;
    margin-bottom: 0;
    font-size: 0.85rem;
    overflow-wrap: anywhere;
  }
  @media (max-width: 44rem) {
    .racks {
      column-gap: 0.6rem;
      max-height: 55vh;
      overflow-y: auto;
    }
    .large {
      --height: 2.6rem;
    }
    .medium {
      --height: 1.6rem;
    }
    .medium .figure {
      display: none;
    }
  }
`;
