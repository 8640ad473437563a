// What the panels have in common.
import { css } from "lit";

/** A label above its field. */
export const field = css`
  .field {
    position: var(--field-position, relative);
    display: grid;
    gap: 0.15rem;
    padding-bottom: var(--field-gap, 1.15rem);
    font-size: 0.875rem;
  }
  .field select,
  .field textarea,
  .field input {
    box-sizing: border-box;
    width: 100%;
    min-height: 2rem;
    padding: 0.2rem 0.5rem;
    border: 1px solid var(--line);
    border-radius: 6px;
    background: var(--paper);
    color: inherit;
    font: inherit;
  }
  .field [aria-invalid="true"] {
    border-color: var(--broken);
  }
  .field .fault {
    position: absolute;
    inset: auto 0 0;
    color: var(--broken);
    font-size: 0.78rem;
    font-weight: 400;
    line-height: 1.15rem;
    white-space: nowrap;
    text-overflow: ellipsis;
    overflow: hidden;
  }
  .field :focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }
`;

export const buttons = css`
  .button {
    min-height: 2rem;
    padding: 0.25rem 0.8rem;
    border: 1px solid var(--line);
    border-radius: 6px;
    background: var(--paper);
    color: inherit;
    font: inherit;
    font-size: 0.875rem;
    cursor: pointer;
  }
  .button:hover:enabled {
    border-color: var(--accent);
  }
  .button.primary {
    padding: 0.45rem 1.1rem;
    border-color: var(--accent);
    background: var(--accent);
    color: var(--paper);
    font-size: 0.95rem;
    font-weight: 600;
  }
  button:disabled {
    opacity: 0.5;
    cursor: default;
  }
  :focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }
`;

export const panel = css`
  :host {
    display: block;
  }
  h2 {
    margin: 1.4rem 0 0.5rem;
    font-size: 1.05rem;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  h3 {
    margin: 0 0 0.4rem;
    font-size: 0.95rem;
  }
  h2:first-of-type {
    margin-top: 0;
  }
  p {
    margin: 0.3rem 0;
    font-size: 0.9rem;
  }
  .fields {
    display: grid;
    gap: 0 1rem;
    grid-template-columns: repeat(auto-fit, minmax(min(13rem, 100%), 1fr));
    align-items: start;
  }
  .check {
    display: block;
    margin: 0.5rem 0;
    font-size: 0.9rem;
  }
  .scroll {
    max-height: 22rem;
    overflow: auto;
  }
  .facts {
    margin: 0;
    font-size: 0.9rem;
  }
  .marked dt,
  .unmet {
    color: var(--warning);
  }
  .facts > div {
    overflow-wrap: anywhere;
    display: grid;
    gap: 0.5rem;
    grid-template-columns: 5.6rem minmax(0, 1fr);
    padding: 0.15rem 0;
  }
  .facts dd {
    margin: 0;
  }
  .changes td {
    text-align: start;
  }
  :where(.facts) dt,
  del {
    color: var(--faint);
  }
  ${field}
  ${buttons}
  .fault {
    color: var(--broken);
  }
  .warned {
    padding: 0.5rem 0.8rem;
    border-left: 4px solid var(--warning);
  }
  .faint {
    color: var(--faint);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: 0.88rem;
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    padding: 0.15rem 0.3rem;
    border-bottom: 1px solid var(--line);
    font-weight: 400;
    text-align: end;
  }
  th:first-child,
  td:first-child {
    padding-left: 0;
    text-align: start;
  }
  thead th {
    color: var(--faint);
  }
  ul {
    margin: 0;
    padding-left: 1.1rem;
    font-size: 0.88rem;
  }
  li {
    margin-bottom: 0.3rem;
    overflow-wrap: anywhere;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem 0.6rem;
    align-items: center;
  }
  /* The field's error goes below the slider. */
  .slid {
    --field-position: static;
    --field-gap: 0.3rem;
    position: relative;
    padding-bottom: 1.15rem;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .error b {
    color: var(--broken);
  }
  .warning b {
    color: var(--warning);
  }
  code {
    overflow-wrap: anywhere;
    font-size: 0.82rem;
  }
  details {
    margin-top: 0.4rem;
    padding: 0.35rem 0.6rem;
    border: 1px solid var(--line);
    border-radius: 6px;
    font-size: 0.9rem;
  }
  details[open] > summary {
    margin-bottom: 0.5rem;
  }
  summary {
    cursor: pointer;
  }
  .findings {
    padding: 0;
    list-style: none;
  }
  .findings > li {
    margin: 0;
    padding: 0.25rem 0;
    border-bottom: 1px solid var(--line);
  }
  .findings .findings {
    margin-left: 1rem;
  }
  .message b {
    margin-right: 0.3rem;
  }
  .remedy {
    color: var(--faint);
  }
  .gaps,
  .findings details {
    margin: 0;
    padding: 0;
    border: 0;
    font-size: inherit;
  }
  .gaps {
    padding: 0.25rem 0;
    font-size: 0.88rem;
  }
  input[type="range"] {
    width: 100%;
    margin: 0;
  }
  button.plain {
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font: inherit;
    font-size: 0.9rem;
    cursor: pointer;
    text-decoration: underline dotted;
  }
  @media print {
    button.plain {
      color: inherit;
      text-decoration: none;
    }
  }
`;
