// The layout of the task picker, the forms and the exports of new topics.
import { css, type CSSResult } from "lit";

export const taskLayout: CSSResult = css`
  .tasks button {
    border: 1px solid var(--line);
    border-radius: 6px;
    background: none;
    color: inherit;
    font: inherit;
    font-size: 0.9rem;
    cursor: pointer;
  }
  .tasks button:hover {
    border-color: var(--accent);
  }
  .tabs > div {
    display: flex;
    gap: 0.4rem;
    padding: 0.5rem var(--gutter) 0;
  }
  .tabs button {
    padding: 0.35rem 1rem;
  }
  .tabs button[aria-current] {
    border-color: var(--accent);
    background: var(--tint);
  }
  .asking > div {
    display: grid;
    gap: 0.5rem;
    grid-template-columns: repeat(auto-fit, minmax(min(11rem, 40vw), 1fr));
  }
  .asking button {
    display: grid;
    align-content: start;
    padding: 0.5rem 0.8rem;
    text-align: start;
  }
  .asking b {
    color: var(--accent);
    font-size: 1rem;
  }
  .task .knobs {
    column-gap: 0.8rem;
  }
  .task textarea {
    resize: vertical;
  }
  .new-topic + .new-topic {
    margin-top: 0.6rem;
    padding-top: 0.5rem;
    border-top: 1px solid var(--line);
  }
  .ways-out {
    display: grid;
    gap: 1rem;
    grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
  }
  .ways-out p {
    margin-bottom: 0.6rem;
  }
  .ways-out pre {
    max-height: 10rem;
    overflow: auto;
  }
  @media (max-width: 44rem) {
    .tabs > div {
      gap: 0.2rem;
    }
    .tabs button {
      flex: auto;
      padding: 0.25rem 1vw;
      font-size: min(0.8rem, 2.9vw);
      line-height: 1.15;
    }
    .asking button {
      padding: 0.3rem 0.6rem;
      font-size: 0.75rem;
    }
  }
`;
