// Turns calls into the steps of the search, and splits them into independent components.

import type { Checkpoint } from '../../../budget/checkpoint.ts';
import type { Json } from '../../../json.ts';
import { pushTo } from '../../../push-to.ts';
import { registerKey } from '../../register/register-model.ts';
import type { Facts, KnownRevision } from '../facts/facts.ts';
import type { Write } from '../facts/writes.ts';
import type { Entry, KvCall, Version } from '../specification/kv-history.ts';
import { sortedBy } from './sorted-by.ts';
import {
  ABSENT,
  Access,
  type Component,
  isKnown,
  Key,
  type OpenRevision,
  type Pool,
  SOME_VALUE,
  Step,
  UNKNOWN,
} from './steps.ts';

export class Steps {
  readonly components: readonly Component[];
  readonly openRevisions = new Map<number, OpenRevision>();
  /** The opaque versions, by their numbers. */
  readonly versions: string[] = [];
  readonly #facts: Facts;
  readonly #keys = new Map<string, Key>();
  readonly #values = new Map<unknown, number>();
  readonly #versions = new Map<string, number>();
  readonly #pools = new Map<string, Pool>();
  readonly #required: Step[] = [];
  /** By the index of a call that writes. */
  readonly #writeSteps: (Step | undefined)[];

  constructor(facts: Facts, checkpoint?: Checkpoint) {
    this.#facts = facts;
    const { calls, dialect } = facts.kv;
    this.#writeSteps = facts.writes.byCall.map((writes, index) => {
      checkpoint?.();
      return writes && this.#writeStep(writes, index);
    });
    for (const known of facts.knownRevisions) if (known.writer === undefined) this.#addOpenRevision(known);
    calls.forEach((call, index) => {
      checkpoint?.();
      this.#add(call, index);
    });
    if (dialect.versions === 'opaque') this.#findReusedVersions();
    const steps = sortedBy(this.#required, ({ invokedAt }) => invokedAt);
    const keys = [...this.#keys.values()];
    this.components = dialect.hasRevisions ? [componentOf(steps, keys)] : this.#split(steps, keys);
  }

  #add(call: KvCall, index: number): void {
    const write = this.#writeSteps[index];
    if (write !== undefined)
      return write.deadline === Infinity ? this.#addOptional(write) : void this.#required.push(write);
    if (call.mayBeStale === true) return;
    const { entries, key, condition } = call;
    if (entries === undefined) {
      const access = this.#addRead(index, key);
      // A rejection, or a delete that found nothing.
      if (call.outcome === 'ok') access.need = 'absent';
      else if (typeof condition === 'object') this.#need(access, 'other', condition);
      else access.need = 'present';
    } else if (call.f === 'get') this.#expect(this.#addRead(index, key), entries[0]);
    else {
      const step = call.isAtomic === true ? this.#requiredStep(index) : undefined;
      const accessTo = (name: string, entry?: Entry): Access => {
        const access = step === undefined ? this.#addRead(index, name) : new Access(step, this.#key(name));
        access.step.isPart = step === undefined;
        this.#expect(access, entry);
        return access;
      };
      const listed = entries.map((entry) => accessTo(entry.key, entry));
      const omitted = this.#facts.omittedBy(call).map((name) => accessTo(name));
      if (step !== undefined) step.accesses = listed.concat(omitted);
    }
  }

  #step(index: number): Step {
    const { kv, deadlines, revisions } = this.#facts;
    const { invokedAt } = kv.calls[index] as KvCall;
    return new Step(index, invokedAt, deadlines[index] as number, revisions[index] as number);
  }

  #requiredStep(index: number): Step {
    const step = this.#step(index);
    this.#required.push(step);
    return step;
  }

  #addRead(index: number, key: string): Access {
    const step = this.#requiredStep(index);
    const access = new Access(step, this.#key(key));
    step.accesses = [access];
    return access;
  }

  #expect(access: Access, entry: Entry | undefined): void {
    if (entry === undefined) return void (access.need = 'absent');
    this.#need(access, 'present', entry);
    if (entry.value === undefined) return;
    access.value = this.#value(entry.value);
    const write = this.#facts.writes.first(entry.key, entry.value);
    if (write?.isUnique !== true) return;
    const { accesses } = this.#writeSteps[write.index] as Step;
    const source = accesses[write.position] as Access;
    access.source = source;
    source.readers++;
    source.lastReader = Math.max(source.lastReader, access.step.invokedAt);
  }

  #need(access: Access, need: Access['need'], { version, modRevision }: Omit<Entry, 'key'>): void {
    access.need = need;
    access.version = this.#version(version);
    access.modRevision = modRevision ?? UNKNOWN;
    if (access.step.isWrite || need === 'other') {
      if (modRevision !== undefined && !this.#facts.byRevision.has(modRevision))
        (access.key.namedRevisions ??= []).push(modRevision);
    }
  }

  #writeStep(writes: readonly Write[], index: number): Step {
    const step = this.#step(index);
    step.isWrite = true;
    step.accesses = writes.map(({ key, value, version, call: { condition, deleted } }) => {
      const access = new Access(step, this.#key(key));
      access.writes = value === undefined ? ABSENT : this.#value(value);
      access.newVersion = this.#version(version);
      const mayFindNothing = value === undefined && deleted !== true && condition === undefined;
      if (condition === 'absent') access.need = 'absent';
      else if (condition !== undefined || value === undefined)
        this.#need(access, mayFindNothing ? 'present-or-absent' : 'present', condition ?? {});
      return access;
    });
    return step;
  }

  #addOptional(step: Step): void {
    const writes = this.#facts.writes.byCall[step.call] as readonly Write[];
    // No client saw a unique value of an optional write, so any other such value would do as well.
    const name = step.accesses
      .map(({ key, need, version, modRevision, writes: value }, i) =>
        [
          key.id,
          need,
          version,
          modRevision,
          writes[i]?.isUnique === true ? SOME_VALUE : value,
          step.stamp,
        ].join(),
      )
      .join(' ');
    const known = this.#pools.get(name);
    const pool = known ?? { steps: [], used: 0 };
    this.#pools.set(name, pool);
    pool.steps.push(step);
    step.pool = pool;
    for (const { key, version, modRevision, writes: value } of step.accesses) {
      key.optional ??= {
        all: [],
        byCondition: new Map(),
        general: [],
        firstInvoked: new Map(),
        earliest: Infinity,
        usedHash: 0,
      };
      key.optional.earliest = Math.min(key.optional.earliest, step.invokedAt);
      const { all, byCondition, general, firstInvoked } = key.optional;
      for (const each of value === ABSENT ? [value] : [value, SOME_VALUE])
        firstInvoked.set(each, Math.min(firstInvoked.get(each) ?? Infinity, step.invokedAt));
      if (known !== undefined) continue;
      all.push(pool);
      const condition = !isKnown(modRevision) ? version : modRevision;
      if (!isKnown(condition)) general.push(pool);
      else pushTo(byCondition, condition, pool);
    }
  }

  #addOpenRevision(known: KnownRevision): void {
    const step = new Step(-1, -1, known.deadline, known.revision);
    const changes = new Map<Key, Access>();
    for (const { key, isDelete, value, version } of known.seen?.values() ?? []) {
      const change = new Access(step, this.#key(key));
      change.writes = isDelete ? ABSENT : value === undefined ? SOME_VALUE : this.#value(value);
      change.newVersion = this.#version(version);
      changes.set(change.key, change);
      change.key.pending++;
    }
    this.#required.push(step);
    this.openRevisions.set(known.revision, { known, changes });
  }

  #findReusedVersions(): void {
    for (const [name, { all }] of this.#facts.writes.byKey) {
      const values = new Map<Version, unknown>();
      for (const { version, value } of all) {
        if (version === undefined) continue;
        const id = registerKey(value);
        if ((values.get(version) ?? id) !== id)
          (this.#key(name).reusedVersions ??= new Set()).add(this.#version(version));
        values.set(version, id);
      }
    }
  }

  /** Without revisions, only batches and atomic lists connect keys. */
  #split(steps: readonly Step[], keys: readonly Key[]): Component[] {
    const parents = keys.map(({ id }) => id);
    const root = (id: number): number => {
      let at = id;
      while (parents[at] !== at) at = parents[at] = parents[parents[at] as number] as number;
      return at;
    };
    const rootOf = ({ accesses }: Step): number =>
      accesses[0] === undefined ? -1 : root(accesses[0].key.id);
    for (const step of steps.concat([...this.#pools.values()].map((pool) => pool.steps[0] as Step))) {
      if (step.accesses.length > 1) for (const { key } of step.accesses) parents[root(key.id)] = rootOf(step);
    }
    const stepsByRoot = new Map<number, Step[]>();
    const keysByRoot = new Map<number, Key[]>();
    for (const step of steps) pushTo(stepsByRoot, rootOf(step), step);
    for (const key of keys) pushTo(keysByRoot, root(key.id), key);
    return [...stepsByRoot].map(([id, own]) => componentOf(own, keysByRoot.get(id) ?? []));
  }

  #key(name: string): Key {
    let key = this.#keys.get(name);
    if (key === undefined) this.#keys.set(name, (key = new Key(this.#keys.size, name)));
    return key;
  }

  /** Small integers, the most common values, need no table. */
  #value(value: Json): number {
    if (typeof value === 'number' && value === (value & 0x1fffffff)) return 2 * value;
    const name = registerKey(value);
    let id = this.#values.get(name);
    if (id === undefined) this.#values.set(name, (id = 2 * this.#values.size + 1));
    return id;
  }

  #version(version: Version | undefined): number {
    if (typeof version !== 'string') return version ?? UNKNOWN;
    let id = this.#versions.get(version);
    if (id === undefined) this.#versions.set(version, (id = this.versions.push(version) - 1));
    return id;
  }
}

function componentOf(byInvocation: readonly Step[], keys: readonly Key[]): Component {
  for (let i = byInvocation.length - 1; i >= 0; i--) {
    for (const access of (byInvocation[i] as Step).accesses) {
      const { key } = access;
      access.next = key.first;
      if (key.first !== undefined) key.first.previous = access;
      key.first = access;
      key.pending++;
    }
  }
  return {
    keys,
    byInvocation,
    byDeadline: sortedBy(byInvocation, ({ deadline }) => deadline),
    byStamp: sortedBy(
      byInvocation.filter(({ stamp }) => isKnown(stamp)),
      ({ stamp }) => stamp,
    ),
  };
}
