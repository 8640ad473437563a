// The styles of the verdict, the figures and the risks. Sizes follow the page's font, and red means harm.
import { css, type CSSResult } from "lit";

export const summaryStyles: CSSResult = css`
  :host {
    line-height: 1.4;
    overflow-wrap: anywhere;
  }
  p,
  dl,
  dd,
  ul {
    margin: 0;
    padding: 0;
  }
  :focus-visible {
    outline: 2px solid var(--accent);
  }
  .faint {
    color: var(--faint);
  }
  .verdict,
  li {
    display: flex;
    gap: 0.55em;
  }
  .verdict {
    font-size: clamp(1.05em, 4vw, 1.25em);
    font-weight: 600;
  }
  .fault {
    color: var(--broken);
  }
  .fine {
    --tone: var(--good);
  }
  .warning {
    --tone: var(--warning);
  }
  .error {
    --tone: var(--broken);
  }
  .info {
    --tone: var(--accent);
  }
  .sign {
    flex: none;
    width: 1.4em;
    height: 1.4em;
    margin-top: 0.175em;
    border-radius: 50%;
    background: var(--tone, var(--faint));
    color: var(--paper);
    font-size: 0.8em;
    font-weight: 700;
    text-align: center;
  }
  .figures {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(8.5em, 1fr));
    gap: 0.6em;
    margin-top: 0.9em;
  }
  .figures div {
    padding: 0.55em 0.8em;
    border: 1px solid var(--tone, var(--line));
    border-radius: 8px;
  }
  .figures :is(dt, dd.faint) {
    font-size: 0.82em;
  }
  .value {
    color: var(--tone, inherit);
    font-size: 1.6em;
    font-weight: 600;
    line-height: 1.25;
  }
  .value span {
    font-weight: 400;
  }
  .before {
    color: var(--faint);
    font-size: 0.62em;
  }
  .risks {
    margin-top: 0.9em;
    font-size: 0.92em;
  }
  li {
    margin-bottom: 0.4em;
  }
  li b {
    margin-right: 0.2em;
    color: var(--tone, var(--faint));
    font-weight: 600;
  }
  .advice {
    display: block;
    color: var(--faint);
  }
  summary {
    width: fit-content;
    padding-block: 0.15em;
    color: var(--faint);
    cursor: pointer;
  }
  details dl {
    display: grid;
    grid-template-columns: fit-content(35%) 1fr;
    gap: 0.15em 1em;
  }
  details dt {
    color: var(--faint);
  }
`;
