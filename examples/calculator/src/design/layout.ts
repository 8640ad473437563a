// The layout of design mode. The rule and the diagram come first at every width.
import { css, type CSSResult } from "lit";

export const designLayout: CSSResult = css`
  .design {
    display: grid;
    gap: 1.2rem 1.8rem;
    padding: 1rem var(--gutter);
    grid-template:
      "setup stage answers" auto
      "setup more answers" 1fr / 15rem minmax(0, 1fr) 19rem;
  }
  .stage {
    position: relative;
    grid-area: stage;
  }
  /* It covers the outdated diagram, so it moves nothing. */
  .stage > .reason {
    position: absolute;
    z-index: 1;
    inset-inline: 1rem;
    background: var(--paper);
    overflow-wrap: anywhere;
  }
  .setup {
    grid-area: setup;
  }
  .more {
    grid-area: more;
  }
  .design .answers {
    grid-area: answers;
  }
  .design > :not(.stage) > * + * {
    margin-top: 1.3rem;
  }
  .stage .knobs {
    font-weight: 600;
  }
  /* These parts arrive after the first paint. Their room is reserved, so that nothing below them moves. */
  .stage podstripe-matrix {
    min-height: 17.6rem;
  }
  .design answers-panel {
    min-height: 6.7rem;
  }
  .design .preflight {
    min-height: 11rem;
  }
  .use p {
    margin-bottom: 0.7rem;
  }
  .pinned {
    margin: 0.8rem 0;
    color: var(--faint);
  }
  .advanced > summary {
    font-weight: 600;
  }
  .seed {
    flex-wrap: nowrap;
    align-items: end;
  }
  .seed .button {
    margin-bottom: 1.15rem;
    white-space: nowrap;
  }
  placement-charts {
    margin-top: 1rem;
  }
  @media (max-width: 72rem) {
    .design {
      grid-template:
        "setup stage" auto
        "setup more" auto
        "setup answers" 1fr / 15rem minmax(0, 1fr);
    }
  }
  @media (max-width: 44rem) {
    .design {
      padding-top: 0.6rem;
      grid-template: "stage" "setup" "answers" "more" / minmax(0, 1fr);
    }
  }
`;
