// Why one write of a key was put before another.

/** The interval `first` ends before `second` starts. */
export interface Constraint {
  readonly first: number;
  readonly second: number;
  readonly choice: Choice;
}

export interface Choice {
  /** An interval of the earlier write, and one of the later. */
  readonly first: number;
  readonly second: number;
  /** Why the opposite order is impossible. Absent for a guess. */
  readonly reason: Reason | undefined;
  /** Increases with each choice. */
  readonly number: number;
  /** For a guess: the choices whose reasons rest on it. */
  dependents: Choice[] | undefined;
}

/** A contradiction, which arises if these guesses hold. */
export interface Reason {
  readonly guesses: readonly Choice[];
  readonly vertices: readonly number[];
  /** The reasons that it builds on. */
  readonly premises: readonly Reason[];
}

/** The contradiction of a cycle through these vertices and choices. */
export function reasonOfCycle(vertices: readonly number[], choices: readonly Choice[]): Reason {
  const guesses = choices.flatMap((choice) => choice.reason?.guesses ?? choice);
  return {
    guesses: choices.length > 1 ? [...new Set(guesses)] : guesses,
    vertices,
    premises: choices.flatMap(({ reason }) => reason ?? []),
  };
}

/** The contradiction that remains if each order of two intervals has one. */
export function reasonOfBoth(a: Reason, b: Reason): Reason {
  return { guesses: [...new Set([...a.guesses, ...b.guesses])], vertices: [], premises: [a, b] };
}

/** All vertices that the contradiction needs. */
export function verticesOf(reason: Reason): number[] {
  const reasons = new Set([reason]);
  // The set grows during the loop.
  for (const { premises } of reasons) for (const premise of premises) reasons.add(premise);
  return [...reasons].flatMap(({ vertices }) => vertices);
}
