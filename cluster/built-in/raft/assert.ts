// Assertions that stay enabled in production: a node with inconsistent state must stop before it responds.

/** A violated invariant of the core. The cause is a bug (or a mutant), never the network or a client. */
export class AssertionError extends Error {
  override readonly name = 'AssertionError';
}

/** Throws {@link AssertionError} with the facts in its message if the condition does not hold. */
export function assert(
  condition: boolean,
  claim: string,
  facts: Readonly<Record<string, unknown>>,
): asserts condition {
  if (condition) return;
  const numbers = Object.entries(facts).map(([name, value]) => `${name} ${JSON.stringify(value)}`);
  throw new AssertionError(`broken: ${claim} (${numbers.join(', ')})`);
}
