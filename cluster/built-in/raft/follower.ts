// How a follower handles entries (§5.3) and snapshots (§7). The caller has verified that the sender is the current term's
// leader.

import { assert } from './assert.ts';
import type { Entry, Message, NodeId, Snapshot } from './messages.ts';
import type { NodeState } from './node-state.ts';
import { IncomingSnapshot } from './replication/incoming-snapshot.ts';
import { noRound } from './replication/replication.ts';

type Received<Kind extends Message['kind']> = Extract<Message, { kind: Kind }>;

/** §5.1: replies to a stale leader with the current term. The reply does not confirm any round. */
export function rejectStale(node: NodeState, from: NodeId, message: Received<'append' | 'install'>): void {
  if (message.kind === 'append') {
    const { prevIndex } = message;
    const firstIndex = node.log.lastIndex + 1;
    node.send(from, { kind: 'refused', term: node.term, round: noRound, prevIndex, firstIndex });
  } else {
    const { index } = message.mark;
    node.send(from, { kind: 'installed', term: node.term, round: noRound, index, offset: 0, done: false });
  }
}

export class Follower {
  readonly #node: NodeState;
  readonly #incoming: IncomingSnapshot;

  constructor(node: NodeState) {
    this.#node = node;
    this.#incoming = new IncomingSnapshot(node.rules);
  }

  onAppend(from: NodeId, append: Received<'append'>): void {
    const node = this.#node;
    const { log, rules, term } = node;
    const { round, prevIndex, prevTerm, entries } = append;
    const found = log.termAt(prevIndex);
    // The entry is covered by a snapshot and thus committed, so every leader has it (§5.4.3).
    const isCovered = prevIndex < log.base.index;
    if (!isCovered && !rules.fitsLog(found, prevTerm)) {
      const hint =
        found === undefined
          ? { firstIndex: log.lastIndex + 1 }
          : { firstIndex: log.firstIndexOfTermAt(prevIndex), conflictTerm: found };
      node.commit = rules.commitWhenRefused(node.commit, append.commit, log.lastIndex);
      node.send(from, { kind: 'refused', term, round, prevIndex, ...hint });
      return;
    }
    const hasChanged = this.#append(
      isCovered ? entries.filter(({ index }) => index > log.base.index) : entries,
    );
    const covered = prevIndex + entries.length;
    node.commit = Math.max(node.commit, rules.followerCommit(append.commit, covered, log.lastIndex));
    const match = rules.knownMatch(covered, log.lastIndex);
    const barrier = rules.mustPersistFirst(hasChanged) ? 'persisted' : 'none';
    node.send(from, { kind: 'appended', term, round, match }, barrier);
  }

  /**
   * Truncates the log at the first conflicting entry. If there is no conflict, later entries are kept, because a delayed,
   * shorter append must not undo a longer one. Returns whether the log changed.
   */
  #append(entries: readonly Entry[]): boolean {
    const { log, rules, commit } = this.#node;
    for (const [position, { index, term }] of entries.entries()) {
      const found = log.termAt(index);
      if (rules.conflicts(found, term)) {
        assert(rules.mayTruncate(index, commit), 'a committed entry is never overwritten', {
          truncateFrom: index,
          commit,
          termFound: found,
          termSent: term,
        });
        this.#node.truncateFrom(index);
      } else if (found !== undefined) continue;
      this.#node.append(entries.slice(position));
      return true;
    }
    return false;
  }

  /** A duplicate or delayed chunk changes nothing, and is answered with the offset that is needed. */
  onInstall(from: NodeId, install: Received<'install'>): void {
    const node = this.#node;
    const { round, mark } = install;
    const answer = (offset: number, done: boolean) =>
      node.send(from, { kind: 'installed', term: node.term, round, index: mark.index, offset, done });
    if (!node.rules.isSnapshotNewer(mark.index, node.commit)) return answer(0, true);
    if (!node.rules.mayInstall(node.id, mark.membership)) return answer(0, false);
    const { offset, whole } = this.#incoming.take(install);
    if (whole !== undefined) this.#install(whole);
    answer(offset, whole !== undefined);
  }

  #install(snapshot: Snapshot): void {
    const node = this.#node;
    if (node.rules.keepsLog(node.log.termAt(snapshot.index), snapshot.term)) {
      // The log already has everything that the snapshot covers, so only the commit index can change.
      node.commit = Math.max(node.commit, snapshot.index);
      return;
    }
    assert(
      node.rules.mayTruncate(snapshot.index, node.commit),
      'a snapshot never discards a committed entry',
      {
        snapshot: snapshot.index,
        commit: node.commit,
      },
    );
    node.install(snapshot);
  }
}
