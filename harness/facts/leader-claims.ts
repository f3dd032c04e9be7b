// What a run records of its leaders, and who leads according to that.

const shownChanges = 8;

export interface LeaderClaim {
  readonly node: string;
  /** 0 if the system has no terms. */
  readonly term: number;
  /** Seconds since the start of the run when the claim was first seen. */
  readonly since: number;
}

export interface LiveClaims {
  /** False if there are no claims, for example because the system has no leaders. */
  readonly isWatched: boolean;
  /** Highest term first. If there are two, the second leader is deposed but does not know it yet. */
  readonly now: readonly LeaderClaim[];
  /** How often a node became leader, or leader of a new term. */
  readonly changes: number;
  /** The latest changes, newest first. */
  readonly latest: readonly LeaderClaim[];
}

export function liveClaims(lines: readonly LeaderLine[]): LiveClaims {
  const now = new Map<string, LeaderClaim>();
  const knownTerms = new Map<string, number>();
  const changes: LeaderClaim[] = [];
  for (const { node, term, time } of lines) {
    if (node === undefined) continue;
    now.delete(node);
    if (term === undefined) continue;
    const claim = { node, term, since: time / 1e9 };
    now.set(node, claim);
    // A leader that did not answer for a while and then claims the same term has not changed.
    const isKnown = term === 0 ? changes.at(-1)?.node === node : knownTerms.get(node) === term;
    if (!isKnown) changes.push(claim);
    knownTerms.set(node, term);
  }
  return {
    isWatched: lines.some(({ node }) => node !== undefined),
    now: [...now.values()].sort((a, b) => b.term - a.term || (a.node < b.node ? -1 : 1)),
    changes: changes.length,
    latest: changes.toReversed().slice(0, shownChanges),
  };
}

/** A line of leaders.jsonl. Without a node it only relates the two clocks. */
export interface LeaderLine {
  /** Nanoseconds since the start of the history. */
  readonly time: number;
  /** Milliseconds since 1970, by the controller's clock. */
  readonly wallMs: number;
  readonly node?: string;
  /** The term of the claim; absent: the claim ended, or the node does not answer. */
  readonly term?: number;
  /** The node has claimed nothing: the outcomes of writes, or the traffic, suggest that it leads. */
  readonly isInferred?: true;
}

/** Whether no node has said that it leads, either to the adapter or in an append. */
export function isInferredBasis(basis: string | undefined): boolean {
  return basis === 'writes' || basis === 'traffic';
}
