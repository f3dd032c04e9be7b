// Lets a caller do other work in the middle of a long check.

/** A computation that yields after each slice of its work. */
export type Sliced<Result> = Generator<void, Result, void>;

export const eventsPerSlice = 100;

export function runToEnd<Result>(work: Sliced<Result>): Result {
  let step = work.next();
  while (!step.done) step = work.next();
  return step.value;
}
