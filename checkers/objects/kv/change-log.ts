// Reconstructs what the store did at each revision, from the replies to writes and from everything that reads and watches saw. Reports
// values that nobody wrote, and revisions about which two operations disagree.

import { firstIndex } from '../../first-index.ts';
import type { Operation } from '../../history/operation.ts';
import { type Json, sameValue } from '../../json.ts';
import { actor } from '../../linearizability/explain/explanation.ts';
import { pushTo } from '../../push-to.ts';
import type { Anomalies, Anomaly } from '../object-checker.ts';
import { entryText, writeNoun } from './kv-text.ts';
import type { Write, Writes } from './writes.ts';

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
  readonly #byRevision = new Map<number, Change[]>();
  /** The changes that the writes of one value to one key have made. */
  readonly #byWrites = new Map<readonly Write[], Change[]>();
  readonly #byKey = new Map<string, Change[]>();
  readonly #byPrefix = new Map<string, readonly Change[]>();
  #revisions: Float64Array = new Float64Array();

  constructor(writes: Writes, found: Anomalies) {
    this.#writes = writes;
    this.#found = found;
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
    if ((sources[0]?.operation.invokedAt ?? Infinity) > witness.completedAt)
      return this.#found.find('unexpected', () => neverWritten(key, value, witness));
    const others = this.#byRevision.get(revision) ?? [];
    const same = others.find((other) => other.key === key);
    if (same !== undefined && sameValue(same.value, value) && !(isWrite(same) && isWrite(change))) return;
    const rival = same ?? others.find((other) => !this.#mayBeInBatch(other) || !this.#mayBeInBatch(change));
    if (rival !== undefined) return this.#found.find('conflicting', () => twoChanges(rival, change));
    const made = this.#byWrites.get(sources) ?? [];
    if (made.length >= sources.length)
      return this.#found.find('conflicting', () => twoRevisions(made, change));
    pushTo(this.#byWrites, sources, change);
    pushTo(this.#byRevision, revision, change);
    pushTo(this.#byKey, key, change);
  }

  /** Must be called after the last `add`, and before the queries below. */
  seal(): void {
    for (const changes of this.#byKey.values()) changes.sort((a, b) => a.revision - b.revision);
    this.#revisions = Float64Array.from(this.#byRevision.keys()).sort();
  }

  /** The last known change of the key up to this revision. */
  latest(key: string, revision: number): Change | undefined {
    const changes = this.#byKey.get(key) ?? [];
    return changes[firstIndex(changes.length, (i) => (changes[i] as Change).revision > revision) - 1];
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
    if (sources.length === (this.#byWrites.get(sources)?.length ?? 0)) return false;
    const known = this.#revisions;
    const countUpTo = (revision: number) => firstIndex(known.length, (i) => (known[i] as number) > revision);
    const hasGap = countUpTo(until) - countUpTo(after) < until - after;
    return hasGap || this.#mayBeInBatch({ key, value });
  }

  #mayBeInBatch({ key, value }: Pick<Change, 'key' | 'value'>): boolean {
    return (
      value !== undefined && this.#writes.of(key, value).some(({ operation }) => operation.call.f === 'batch')
    );
  }
}

function isWrite({ witness: { call } }: Change): boolean {
  return !['get', 'list', 'watch', 'poll'].includes(call.f);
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

function twoRevisions(earlier: readonly Change[], change: Change): Anomaly {
  const other = earlier.at(-1) as Change;
  return {
    shape: 'appended-twice',
    title: 'write applied twice',
    happened: `${actor(change.witness)} returned ${changeText(change)}, and ${actor(other.witness)} at revision ${other.revision}`,
    because: [
      earlier.length === 1
        ? 'only one such write can have succeeded'
        : `only ${earlier.length} such writes can have succeeded, and each has another revision`,
    ],
    operations: [other.witness, change.witness],
    evidence: { element: changeText(change), fault: 'unexpected' },
  };
}
