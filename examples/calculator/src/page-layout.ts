// The styles of the page around the two modes.
import { css } from "lit";
import { designLayout } from "./design/layout.js";
import { panel } from "./controls/styles.js";

const frame = css`
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem clamp(0.3rem, 1vw, 1rem);
    align-items: center;
    padding: 0.5rem var(--gutter) 0;
  }
  .modes {
    display: flex;
    border: 1px solid var(--line);
    border-radius: 6px;
    overflow: hidden;
  }
  .modes button {
    padding: 0.25rem clamp(0.4rem, 1.5vw, 0.8rem);
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    font-size: 0.9rem;
    cursor: pointer;
    outline-offset: -2px;
  }
  .modes button[aria-current] {
    background: var(--tint);
    font-weight: 600;
  }
  .answer {
    position: sticky;
    top: 0;
    z-index: 2;
    padding: 0.5rem var(--gutter);
    border-bottom: 1px solid var(--line);
    background: var(--paper);
  }
  .answer .sentence {
    min-height: max(1.3em, var(--held));
    margin: 0 0 0.3rem;
    font-size: 1.35rem;
    font-weight: 600;
    line-height: 1.3;
    text-wrap: pretty;
    overflow-wrap: anywhere;
  }
  .sentence span {
    display: inline-block;
  }
  .about {
    min-height: 1.4rem;
    gap: 0 1rem;
  }
  .name {
    color: var(--faint);
    font-size: 0.85rem;
    overflow-wrap: anywhere;
  }
  .reach,
  progress {
    flex: 1;
    min-width: 4rem;
  }
  .reach {
    display: grid;
    height: 0.5rem;
    border-radius: 0.25rem;
    background: var(--line);
    overflow: hidden;
  }
  .reach.unknown {
    visibility: hidden;
  }
  .reach i {
    grid-area: 1 / 1;
    background: var(--broken);
  }
  .reach .today {
    background: color-mix(in srgb, var(--broken) 35%, var(--line));
  }
  .waiting {
    flex: 1 1 auto;
    flex-wrap: nowrap;
    font-size: 0.85rem;
  }
  .waiting .button {
    min-height: 1.4rem;
    padding-block: 0;
    line-height: 1;
  }
  section {
    min-width: 0;
  }
  .card {
    padding: 0.8rem 1rem;
    border: 1px solid var(--line);
    border-radius: 8px;
  }
  .knobs {
    display: grid;
    gap: 0 1.5rem;
    grid-template-columns: 1fr 1fr;
    align-items: start;
  }
  /* As high as the example's diagram. */
  .coming {
    height: 17.6rem;
  }
  .old {
    opacity: 0.4;
  }
  @media screen and (min-width: 50rem) {
    nav {
      position: absolute;
      top: 0;
      right: 0;
    }
  }
  @media (max-width: 44rem) {
    .modes button {
      font-size: 0.75rem;
    }
    .answer .sentence {
      min-height: max(3.9em, var(--held));
      font-size: 1rem;
    }
    .card {
      padding: 0.4rem 0.6rem 0.6rem;
    }
    .knobs {
      column-gap: 0.8rem;
    }
    .coming {
      height: 19.5rem;
    }
  }
  /* The card has the answer, the diagram and the link. The tables follow it. */
  @media print {
    nav > :not(share-panel),
    .answer,
    .design > :not(.answers),
    .sequence > :not(.workspace),
    .tasks,
    .workspace > :not(.folds),
    .folds > :not(.printed),
    .printed > summary,
    .halves > :not(.answers),
    .use {
      display: none !important;
    }
    .design,
    .workspace,
    .answers {
      display: flex !important;
      flex-direction: column;
    }
    .printed::details-content {
      content-visibility: visible;
    }
    share-panel {
      flex: 1;
    }
  }
`;

export const layout = [panel, frame, designLayout];
