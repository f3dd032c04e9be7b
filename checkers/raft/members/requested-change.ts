// What a run's history says about the changes of members that the test itself requested.

/** The changes of one run are in order, and do not overlap. */
export interface RequestedChange {
  /** The time of its first request. */
  readonly from: number;
  /** The nodes that may be outside the cluster meanwhile. */
  readonly targets: readonly string[];
  /** Absent if a request may still take effect when the history ends. */
  readonly end?: ChangeEnd;
}

export interface ChangeEnd {
  readonly time: number;
  /** Some of them may be learners. Absent if they are the same as before. */
  readonly members?: readonly string[];
  /** The members that have left the cluster and joined it again. */
  readonly rejoined: readonly string[];
}

/** A change that lasts for the whole run, for when the times of these say nothing. */
export function asEndlessChange(changes: readonly RequestedChange[]): RequestedChange {
  return { from: -Infinity, targets: changes.flatMap(({ targets }) => targets) };
}

export function isKnownToCover({ from, end }: RequestedChange, time: number): boolean {
  return from > -Infinity && from <= time && time <= (end?.time ?? Infinity);
}
