// What a check found, as workers hand it to the page.
import type { Cause, Finding, NotChecked } from "podstripe";

export interface Checked {
  /** The first ones of each cause. */
  findings: Finding[];
  /** How many there are in all. */
  found: number;
  /** The most harmful first; none where the check names none. */
  causes: Cause[];
  notChecked: NotChecked[];
}

/** Findings of a cause that are handed over. */
const MOST = 50;

/** A cluster may have hundreds of thousands of findings. */
export function pick({ findings, causes = [], notChecked }: Omit<Checked, "found" | "causes"> & { causes?: Cause[] }) {
  const taken = new Map<string, number>();
  const some = findings.filter(({ cause = "" }) => {
    const before = taken.get(cause) ?? 0;
    taken.set(cause, before + 1);
    return before < MOST;
  });
  return { findings: some, found: findings.length, causes, notChecked } satisfies Checked;
}
