// The styles of <interval-chart>. Everything is placed in percentages, so the chart fits any width.
import { css, type CSSResult } from "lit";

export const chartStyles: CSSResult = css`
  :host {
    display: block;
    font-size: 0.75rem;
    font-variant-numeric: tabular-nums;
  }
  p {
    margin: 0;
  }
  .faint,
  .x,
  .y,
  .limit {
    color: var(--faint);
  }
  .across {
    text-align: end;
  }
  .plot {
    position: relative;
    height: 15rem;
    margin: 3.2rem 1rem 1.9rem 2.9rem;
    isolation: isolate;
  }
  .plot span,
  .plot i,
  .plot svg,
  .plot button {
    position: absolute;
    font-style: normal;
    white-space: nowrap;
  }
  svg {
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  svg * {
    fill: none;
    stroke: var(--follower);
    stroke-width: 1.5;
    vector-effect: non-scaling-stroke;
  }
  .dots {
    stroke-linecap: round;
    stroke-width: 6;
  }
  .x {
    top: calc(100% + 0.7rem);
    translate: -50%;
  }
  .y {
    width: 100%;
    border-top: 1px solid color-mix(in srgb, var(--line) 60%, transparent);
  }
  .y i {
    right: calc(100% + 0.8rem);
    translate: 0 -50%;
  }
  .plot .limit {
    inset: 0 0 0 auto;
    display: flex;
    align-items: end;
    padding-left: 0.3rem;
    overflow: hidden;
    border-left: 1px dashed var(--follower);
    background: var(--surface);
    white-space: normal;
    overflow-wrap: normal;
  }
  .mark {
    box-sizing: border-box;
    min-width: 1.5rem;
    height: 1.5rem;
    padding: 0;
    border: 1.5px solid var(--good);
    border-radius: 1rem;
    background: var(--paper);
    color: var(--ink);
    font: inherit;
  }
  button.mark {
    translate: -50% 50%;
    cursor: pointer;
  }
  .mark.offered {
    background: var(--good);
    color: var(--paper);
    font-weight: 600;
  }
  .mark.blocked {
    border: 1.5px dashed var(--follower);
    color: var(--faint);
    cursor: default;
  }
  .mark[aria-pressed="true"] {
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }
  .mark:focus-visible {
    outline: 3px dotted var(--ink);
  }
  .plot .cost {
    white-space: pre;
    background: var(--paper);
    font-weight: 600;
    line-height: 1.15;
  }
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 0.2rem 0.8rem;
    margin: 0.4rem 0;
  }
  .legend .mark {
    display: inline-block;
    min-width: 0.8rem;
    height: 0.8rem;
    vertical-align: middle;
  }
  .reason {
    min-height: 4.4em;
    font-size: 0.85rem;
    overflow-wrap: anywhere;
  }
`;
