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
    .steps .tasks > div {
      flex-wrap: nowrap;
      gap: 0.2rem;
    }
    .steps .tasks button {
      align-content: center;
      padding: 0.25rem 1vw;
      font-size: min(0.8rem, 2.9vw);
      line-height: 1.15;
      text-align: center;
    }
    /* The steps beside it do the same. */
    .steps > .primary {
      display: none;
    }
  }
`;
