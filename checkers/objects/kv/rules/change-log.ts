// The known changes by key and by prefix, and where writes with unknown revisions may hide between them.

import { firstIndex } from '../../../first-index.ts';
import { pushTo } from '../../../push-to.ts';
import type { Facts, Seen } from '../facts/facts.ts';

export interface KnownChange extends Seen {
  readonly revision: number;
}

type Kinds = { puts: boolean; deletes: boolean; batches: boolean };

export class ChangeLog {
  readonly #facts: Facts;
  readonly #byKey = new Map<string, KnownChange[]>();
  readonly #byPrefix = new Map<string, readonly KnownChange[]>();
  /** By key: the kinds of its writes whose revision is unknown. */
  readonly #unplaced = new Map<string, Kinds>();
  /** The known revisions, and those with a known writer. */
  readonly #known: readonly number[];
  readonly #assigned: readonly number[];

  constructor(facts: Facts) {
    const { knownRevisions, writes, byRevision, revisions } = facts;
    this.#facts = facts;
    for (const known of knownRevisions)
      for (const change of facts.changesAt(known)) pushTo(this.#byKey, change.key, change as KnownChange);
    this.#known = knownRevisions.map(({ revision }) => revision);
    this.#assigned = knownRevisions
      .filter(({ writer }) => writer !== undefined)
      .map(({ revision }) => revision);
    for (const [key, { all }] of writes.byKey) {
      const kinds = { puts: false, deletes: false, batches: false };
      for (const { index, value, call } of all) {
        if (byRevision.get(revisions[index] as number)?.writer === index) continue;
        kinds[value === undefined ? 'deletes' : 'puts'] = true;
        kinds.batches ||= call.changes.length > 1;
      }
      this.#unplaced.set(key, kinds);
    }
  }

  /** The last known change of the key up to this revision, and the first one after it. */
  around(key: string, revision: number): readonly [KnownChange | undefined, KnownChange | undefined] {
    const changes = this.#byKey.get(key) ?? [];
    const next = firstIndex(changes.length, (i) => (changes[i] as KnownChange).revision > revision);
    return [changes[next - 1], changes[next]];
  }

  /** The known changes of keys with this prefix, by revision. */
  under(prefix: string): readonly KnownChange[] {
    const changes =
      this.#byPrefix.get(prefix) ??
      this.#facts.writes
        .keysUnder(prefix)
        .flatMap((key) => this.#byKey.get(key) ?? [])
        .sort((a, b) => a.revision - b.revision);
    this.#byPrefix.set(prefix, changes);
    return changes;
  }

  /** Whether such a write with an unknown revision may have changed the key after revision `after`, up to `until`. */
  mayHide(key: string, kind: 'puts' | 'deletes', after: number, until: number): boolean {
    const unplaced = this.#unplaced.get(key);
    if (unplaced?.[kind] !== true) return false;
    if (kind === 'deletes' && !this.#facts.kv.dialect.deletesTakeRevisions) return true;
    const taken = unplaced.batches ? this.#assigned : this.#known;
    const countUpTo = (revision: number) => firstIndex(taken.length, (i) => (taken[i] as number) > revision);
    return countUpTo(until) - countUpTo(after) < until - after;
  }
}
