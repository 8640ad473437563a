// The layout of My cluster mode.
import { css, type CSSResult } from "lit";

export const clusterLayout: CSSResult = css`
  .sequence,
  .workspace {
    display: grid;
    gap: 0.55rem 1.2rem;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
  }
  .sequence {
    padding: 0.5rem var(--gutter) 1.5rem;
  }
  :is(div.side, div.below, .inputs) > * + * {
    margin-top: 0.7rem;
  }
  /* The form comes first. The picture is beside it, and the details are below the picture. */
  .workspace > :is(.below, .outcome) {
    order: 1;
  }
  @media (min-width: 60rem) {
    :is(.at-pod, .at-export) {
      grid-template: "side map" auto "side below" 1fr / 26rem minmax(0, 1fr);
    }
    :is(.at-pod, .at-export) > podstripe-plan {
      grid-area: map;
    }
    .workspace > .side {
      grid-area: side;
    }
    .workspace > .below {
      grid-area: below;
    }
  }
  .loader,
  .folded {
    padding: 0.5rem 1rem;
  }
  :is(.loader, .folded) > summary {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .rule {
    padding: 0.25rem 0.8rem;
    border-radius: 8px;
    background: var(--surface);
    overflow-wrap: anywhere;
  }
  .rule p {
    margin: 0.1rem 0;
  }
  .rule .fields {
    grid-template-columns: repeat(auto-fit, minmax(min(16rem, 40%), 1fr));
  }
  .steps li,
  .plan h3,
  .title h2,
  .rule .check {
    margin: 0;
  }
  .rule .plain {
    margin-right: 0.5rem;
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
    display: flex;
    flex-wrap: wrap;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .steps li button {
    padding: 0.35rem clamp(0.35rem, 1.6vw, 1.1rem);
    border: 0;
    border-bottom: 3px solid var(--line);
    background: none;
    color: inherit;
    font: inherit;
    font-size: clamp(0.75rem, 3.4vw, 0.95rem);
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
  .title {
    justify-content: space-between;
  }
  .title .field {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    padding: 0;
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
  .isolation {
    border-left: 4px solid var(--warning);
    overflow-wrap: anywhere;
  }
  .isolation h3 {
    margin: 0.8rem 0 0;
  }
  .isolation.well {
    border-color: var(--good);
  }
  .isolation.down {
    border-color: var(--broken);
  }
  .plan > :is(h2, .lead) {
    display: inline-block;
    margin: 0 0.5rem 0 0;
  }
  .tradeoff {
    display: grid;
    gap: 0.5rem 1rem;
    margin: 0.5rem 0;
  }
  @media (min-width: 44rem) {
    .tradeoff {
      grid-template: auto 1fr / repeat(2, minmax(0, 1fr));
    }
    .tradeoff .cost + .risks {
      grid-area: 1 / 2 / 3;
    }
  }
  .plan .card {
    padding-block: 0.4rem;
  }
  .benefit {
    border-top: 3px solid var(--good);
  }
  .cost {
    border-top: 3px solid var(--follower);
  }
  .risks {
    border-top: 3px solid var(--warning);
  }
  .risks.rejected {
    border-top-color: var(--broken);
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
  .verdict .facts > div {
    display: block;
  }
  .verdict:has(.warning, .marked, .unmet) {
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
      font-size: 0.95rem;
    }
    .exempt {
      grid-column: 1 / -1;
    }
    /* The steps beside it do the same. */
    .steps > .primary {
      display: none;
    }
    :host([data-mode="cluster"]) .about:not(:has(.waiting)) {
      display: none;
    }
    .folded:has(podstripe-matrix) {
      padding-inline: 0;
      border-inline: 0;
      border-radius: 0;
    }
  }
`;
