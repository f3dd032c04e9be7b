// Reconstructs a node's state from its disk.

import { assert } from './assert.ts';
import { emptyLogBase, Log, type LogBase } from './log.ts';
import { Memberships } from './membership.ts';
import type { Entry, HardState, Membership, Snapshot } from './messages.ts';
import type { Recovered } from './node-state.ts';
import type { Rules } from './rules.ts';

export interface OnDisk {
  readonly hardState: HardState;
  /** The latest snapshot. The caller has restored the state from it. */
  readonly snapshot?: Snapshot;
  /** Without gaps. Starts at index 1, at an entry that the snapshot covers, or right after the snapshot. */
  readonly entries: readonly Entry[];
  /** The initial membership, used as long as neither snapshot nor log has one. */
  readonly membership: Membership;
}

/** Throws AssertionError if the parts cannot belong together. */
export function recoverState(
  { hardState: saved, snapshot, entries, membership }: OnDisk,
  rules: Pick<Rules, 'keepsLog' | 'stateAfterRestart' | 'recoversMembership'>,
): Recovered {
  const [base, kept] = snapshot === undefined ? [emptyLogBase, entries] : joinWith(snapshot, entries, rules);
  const log = new Log(kept, base);
  const hardState = rules.stateAfterRestart(saved, log.lastTerm);
  assert(log.lastTerm <= hardState.term, 'no entry has a higher term than the node', {
    lastTerm: log.lastTerm,
    term: hardState.term,
  });
  const since = snapshot === undefined ? { index: 0, membership } : snapshot;
  const later = rules.recoversMembership() ? kept.filter(({ index }) => index > since.index) : [];
  return { hardState, snapshot: snapshot ?? null, log, memberships: new Memberships(since, later) };
}

/**
 * Keeps a log that contains the snapshot's last entry or starts right after it; its first covered entry becomes the base.
 * Any other log was being replaced by a snapshot from the leader when the node crashed (§7).
 */
function joinWith(
  snapshot: Snapshot,
  entries: readonly Entry[],
  rules: Pick<Rules, 'keepsLog'>,
): readonly [LogBase, readonly Entry[]] {
  const [first, ...rest] = entries;
  if (first === undefined || first.index === snapshot.index + 1) return [snapshot, entries];
  assert(first.index <= snapshot.index, 'nothing is missing between snapshot and log', {
    snapshot: snapshot.index,
    first: first.index,
  });
  const found = entries[snapshot.index - first.index]?.term;
  return rules.keepsLog(found, snapshot.term) ? [first, rest] : [snapshot, []];
}
