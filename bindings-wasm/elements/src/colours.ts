// The picture's colours by name, as a script reads them.
export type Colours = (name: string) => string;

const NAMES = ["paper", "ink", "faint", "line", "tint", "accent", "leader", "follower", "broken", "warning", "leaving"];

/** Elements that have the colours: the browser makes "rgb(1, 2, 3)" of "light-dark(...)" for those alone. */
export const samples = (): HTMLElement[] =>
  NAMES.map((name) => {
    const sample = document.createElement("i");
    sample.hidden = true;
    sample.style.color = `var(--${name})`;
    return sample;
  });

/** The colour of a name, `--leader` say, as "rgb(1, 2, 3)" as it is now. */
export function coloursOf(made: readonly HTMLElement[]): Colours {
  const known = new Map(made.map((sample, at) => [`--${NAMES[at]}`, getComputedStyle(sample).color]));
  return (name) => known.get(name) ?? "";
}
