// Collects the effects of a step, and merges the effects of several steps. The order persist → send → apply → answer is
// part of the algorithm: a vote, a reply to the leader, an applied result or a reply to a client may leave the node only
// after all earlier decisions are on disk. A leader's own requests need not wait, because it counts only the persisted part
// of its own log (thesis §10.2.1).

import { appendLimits } from './limits.ts';
import type {
  Answer,
  Effects,
  Entry,
  Envelope,
  Forgotten,
  HardState,
  Index,
  Message,
  NodeId,
  Snapshot,
} from './messages.ts';

type Append = Extract<Message, { kind: 'append' }>;

/** Shared, because most steps have few effects. */
const empty: readonly never[] = [];

/** The list with one more item. Reuses the array unless it is the shared empty one. */
export function added<T>(list: readonly T[], item: T): readonly T[] {
  if (list.length === 0) return [item];
  (list as T[]).push(item);
  return list;
}

/** Collects the effects of one step. */
export class EffectsBuilder {
  hardState: HardState | undefined;
  snapshot: Snapshot | undefined;
  truncateFrom: Index | undefined;
  compactTo: Index | undefined;
  whenPersisted: Effects['whenPersisted'];
  restore: Snapshot | undefined;
  append: readonly Entry[] = empty;
  send: readonly Envelope[] = empty;
  apply: readonly Entry[] = empty;
  answers: readonly Answer[] = empty;
  forgotten: readonly Forgotten[] = empty;

  /** Always creates objects of the same shape, which keeps property access fast. */
  finish(): Effects {
    const { hardState, snapshot, truncateFrom, compactTo, append, send, forgotten } = this;
    const isEmpty = append.length === 0 && (hardState ?? snapshot ?? truncateFrom ?? compactTo) === undefined;
    return {
      persist: isEmpty ? undefined : { hardState, snapshot, truncateFrom, append, compactTo },
      whenPersisted: this.whenPersisted,
      // No message may carry a term that this node could forget in a crash, or it could become the leader of that term
      // twice.
      send: hardState === undefined ? send : send.map((envelope) => ({ ...envelope, barrier: 'persisted' })),
      forgotten: forgotten.length === 0 ? undefined : forgotten,
      restore: this.restore,
      apply: this.apply,
      answers: this.answers,
    };
  }
}

/**
 * Merges the effects of consecutive steps of one node. Carrying out the result is as safe as carrying out the steps one
 * by one: a crash before the sync looks like a crash before the first step, with all received messages lost; after the
 * sync the disk is in the state of the last step, and earlier messages merely arrive late. This also holds if a later
 * step truncates an entry that an earlier one acknowledged, because a later term has overwritten it.
 */
export function mergeEffects(list: readonly Effects[]): Effects {
  const only = list.length === 1 ? list[0] : undefined;
  if (only !== undefined) return only;
  const all = new EffectsBuilder();
  for (const { persist, whenPersisted, send, forgotten = empty, restore, apply, answers } of list) {
    if (persist !== undefined) addPersist(all, persist);
    all.whenPersisted = whenPersisted ?? all.whenPersisted;
    all.restore = restore ?? all.restore;
    for (const envelope of send) all.send = added(all.send, envelope);
    for (const item of forgotten) all.forgotten = added(all.forgotten, item);
    for (const entry of apply) all.apply = added(all.apply, entry);
    for (const answer of answers) all.answers = added(all.answers, answer);
  }
  all.send = joinAppends(all.send);
  if (all.restore !== undefined) dropCovered(all, all.restore.index);
  return all.finish();
}

/** A truncation always comes with new entries, so `append` is never empty after a cut. */
function addPersist(all: EffectsBuilder, next: NonNullable<Effects['persist']>): void {
  all.hardState = next.hardState ?? all.hardState;
  if (next.snapshot !== undefined) {
    all.snapshot = next.snapshot;
    [all.truncateFrom, all.compactTo, all.append] = [undefined, undefined, empty];
  }
  if (next.truncateFrom !== undefined) {
    // Cuts entries that are not written yet without a truncation on disk. After a snapshot there are no others.
    const first = all.append[0]?.index ?? Number.POSITIVE_INFINITY;
    if (next.truncateFrom < first) all.truncateFrom = Math.min(all.truncateFrom ?? first, next.truncateFrom);
    all.append = all.append.slice(0, Math.max(0, next.truncateFrom - first));
  }
  for (const entry of next.append) all.append = added(all.append, entry);
  all.compactTo = next.compactTo ?? all.compactTo;
}

/** Entries that the snapshot covers are not applied, so their results are unknown. */
function dropCovered(all: EffectsBuilder, restored: Index): void {
  const covered = new Set(all.apply.map(({ index }) => index).filter((index) => index <= restored));
  all.apply = all.apply.filter(({ index }) => index > restored);
  all.answers = all.answers.map((answer) =>
    answer.kind === 'committed' && covered.has(answer.index)
      ? { kind: 'abandoned', ticket: answer.ticket }
      : answer,
  );
}

/** Merges consecutive appends to the same peer, so that a batch of proposals becomes one message. */
function joinAppends(envelopes: readonly Envelope[]): readonly Envelope[] {
  if (envelopes.length < 2) return envelopes;
  const joined: Envelope[] = [];
  const lastTo = new Map<NodeId, number>();
  for (const envelope of envelopes) {
    const { to, message } = envelope;
    const position = lastTo.get(to) ?? -1;
    const both = message.kind === 'append' && joinedAppend(joined[position]?.message, message);
    if (both) joined[position] = { ...envelope, message: both };
    else lastTo.set(to, joined.push(envelope) - 1);
  }
  return joined;
}

/**
 * Returns `undefined` if `next` does not continue `first`, or if the result would exceed the limits
 * of one append. The result has the round of `next`, since no part of it was sent before that round
 * started.
 */
function joinedAppend(first: Message | undefined, next: Append): Append | undefined {
  if (first?.kind !== 'append' || next.term !== first.term) return undefined;
  const { prevIndex, prevTerm } = first;
  if (next.prevIndex !== prevIndex + first.entries.length) return undefined;
  if (next.entries.length === 0) return { ...next, prevIndex, prevTerm, entries: first.entries };
  const entries = [...first.entries, ...next.entries];
  const dataLength = entries.reduce((total, { data }) => total + data.length, 0);
  const exceedsLimits = entries.length > appendLimits.entries || dataLength > appendLimits.dataLength;
  return exceedsLimits ? undefined : { ...next, prevIndex, prevTerm, entries };
}
