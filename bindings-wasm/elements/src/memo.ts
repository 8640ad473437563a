/** The same answer for the same arguments as the last time. */
export function memo<A extends unknown[], R>(made: (...given: A) => R): (...given: A) => R {
  let last: { given: A; answer: R } | undefined;
  return (...given) => {
    if (!last || given.some((value, at) => value !== last?.given[at])) last = { given, answer: made(...given) };
    return last.answer;
  };
}
