// A field whose text can differ from the page's state, because it is invalid or still being typed.

/** It dispatches a bubbling "edited" event whenever its text changes. Nothing is exported while it has a problem. */
export interface Draft extends HTMLElement {
  readonly label: string;
  /** Why the text was not applied, or "". */
  readonly problem: string;
  /** Replaces the text with the state's value. */
  discard(): void;
}

export const reportEdit = (field: Draft): boolean =>
  field.dispatchEvent(new CustomEvent("edited", { detail: field, bubbles: true, composed: true }));
