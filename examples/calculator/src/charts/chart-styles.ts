import { css } from "lit";

export const chartStyles = css`
  figure {
    margin: 0;
    min-width: 0;
  }
  figure svg {
    display: block;
    max-width: 100%;
    height: auto;
    overflow: visible;
    cursor: pointer;
    --plot-background: var(--paper);
  }
  figure text {
    white-space: pre;
  }
  figcaption {
    margin-bottom: 0.3rem;
    font-size: 0.85rem;
    color: var(--faint);
  }
`;
