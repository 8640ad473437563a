// The layout of My cluster mode.
import { css, type CSSResult } from "lit";

export const clusterLayout: CSSResult = css`
  .sequence,
  .workspace {
    display: grid;
    gap: 0.7rem 1.2rem;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
  }
  .sequence {
    padding: 0.5rem var(--gutter) 1.5rem;
  }
  :is(div.side, div.below) > * + * {
    margin-top: 0.7rem;
  }
  /* The picture leads every step. The step's form or result is beside it, and the details are below it. */
  @media (min-width: 60rem) {
    .loaded {
      grid-template: "map side" auto "below side" 1fr / minmax(0, 1fr) 26rem;
    }
    .loaded.at-review {
      grid-template: "map side" auto "health side" auto "below side" 1fr / minmax(0, 1fr) min(36rem, 42%);
    }
    .loaded > * {
      grid-column: 1 / -1;
    }
    .loaded > cluster-map {
      grid-area: map;
    }
    .loaded > .side {
      grid-area: side;
    }
    .loaded > .health {
      grid-area: health;
    }
    .loaded > .below {
      grid-area: below;
    }
  }
  .loader,
  details.picture {
    padding: 0.5rem 1rem;
  }
  :is(.loader, .picture) > summary {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .steps {
    min-height: 2.5rem;
  }
  .steps > .primary {
    margin-left: auto;
  }
  :host([data-mode="cluster"]) .reach.unknown {
    display: none;
  }
  .steps ol {
    flex-basis: 30rem;
    display: flex;
    flex-wrap: wrap;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .steps li {
    margin: 0;
  }
  .steps li button {
    padding: 0.35rem clamp(0.35rem, 1.6vw, 1.1rem);
    border: 0;
    border-bottom: 3px solid var(--line);
    background: none;
    color: inherit;
    font: inherit;
    font-size: clamp(0.8rem, 3.4vw, 0.95rem);
    cursor: pointer;
  }
  .steps li button[aria-current] {
    border-color: var(--accent);
    color: var(--accent);
    font-weight: 600;
  }
  .halves {
    display: grid;
    gap: 1rem 1.8rem;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: start;
  }
  .outcome .facts {
    margin: 0.5rem 0;
    overflow-wrap: anywhere;
  }
  .outcome .facts > div {
    grid-template-columns: 6rem minmax(0, 1fr);
  }
  .options {
    display: grid;
    gap: 0.5rem 1.5rem;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.1fr);
    overflow-wrap: anywhere;
  }
  .choice {
    display: grid;
    width: 100%;
    margin-bottom: 0.4rem;
    padding: 0.3rem 0.6rem;
    border: 1px solid var(--line);
    border-radius: 6px;
    background: none;
    color: inherit;
    font: inherit;
    font-size: 0.85rem;
    text-align: start;
    cursor: pointer;
  }
  .choice[aria-pressed="true"] {
    border-color: var(--accent);
    background: var(--tint);
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  .comparison {
    margin-top: 0.5rem;
  }
  @media (min-width: 24rem) {
    .comparison td {
      white-space: nowrap;
    }
  }
  .title {
    justify-content: space-between;
  }
  .title h2 {
    margin: 0;
  }
  .title .field {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    margin: 0;
  }
  .ways dt {
    margin-top: 0.6rem;
    font-size: 0.9rem;
  }
  .ways dd,
  pre {
    margin: 0.2rem 0;
    padding: 0.4rem 0.6rem;
    border-radius: 6px;
    background: var(--surface);
  }
  pre {
    margin: 0.5rem 0;
    font-size: 0.85rem;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .outages {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1rem;
    align-items: baseline;
    padding: 0.2rem 0.9rem;
    border-left: 4px solid var(--warning);
    background: var(--surface);
  }
  .outages h2 {
    margin: 0;
  }
  .isolation {
    border-left: 4px solid var(--warning);
    overflow-wrap: anywhere;
  }
  .side .faint + h3,
  .isolation h3 {
    margin: 0.8rem 0 0;
  }
  .isolation.well,
  .outages.well {
    border-color: var(--good);
  }
  .isolation.down,
  .outages.down {
    border-color: var(--broken);
  }
  .plan > h2 {
    margin-bottom: 0;
  }
  .tradeoff {
    display: grid;
    gap: 0.5rem 1rem;
    grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr));
    margin: 0.5rem 0;
  }
  .tradeoff .card {
    padding-block: 0.4rem;
  }
  .tradeoff h3 {
    margin: 0;
  }
  .side.plan :is(.lead, .facts) {
    font-size: 0.85rem;
  }
  .benefit {
    border-top: 3px solid var(--good);
  }
  .cost {
    border-top: 3px solid var(--warning);
  }
  .pending .tradeoff {
    opacity: 0.4;
  }
  .export .fields {
    max-width: 36rem;
    margin-bottom: 0.5rem;
  }
  .verdict {
    margin: 0.6rem 0;
    padding: 0.1rem 0.8rem;
    border-left: 4px solid var(--good);
    background: var(--surface);
  }
  .verdict:has(.warning) {
    border-color: var(--warning);
  }
  .verdict:has(.error) {
    border-color: var(--broken);
  }
  @media (max-width: 60rem) {
    .halves {
      grid-template-columns: minmax(0, 1fr);
    }
  }
  @media (max-width: 44rem) {
    .options {
      grid-template-columns: minmax(0, 1fr);
    }
    :host([data-mode="cluster"]) .answer .sentence {
      min-height: 2.6em;
      font-size: 0.95rem;
    }
    :host([data-mode="cluster"]) .about:not(:has(.waiting)) {
      display: none;
    }
    .below .picture {
      padding-inline: 0;
      border-inline: 0;
      border-radius: 0;
    }
  }
`;
