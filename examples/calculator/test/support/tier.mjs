// Separates repetitions from the tests of CI. `make test-long` sets LONG_TESTS, and runs only the repetitions.

/** Returns the options of a test that may repeat another one with other input. */
export function repetitionIf(isRepetition) {
  if (!isRepetition) return {};
  return process.env.LONG_TESTS ? { only: true } : { skip: "run by make test-long" };
}
