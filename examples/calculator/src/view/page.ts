// What every part of the view is given. A part is a function from this to a template.
import type { Fold } from "../compute/answers/details.js";
import type { Rejection } from "../compute/admission.js";
import type { Input, State } from "../state/state.js";
import type { Questions } from "./questions.js";

/** What the page remembers besides its state. None of it is shared or undone. */
export interface Ui {
  /** The index of the change whose form is open. */
  open: number | undefined;
  /** The brokers that are selected in the picture. */
  selected: readonly number[];
  fold: Fold | undefined;
  /** Whether the form of a design or of the inputs is open. */
  editsCluster: boolean;
  /** Whether a field has asked for the names of the topics. */
  suggestsTopics: boolean;
  withBatches: boolean;
  /** The errors that the user has accepted, as text. */
  accepted: string | undefined;
  /** What became of the last export. */
  exported: string;
  /** The text in the box for inputs. */
  draft: string;
  notice: Notice | undefined;
}

/** What became of the last input, link or file. */
export interface Notice {
  faults: Rejection[];
  notes: string[];
  /** Adds the last inputs again without replacing any. */
  keepAll?: () => void;
  /** Whether the changes were planned again for newer input, in which they may be done. */
  isReplanned?: boolean;
}

export interface Page {
  readonly state: State;
  readonly ui: Readonly<Ui>;
  readonly answers: Questions;
  /** Whether a field has text that was not applied. The results are then for its previous value. */
  readonly hasInvalidField: boolean;
  /** Whether the text of a field is still being read. The results are then for its previous value too. */
  readonly hasPendingField: boolean;
  /** `focus` selects the control that gets the focus, for an edit that removes the one that has it. */
  set(state: State, focus?: string): void;
  show(ui: Partial<Ui>, focus?: string): void;
  /** Loads inputs, plans, or a file of the calculator. */
  take(inputs: readonly Input[]): Promise<void>;
}
