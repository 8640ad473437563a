// The error of a field. It has one line in the gap below the field, so it moves nothing.
import { html, nothing, type TemplateResult } from "lit";

/** The tooltip has the whole text, in case the line is cut. */
export const fieldError = (id: string, text: string): TemplateResult =>
  html`<span id=${id} class="fault" role=${text ? "alert" : nothing} title=${text || nothing}>${text}</span>`;
