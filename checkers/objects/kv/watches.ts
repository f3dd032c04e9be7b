// Checks watches against the guarantees that etcd documents for them: ordered, unique, reliable, atomic, resumable and bookmarkable.
// A `watch` opens the stream of its process, and each `poll` of that process continues it.

import { firstIndex } from '../../first-index.ts';
import type { Operation } from '../../history/operation.ts';
import { actor } from '../../linearizability/explain/explanation.ts';
import type { Anomalies, Anomaly } from '../object-checker.ts';
import { type Change, type ChangeLog, changeText } from './change-log.ts';
import { type WatchEvent, type WatchResponse, watchStart } from './kv-calls.ts';

const guarantees = {
  unexpected: ['unexpected event', 'a watch delivers only events of keys with its prefix'],
  unordered: ['watch out of order', 'a watch delivers events and progress in the order of their revisions'],
  duplicated: ['duplicate event', 'a watch delivers each event once'],
  missed: [
    'missed event',
    'a watch delivers every event from its start revision on, unless it reports a compaction',
  ],
  split: ['split revision', 'the events of one revision arrive in one response'],
  early: ['event before the start', 'a watch delivers no event from before its start revision'],
  overtaken: [
    'premature progress notification',
    'a progress notification means that all events up to its revision were delivered',
  ],
  unseen: ['undelivered event', 'once all faults are healed, a watch must catch up'],
} as const;

type WatchViolation = keyof typeof guarantees;

export const watchKinds = Object.keys(guarantees).slice(1);

/** A revision that a watch has reached, and the operation in which it did. */
interface Mark {
  readonly revision: number;
  readonly operation: Operation;
}

export class Watch {
  readonly #opened: Operation;
  readonly #found: Anomalies;
  readonly #expected: readonly Change[];
  #start: number | undefined;
  /** The index of the first expected change that was not delivered. */
  #next = 0;
  #lastEvent: Mark | undefined;
  #progress: Mark | undefined;
  /** The keys that were delivered at the revision of the last event. */
  #firstKey: string | undefined;
  #otherKeys: Set<string> | undefined;
  /** After a compaction or a violation, nothing more is checked. */
  #hasEnded = false;
  #latest: Operation;

  constructor(opened: Operation, log: ChangeLog, found: Anomalies) {
    this.#opened = opened;
    this.#latest = opened;
    this.#found = found;
    this.#expected = log.under(opened.call.key ?? '');
    const from = watchStart(opened.call);
    if (from !== undefined) this.#startAt(from);
  }

  receive(operation: Operation, responses: readonly WatchResponse[]): void {
    this.#latest = operation;
    for (const { events = [], started, progress, compacted } of responses) {
      if (started !== undefined && this.#start === undefined) this.#startAt(started + 1);
      for (let i = 0; i < events.length && !this.#hasEnded; i++)
        this.#onEvent(events[i] as WatchEvent, i === 0);
      if (progress !== undefined && !this.#hasEnded) this.#onProgress(progress);
      this.#hasEnded ||= compacted !== undefined;
    }
  }

  /** Reports a change that was still missing in the last poll, if `isOverdue` says that the watch had time enough. */
  checkCaughtUp(isOverdue: (change: Change, poll: Operation) => boolean): void {
    const missing = this.#start === undefined ? undefined : this.#expected[this.#next];
    if (this.#hasEnded || missing === undefined || this.#lastEvent?.operation === this.#latest) return;
    if (isOverdue(missing, this.#latest))
      this.#report('unseen', `never delivered ${changeText(missing)}`, missing, missing.witness);
  }

  #startAt(revision: number): void {
    const expected = this.#expected;
    this.#start = revision;
    this.#next = firstIndex(expected.length, (i) => (expected[i] as Change).revision >= revision);
  }

  #onEvent(event: WatchEvent, opensResponse: boolean): void {
    const { key, revision } = event;
    if (this.#start === undefined) this.#startAt(revision);
    if (!this.#isNext(event)) this.#checkEvent(event, opensResponse);
    if (this.#hasEnded) return;
    if (revision === this.#lastEvent?.revision) (this.#otherKeys ??= new Set()).add(key);
    else [this.#firstKey, this.#otherKeys] = [key, undefined];
    this.#lastEvent = { revision, operation: this.#latest };
    this.#skipDelivered();
    this.#found.count('events');
  }

  /** The common case: the event opens a new revision, and is the change that the watch must deliver next. */
  #isNext({ key, revision }: WatchEvent): boolean {
    const next = this.#expected[this.#next];
    return (
      next?.revision === revision &&
      next.key === key &&
      revision > Math.max(this.#lastEvent?.revision ?? -Infinity, this.#progress?.revision ?? -Infinity)
    );
  }

  #checkEvent({ key, revision, value }: WatchEvent, opensResponse: boolean): void {
    const change = { key, revision, value: value ?? undefined };
    const delivered = `delivered ${changeText(change)}`;
    const last = this.#lastEvent;
    if (!key.startsWith(this.#opened.call.key ?? '')) return this.#report('unexpected', delivered, change);
    if (last !== undefined && revision < last.revision)
      return this.#report(
        'unordered',
        `${delivered} after revision ${last.revision}`,
        change,
        last.operation,
      );
    if (revision < (this.#start ?? 0)) return this.#report('early', delivered, change);
    if (revision === last?.revision && this.#wasDelivered(key))
      return this.#report('duplicated', `${delivered} twice`, change, last.operation);
    if (revision === last?.revision && opensResponse)
      return this.#report(
        'split',
        `${delivered} in a later response than the rest of that revision`,
        change,
        last.operation,
      );
    if (this.#progress !== undefined && revision <= this.#progress.revision)
      return this.#report(
        'overtaken',
        `${delivered} after it had reported progress to revision ${this.#progress.revision}`,
        change,
        this.#progress.operation,
      );
    const missing = revision === last?.revision ? undefined : this.#missingUpTo(revision - 1);
    if (missing !== undefined)
      this.#report(
        'missed',
        `skipped ${changeText(missing)} and delivered revision ${revision}`,
        missing,
        missing.witness,
      );
  }

  #onProgress(revision: number): void {
    const last = this.#lastEvent;
    const reported = `reported progress to revision ${revision}`;
    if (last !== undefined && revision < last.revision)
      return this.#report(
        'unordered',
        `${reported} after an event at revision ${last.revision}`,
        `progress to revision ${revision}`,
        last.operation,
      );
    if (this.#start === undefined) this.#startAt(revision + 1);
    const missing = this.#missingUpTo(revision);
    if (missing !== undefined)
      return this.#report(
        'overtaken',
        `${reported} before it had delivered ${changeText(missing)}`,
        missing,
        missing.witness,
      );
    if (revision > (this.#progress?.revision ?? -Infinity))
      this.#progress = { revision, operation: this.#latest };
  }

  /** The changes of one revision may arrive in any order. */
  #skipDelivered(): void {
    for (
      let change = this.#expected[this.#next];
      change !== undefined;
      change = this.#expected[++this.#next]
    ) {
      if (change.revision !== this.#lastEvent?.revision || !this.#wasDelivered(change.key)) return;
    }
  }

  #wasDelivered(key: string): boolean {
    return key === this.#firstKey || this.#otherKeys?.has(key) === true;
  }

  #missingUpTo(revision: number): Change | undefined {
    const change = this.#expected[this.#next];
    return change !== undefined && change.revision <= revision ? change : undefined;
  }

  #report(
    kind: WatchViolation,
    clause: string,
    about: Omit<Change, 'witness'> | string,
    other?: Operation,
  ): void {
    this.#hasEnded = true;
    const [title, guarantee] = guarantees[kind];
    const [opened, culprit] = [this.#opened, this.#latest];
    const from = watchStart(opened.call) ?? this.#start;
    const isMissing = typeof about !== 'string' && 'witness' in about;
    const fault = isMissing
      ? 'lost'
      : kind === 'duplicated'
        ? 'duplicated'
        : kind === 'unordered'
          ? 'out-of-order'
          : 'unexpected';
    this.#found.find(
      kind,
      (): Anomaly => ({
        shape: isMissing ? 'lost-element' : kind === 'duplicated' ? 'appended-twice' : 'out-of-order',
        title,
        happened: `a watch of ${opened.call.key ?? ''}* from revision ${from} at ${actor(culprit)} ${clause}`,
        because: [guarantee],
        operations: [other, opened, culprit],
        evidence: { element: typeof about === 'string' ? about : changeText(about), fault },
      }),
    );
  }
}
