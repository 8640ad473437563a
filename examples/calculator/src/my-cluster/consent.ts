// A plan with errors is exported only once the user has accepted them.
import { html, nothing } from "lit";
import { checkbox } from "../controls/fields.js";

/** It is not part of the state, so a link or file cannot carry it. */
export class Consent {
  private accepted: string | undefined;

  constructor(private readonly changed: () => void) {}

  allows(errors: readonly string[]): boolean {
    return errors.length === 0 || this.accepted === errors.join();
  }

  render(errors: readonly string[]): unknown {
    if (errors.length === 0) return nothing;
    const accept = (isChecked: boolean): void => {
      this.accepted = isChecked ? errors.join() : undefined;
      this.changed();
    };
    return html`<div class="errors">
      <p class="fault" role="alert">The plan has errors: ${errors.join("; ")}.</p>
      ${checkbox("Export it despite the errors", this.allows(errors), accept)}
    </div>`;
  }
}
