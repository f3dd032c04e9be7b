// Reconstructs what the store did at each revision, from the replies to writes and from everything that reads and watches saw. Reports
// values that nobody wrote, and revisions about which two operations disagree.

import { firstIndex } from '../../first-index.ts';
import type { Operation } from '../../history/operation.ts';
import { type Json, sameValue } from '../../json.ts';
import { actor } from '../../linearizability/explain/explanation.ts';
import { pushTo } from '../../push-to.ts';
import type { Anomalies, Anomaly } from '../object-checker.ts';
import { isKeyWrite } from './kv-calls.ts';
import { entryText, writeNoun } from './kv-text.ts';
import type { Sources, Writes } from './writes.ts';

export interface Change {
  readonly key: string;
  /** Undefined for a delete. */
  readonly value: Json | undefined;
  readonly revision: number;
  /** The write that returned this revision, or else the first operation that saw the change. */
  readonly witness: Operation;
}

export class ChangeLog {
  readonly #writes: Writes;
  readonly #found: Anomalies;
  /** The first known change at each revision, and the other changes of a batch. */
  readonly #byRevision = new Map<number, Change>();
  readonly #restOfBatch = new Map<number, Change[]>();
  /** By the id of their sources: the number of known changes, and the one that was added last. */
  readonly #counts: Int32Array;
  readonly #lastAdded: (Change | undefined)[];
  readonly #byKey = new Map<string, Change[]>();
  readonly #byPrefix = new Map<string, readonly Change[]>();
  readonly #keysWithHiddenWrites = new Set<string>();
  #revisions: Float64Array = new Float64Array();

  constructor(writes: Writes, found: Anomalies) {
    this.#writes = writes;
    this.#found = found;
    this.#counts = new Int32Array(writes.sourcesCount);
    this.#lastAdded = Array.from({ length: writes.sourcesCount });
    for (const { all } of writes.byKey.values()) {
      for (const { key, value, operation, reply } of all) {
        // A delete of an absent key returns the current revision.
        if (reply.revision === undefined || (value === undefined && reply.deleted !== true)) continue;
        this.add({ key, value, revision: reply.revision, witness: operation });
      }
    }
  }

  add(change: Change): void {
    const { key, value, revision, witness } = change;
    const sources = this.#writes.of(key, value);
    if (sources === undefined || sources.invokedAt > witness.completedAt)
      return this.#found.find('unexpected', () => neverWritten(key, value, witness));
    const last = this.#lastAdded[sources.id];
    if (last?.revision === revision && !isWrite(change)) return;
    const first = this.#byRevision.get(revision);
    if (first !== undefined && !this.#joinsBatch(change, sources, first)) return;
    const count = this.#counts[sources.id] ?? 0;
    if (last !== undefined && count >= sources.count)
      return this.#found.find('conflicting', () => twoRevisions(last, count, change));
    this.#counts[sources.id] = count + 1;
    this.#lastAdded[sources.id] = change;
    if (first === undefined) this.#byRevision.set(revision, change);
    else pushTo(this.#restOfBatch, revision, change);
    pushTo(this.#byKey, key, change);
  }

  /** For a revision that already has a change: whether this is another key of the same batch. Reports a conflict. */
  #joinsBatch(change: Change, { hasBatch }: Sources, first: Change): boolean {
    const { key, value, revision } = change;
    const others = [first].concat(this.#restOfBatch.get(revision) ?? []);
    const same = others.find((other) => other.key === key);
    if (same !== undefined && sameValue(same.value, value) && !(isWrite(same) && isWrite(change)))
      return false;
    const rival =
      same ?? others.find((other) => !hasBatch || this.#writes.of(other.key, other.value)?.hasBatch !== true);
    if (rival !== undefined) this.#found.find('conflicting', () => twoChanges(rival, change));
    return rival === undefined;
  }

  /** Must be called after the last `add`, and before the queries below. */
  seal(): void {
    for (const changes of this.#byKey.values()) changes.sort((a, b) => a.revision - b.revision);
    this.#revisions = Float64Array.from(this.#byRevision.keys()).sort();
    for (const [key, { byValue }] of this.#writes.byKey) {
      for (const { id, count } of byValue.values())
        if (count !== this.#counts[id]) this.#keysWithHiddenWrites.add(key);
    }
  }

  /** The last known change of the key up to this revision. */
  latest(key: string, revision: number): Change | undefined {
    const changes = this.#byKey.get(key) ?? [];
    return changes[firstIndex(changes.length, (i) => (changes[i] as Change).revision > revision) - 1];
  }

  /** The first known change of the key after this revision. */
  next(key: string, revision: number): Change | undefined {
    const changes = this.#byKey.get(key) ?? [];
    return changes[firstIndex(changes.length, (i) => (changes[i] as Change).revision > revision)];
  }

  /** The known changes of keys with this prefix, by revision. */
  under(prefix: string): readonly Change[] {
    const changes =
      this.#byPrefix.get(prefix) ??
      this.#writes
        .keysUnder(prefix)
        .flatMap((key) => this.#byKey.get(key) ?? [])
        .sort((a, b) => a.revision - b.revision);
    this.#byPrefix.set(prefix, changes);
    return changes;
  }

  /** Whether a write of this value whose revision is unknown may have taken effect after revision `after`, up to `until`. */
  mayHide(key: string, value: Json | undefined, after: number, until: number): boolean {
    const sources = this.#writes.of(key, value);
    if (sources === undefined || sources.count === this.#counts[sources.id]) return false;
    return sources.hasBatch || this.#hasGap(after, until);
  }

  /** Like `mayHide`, for a write of any value. */
  mayHideAny(key: string, after: number, until: number): boolean {
    if (!this.#keysWithHiddenWrites.has(key)) return false;
    return this.#writes.batchedKeys.has(key) || this.#hasGap(after, until);
  }

  #hasGap(after: number, until: number): boolean {
    const known = this.#revisions;
    const countUpTo = (revision: number) => firstIndex(known.length, (i) => (known[i] as number) > revision);
    return countUpTo(until) - countUpTo(after) < until - after;
  }
}

function isWrite({ witness: { call } }: Change): boolean {
  return call.f === 'batch' || isKeyWrite(call.f);
}

/** `the put of 5 to a/1 at revision 7`. */
export function changeText({ key, value, revision }: Omit<Change, 'witness'>): string {
  return `${writeNoun(key, value)} at revision ${revision}`;
}

export function neverWritten(key: string, value: Json | undefined, witness: Operation): Anomaly {
  const seen = value === undefined ? `a delete of ${key}` : entryText(key, value);
  return {
    shape: 'never-written',
    title: 'unexpected value',
    happened: `${actor(witness)} returned ${seen}, which no client had requested`,
    because: ['every such write had failed, or had not begun yet'],
    operations: [witness],
    evidence: { element: seen },
  };
}

function twoChanges(first: Change, second: Change): Anomaly {
  const [one, other] = [first, second].map(
    ({ key, value, witness }) => `${writeNoun(key, value)} according to ${actor(witness)}`,
  );
  return {
    shape: 'reads-disagree',
    title: 'two writes at one revision',
    happened: `revision ${first.revision} is ${one}, and ${other}`,
    because: ['each revision belongs to one write'],
    operations: [first.witness, second.witness],
    evidence: { element: `revision ${second.revision}`, fault: 'duplicated' },
  };
}

/** `count`: the number of writes of this value, all of which already have a revision. */
function twoRevisions(other: Change, count: number, change: Change): Anomaly {
  return {
    shape: 'appended-twice',
    title: 'write applied twice',
    happened: `${actor(change.witness)} returned ${changeText(change)}, and ${actor(other.witness)} at revision ${other.revision}`,
    because: [
      count === 1
        ? 'only one such write can have succeeded'
        : `only ${count} such writes can have succeeded, and each has another revision`,
    ],
    operations: [other.witness, change.witness],
    evidence: { element: changeText(change), fault: 'unexpected' },
  };
}
