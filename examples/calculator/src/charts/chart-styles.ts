import { css } from "lit";

export const chartStyles = css`
  figure {
    margin: 0;
    min-width: 0;
  }
  figure svg {
    overflow: visible;
    cursor: pointer;
    --plot-background: var(--paper);
  }
  figcaption {
    margin-bottom: 0.3rem;
    font-size: 0.85rem;
    color: var(--faint);
  }
`;
