// Tracks the current leaders during a run.

import type { LeaderLine } from '../observers/watch-leaders.ts';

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
