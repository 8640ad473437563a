// The layout of My cluster mode.
import { css, type CSSResult } from "lit";

export const clusterLayout: CSSResult = css`
  .sequence {
    display: grid;
    gap: 1rem;
    grid-template-columns: minmax(0, 1fr);
    padding: 0.8rem var(--gutter) 1.5rem;
  }
  .sequence > share-panel {
    padding-top: 1rem;
    border-top: 1px solid var(--line);
  }
  .steps {
    justify-content: space-between;
    min-height: 2.5rem;
  }
  .steps ol {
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
  .halves,
  .browse {
    display: grid;
    gap: 1rem 1.8rem;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: start;
  }
  .browse {
    grid-template-columns: minmax(0, 5fr) minmax(0, 6fr);
  }
  .choosing {
    display: grid;
    gap: 1rem;
    grid-template:
      "advice advice outcome"
      "members exempt outcome" / minmax(0, 4fr) minmax(0, 3fr) minmax(0, 3.9fr);
    align-items: start;
  }
  .advice {
    grid-area: advice;
  }
  .members {
    grid-area: members;
  }
  .exempt {
    grid-area: exempt;
  }
  /* Stays in view while brokers and exemptions are changed. */
  .outcome {
    position: sticky;
    top: 5.5rem;
    grid-area: outcome;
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
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem;
    margin: 0.5rem 0;
  }
  .chips > span {
    flex-basis: 100%;
    font-size: 0.8rem;
    overflow-wrap: anywhere;
  }
  .chip {
    overflow: hidden;
    min-width: 2.3rem;
    max-width: 100%;
    padding: 0.25rem 0.5rem;
    border: 1px solid var(--line);
    border-radius: 6px;
    background: none;
    color: inherit;
    font: inherit;
    font-size: 0.85rem;
    text-overflow: ellipsis;
    white-space: nowrap;
    cursor: pointer;
  }
  .chip[aria-pressed="true"] {
    border-color: var(--accent);
    background: var(--tint);
    box-shadow: inset 0 0 0 1px var(--accent);
    font-weight: 600;
  }
  .chip.down {
    border-style: dashed;
    border-color: var(--broken);
    color: var(--broken);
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
    margin: 0.7rem 0;
    align-items: stretch;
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
  .disks ul {
    display: grid;
    gap: 0.2rem 1.8rem;
    grid-template-columns: repeat(auto-fill, minmax(min(19rem, 100%), 1fr));
    padding: 0;
    font-size: 0.8rem;
    font-variant-numeric: tabular-nums;
  }
  .disks ul:has(li) + ul {
    margin-top: 0.4rem;
    padding-top: 0.5rem;
    border-top: 1px solid var(--line);
  }
  .disks li {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
  }
  .disks li b {
    color: var(--accent);
  }
  .bars {
    width: 100%;
    background: var(--surface);
  }
  .bars i {
    display: block;
    height: 0.3rem;
  }
  .key {
    display: inline-block;
    width: 1rem;
    height: 0.5rem;
  }
  .before {
    background: var(--follower);
  }
  .after {
    background: var(--accent);
  }
  .disks .overfull b:last-child {
    color: var(--broken);
  }
  .overfull .after {
    background: var(--broken);
  }
  .errors {
    margin: 0.6rem 0;
    padding: 0.1rem 0.8rem 0.4rem;
    border-left: 4px solid var(--broken);
  }
  @media (max-width: 60rem) {
    .halves,
    .browse {
      grid-template-columns: minmax(0, 1fr);
    }
  }
  @media (max-width: 72rem) {
    .choosing {
      grid-template: "advice" "outcome" "members" "exempt" / minmax(0, 1fr);
    }
    .outcome {
      position: static;
    }
  }
  @media (max-width: 44rem) {
    .options {
      grid-template-columns: minmax(0, 1fr);
    }
    .browse .picture {
      padding-inline: 0;
      border-inline: 0;
      border-radius: 0;
    }
  }
`;
