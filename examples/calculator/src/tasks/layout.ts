// The layout of the task picker, the forms and the exports of new topics.
import { css, type CSSResult } from "lit";

export const taskLayout: CSSResult = css`
  .tasks > div {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem;
  }
  .tasks button {
    display: grid;
    align-content: start;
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
  .tasks button[aria-current] {
    border-color: var(--accent);
    background: var(--tint);
  }
  .tasks.asking > div {
    display: grid;
    gap: 0.6rem;
    grid-template-columns: repeat(auto-fit, minmax(min(15rem, 40vw), 1fr));
  }
  .tasks.asking button {
    padding: 0.6rem 0.8rem;
  }
  .tasks.asking b {
    color: var(--accent);
    font-size: 1rem;
  }
  .tasks button:hover {
    border-color: var(--accent);
  }
  .task .knobs {
    column-gap: 0.8rem;
  }
  .task textarea {
    resize: vertical;
  }
  .new-topic + .new-topic {
    margin-top: 0.6rem;
    border-top: 1px solid var(--line);
  }
  .plan .figures {
    max-width: 50rem;
    margin-bottom: 0.5rem;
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
    .tasks:not(.asking) button {
      padding: 0.25rem 0.4rem;
      font-size: 0.72rem;
    }
  }
`;
