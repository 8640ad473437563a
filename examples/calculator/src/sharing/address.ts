// The state as the fragment of the page's address.
import { checked } from "../state/fields.js";
import { migrated } from "../state/migration.js";
import { FIRST, NOTHING_LOADED, State, isPrivate } from "../state/state.js";
import { MOST_SHORT, type Text } from "../state/text.js";
import { messageOf } from "../words.js";
import { fieldsOf, linkOf } from "./link.js";

export interface Opened {
  state: State;
  /** Why the first sample is shown in its place. */
  fault?: string;
}

/** Reads the fields of any version. Versions 1 to 6 have no list of changes. */
export const stateOfFields = (fields: Record<string, unknown>): State =>
  "changes" in fields ? checked(State, fields) : migrated(fields);

export function stateOfFragment(fragment: string): Opened {
  if (fragment.length < 2) return { state: FIRST };
  try {
    return { state: stateOfFields(fieldsOf(fragment)) };
  } catch (fault) {
    return { state: FIRST, fault: `Cannot read this link: ${messageOf(fault)}. Showing the sample instead.` };
  }
}

/** Returns whether the inputs and the pasted plans are short enough for a link. */
export function fitsLink({ cluster, changes, pinned }: State): boolean {
  const inputs = cluster.kind === "loaded" ? cluster.inputs.map(({ text }) => text) : [];
  const plans = [...changes, ...(pinned?.changes ?? [])].map((change) => (change.kind === "plan" ? change.text : null));
  const lengthOf = (text: Text | null): number => (text instanceof File ? Infinity : (text?.length ?? 0));
  return [...inputs, ...plans].reduce((sum: number, text) => sum + lengthOf(text), 0) <= MOST_SHORT;
}

/** Returns the fragment for the address bar. That of a private state has nothing of it, and offers to load a cluster. */
export const fragmentOf = (state: State): string =>
  linkOf(isPrivate(state) ? { cluster: NOTHING_LOADED, changes: [] } : state);
