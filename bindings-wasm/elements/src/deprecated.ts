// Former exports of `podstripe-elements/diagram`.
import { nameOf, type Line } from "./lines.js";

const MAX_LENGTH = 48;

/** @deprecated Use `shortNames`, which keeps the names of a diagram's rows distinct. */
export function shortName(line: Line): string {
  const name = nameOf(line);
  return name.length > MAX_LENGTH ? `${name.slice(0, MAX_LENGTH / 2)}…${name.slice(-MAX_LENGTH / 2)}` : name;
}
