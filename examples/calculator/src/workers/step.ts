/** The progress of a long computation. */
export interface Step {
  done: number;
  of: number;
  words: string;
}
