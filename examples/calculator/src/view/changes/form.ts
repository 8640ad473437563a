// What the form of a change is given.
import type { StepView } from "../../compute/answers/steps.js";
import type { Change, ChangeOf } from "../../state/changes.js";
import { withChangeEdited } from "../../state/edits.js";
import type { Page } from "../page.js";

export interface Form<Kind extends Change["kind"]> {
  page: Page;
  change: ChangeOf<Kind>;
  /** Its last result, which may be for the values before an edit. */
  step: StepView | undefined;
  /** Whether `step` is for the values on screen. */
  isCurrent: boolean;
  /** A field that is set to undefined is removed. */
  edit(part: Partial<ChangeOf<Kind>>): void;
}

export function formOf<Kind extends Change["kind"]>(page: Page, at: number, change: ChangeOf<Kind>): Form<Kind> {
  const { last, current } = page.answers.planner.get("steps");
  const isSameKind = last?.question.changes[at]?.kind === change.kind;
  return {
    page,
    change,
    step: isSameKind ? last?.answer[at] : undefined,
    isCurrent: current !== undefined,
    edit(part) {
      const fields = Object.entries({ ...change, ...part }).filter(([, value]) => value !== undefined);
      page.set(withChangeEdited(page.state, at, Object.fromEntries(fields) as Change));
    },
  };
}
