// What follows from the results without a search: which write has which revision, and by when each write had taken effect. Both the
// search and the rules start from these facts.

import type { Checkpoint } from '../../../budget/checkpoint.ts';
import { sameValue } from '../../../json.ts';
import type { KvCall, KvHistory } from '../specification/kv-history.ts';
import { omittedKeys } from './omitted-keys.ts';
import { forEachSighting, type Sighting } from './sightings.ts';
import { hasWritten, type Write, Writes } from './writes.ts';

/** A sighting with the operation that made it. */
export interface Seen extends Sighting {
  readonly by: number;
}

/** A revision at which the store certainly changed. */
export interface KnownRevision {
  readonly revision: number;
  /** The index of the call that wrote it; undefined if several may have. */
  writer: number | undefined;
  /** The operation that shows that it was this call. */
  shownBy: number;
  /** By key: what was seen at this revision, beyond what the writer's call says. */
  seen: Map<string, Seen> | undefined;
  /** The first completion that showed it. */
  deadline: number;
}

/** Results that no order can explain. */
export type Contradiction =
  | { readonly kind: 'never-written'; readonly seen: Seen }
  | {
      readonly kind: 'two-writes' | 'two-revisions' | 'two-versions';
      readonly first: Seen;
      readonly seen: Seen;
    };

export class Facts {
  readonly kv: KvHistory;
  readonly writes: Writes;
  readonly byRevision = new Map<number, KnownRevision>();
  readonly contradictions: Contradiction[] = [];
  /** By the index of a call: the position by which it had taken effect, and the operation that completed there. */
  readonly deadlines: Float64Array;
  readonly provedBy: Int32Array;
  /** By the index of a call: the revision that it returned or was seen with; NaN if there is none. */
  readonly revisions: Float64Array;
  #sorted: readonly KnownRevision[] | undefined;
  #omitted: ReadonlyMap<KvCall, readonly string[]> | undefined;

  constructor(kv: KvHistory, checkpoint?: Checkpoint) {
    const { calls } = kv;
    this.kv = kv;
    this.writes = new Writes(calls, checkpoint);
    this.deadlines = new Float64Array(calls.length);
    this.provedBy = new Int32Array(calls.length);
    this.revisions = new Float64Array(calls.length);
    calls.forEach((call, index) => {
      checkpoint?.();
      this.deadlines[index] = call.completedAt;
      this.provedBy[index] = call.id;
      this.revisions[index] = call.revision ?? Number.NaN;
      if (call.revision !== undefined && hasWritten(call)) this.#assign(call.revision, index, call.id);
    });
    forEachSighting(kv, (seen, by, completedAt) => {
      checkpoint?.();
      this.#see(seen, by, completedAt);
    });
    for (const known of this.byRevision.values()) this.#settle(known);
  }

  /** By revision. */
  get knownRevisions(): readonly KnownRevision[] {
    return (this.#sorted ??= [...this.byRevision.values()].sort((a, b) => a.revision - b.revision));
  }

  /** The keys that a list leaves out, as far as that says anything that no earlier list has said. */
  omittedBy(list: KvCall): readonly string[] {
    return (this.#omitted ??= omittedKeys(this)).get(list) ?? [];
  }

  /** The changes that are known at a revision. */
  changesAt({ revision, writer, shownBy, seen }: KnownRevision): readonly Seen[] {
    if (writer === undefined) return [...(seen?.values() ?? [])];
    return (this.writes.byCall[writer] ?? []).map((write) => seenAs(write, revision, shownBy));
  }

  #see(seen: Sighting, by: number, completedAt: number): void {
    const { key, value, version, revision, isDelete } = seen;
    const hasValue = isDelete || value !== undefined;
    const source = hasValue ? this.writes.first(key, value) : this.writes.byKey.get(key)?.firstPut;
    if (source === undefined || source.call.invokedAt > completedAt)
      return void this.contradictions.push({ kind: 'never-written', seen: { ...seen, by } });
    if (hasValue && source.isUnique) {
      this.#prove(source.index, by, completedAt);
      if (version !== (source.version ??= version) && version !== undefined)
        this.contradictions.push({
          kind: 'two-versions',
          first: this.#firstSight(source),
          seen: { ...seen, by },
        });
      if (revision === undefined || revision === this.revisions[source.index]) return;
      if (Number.isNaN(this.revisions[source.index])) return this.#assign(revision, source.index, by, key);
      const first = seenAs(source, this.revisions[source.index], this.#shownBy(source));
      return void this.contradictions.push({ kind: 'two-revisions', first, seen: { ...seen, by } });
    }
    if (revision === undefined) return;
    const known = this.#known(revision);
    if (known.writer !== undefined) {
      this.#prove(known.writer, by, completedAt);
      if (version === undefined && agree(this.writes.of(known.writer, key), seen)) return;
    }
    if (completedAt < known.deadline) {
      known.deadline = completedAt;
      if (known.writer === undefined) known.shownBy = by;
    }
    this.#remember(known, { ...seen, by });
  }

  #remember(known: KnownRevision, seen: Seen): void {
    const first = (known.seen ??= new Map()).get(seen.key);
    const differ = (a: unknown, b: unknown): boolean => a !== undefined && b !== undefined && a !== b;
    if (first === undefined) known.seen.set(seen.key, seen);
    else if (
      first.isDelete !== seen.isDelete ||
      !sameValue(first.value ?? seen.value, seen.value ?? first.value)
    )
      this.contradictions.push({ kind: 'two-writes', first, seen });
    else if (differ(first.version, seen.version))
      this.contradictions.push({ kind: 'two-versions', first, seen });
    else {
      const base = first.value === undefined && seen.value !== undefined ? seen : first;
      known.seen.set(seen.key, { ...base, version: first.version ?? seen.version });
    }
  }

  /** Compares what was seen at a revision with its writer, which may have become known only afterwards. */
  #settle(known: KnownRevision): void {
    const { writer, seen, deadline } = known;
    if (writer === undefined || seen === undefined) return;
    for (const each of seen.values()) {
      const write = this.writes.of(writer, each.key);
      if (write === undefined || !agree(write, each)) {
        const first = seenAs(
          write ?? (this.writes.byCall[writer]?.[0] as Write),
          known.revision,
          known.shownBy,
        );
        this.contradictions.push({ kind: 'two-writes', first, seen: each });
      } else if (each.version !== (write.version ??= each.version) && each.version !== undefined)
        this.contradictions.push({ kind: 'two-versions', first: this.#firstSight(write), seen: each });
      this.#prove(writer, each.by, deadline);
    }
  }

  #assign(revision: number, index: number, by: number, key?: string): void {
    const known = this.#known(revision);
    if (known.writer === undefined) {
      known.writer = index;
      known.shownBy = by;
      this.revisions[index] = revision;
      return;
    }
    const write = key === undefined ? this.writes.byCall[index]?.[0] : this.writes.of(index, key);
    const first = this.changesAt(known)[0] as Seen;
    this.contradictions.push({ kind: 'two-writes', first, seen: seenAs(write as Write, revision, by) });
  }

  #known(revision: number): KnownRevision {
    let known = this.byRevision.get(revision);
    if (known === undefined) {
      known = { revision, writer: undefined, shownBy: -1, seen: undefined, deadline: Infinity };
      this.byRevision.set(revision, known);
    }
    return known;
  }

  #prove(index: number, by: number, completedAt: number): void {
    if (completedAt >= (this.deadlines[index] as number)) return;
    this.deadlines[index] = completedAt;
    this.provedBy[index] = by;
  }

  #shownBy({ index, call }: Write): number {
    const known = this.byRevision.get(this.revisions[index] as number);
    return known?.writer === index ? known.shownBy : call.id;
  }

  /** The write with its version, and the operation that returned that version first. */
  #firstSight(write: Write): Seen {
    let by = write.call.version === undefined ? undefined : write.call.id;
    if (by === undefined && this.contradictions.every(({ kind }) => kind !== 'two-versions')) {
      forEachSighting(this.kv, (seen, id) => {
        if (seen.key === write.key && seen.version === write.version && agree(write, seen)) by ??= id;
      });
    }
    return { ...seenAs(write, undefined, by ?? write.call.id), version: write.version };
  }
}

function seenAs({ key, value }: Write, revision: number | undefined, by: number): Seen {
  return { key, value, isDelete: value === undefined, revision, by };
}

/** Whether the write can be the change that was seen. */
export function agree(write: Pick<Write, 'value'> | undefined, { isDelete, value }: Sighting): boolean {
  if (write === undefined || isDelete !== (write.value === undefined)) return false;
  return value === undefined || sameValue(value, write.value);
}
