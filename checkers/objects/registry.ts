// The models by name, for the command line.

import type { Json } from '../json.ts';
import { fromAnyState } from '../linearizability/any-state.ts';
import { algorithmNames } from '../linearizability/check-subhistory.ts';
import type { Model } from '../model.ts';
import { counter } from './counter/counter-model.ts';
import { list } from './list/list-model.ts';
import { fencedLock, mutex } from './lock/lock-model.ts';
import { map } from './map/map-model.ts';
import { queue } from './queue/queue-model.ts';
import { casRegister, strictCasRegister, weakCasRegister } from './register/cas-register-model.ts';
import { register } from './register/register-model.ts';
import { revisionRegister } from './register/revision-register-model.ts';
import { versionedRegister } from './register/versioned-register-model.ts';
import { set } from './set/set-model.ts';
import { stack } from './stack/stack-model.ts';
import { kvAppend } from './strings/kv-append-model.ts';

export interface ModelEntry {
  readonly name: string;
  /** One line for a list of models. */
  readonly description: string;
  /**
   * Without `initial` every key is absent or empty at first, unless the model defines another initial state. Throws
   * an InitialValueError if the model cannot start from the value.
   */
  readonly make: (initial?: Json) => Model<unknown>;
  /** Creates the model with an unknown initial state. Absent if the model does not support this. */
  readonly makeFromUnknown?: () => Model<unknown>;
}

export const models: readonly ModelEntry[] = [
  {
    name: 'register',
    description: 'one value per key: read, write',
    make: register,
    makeFromUnknown: () => fromAnyState(register()) as Model<unknown>,
  },
  {
    name: 'cas-register',
    description: 'one value per key: read, write, cas [from, to]',
    make: casRegister,
    makeFromUnknown: () => fromAnyState(casRegister()) as Model<unknown>,
  },
  {
    name: 'weak-cas-register',
    description: 'a cas-register whose cas may be refused although the value matches',
    make: weakCasRegister,
    makeFromUnknown: () => fromAnyState(weakCasRegister()) as Model<unknown>,
  },
  {
    name: 'strict-cas-register',
    description: 'a cas-register in which a cas that failed without an error counts as returning false',
    make: strictCasRegister,
    makeFromUnknown: () => fromAnyState(strictCasRegister()) as Model<unknown>,
  },
  {
    name: 'versioned-register',
    description: 'one value with its version per key: read, write, cas return [version, value]',
    make: versionedRegister,
  },
  {
    name: 'revision-register',
    description: 'a versioned-register whose versions may have gaps (etcd) or start at 0 (ZooKeeper)',
    make: revisionRegister,
  },
  { name: 'kv-append', description: 'one string per key: get, put, append, cas [from, to]', make: kvAppend },
  { name: 'map', description: 'many keys at once: read [k], write {k: v}, cas {k: [from, to]}', make: map },
  {
    name: 'mutex',
    description: 'one lock per key: acquire, release; the value names the owner',
    make: mutex,
  },
  {
    name: 'fenced-lock',
    description: 'a mutex whose acquire returns an increasing fencing token',
    make: fencedLock,
  },
  { name: 'counter', description: 'one integer per key: add, increment, decrement, read', make: counter },
  { name: 'set', description: 'one set per key: add, remove, contains, read', make: set },
  { name: 'queue', description: 'one FIFO queue per key: enqueue, dequeue', make: queue },
  { name: 'stack', description: 'one stack per key: push, pop', make: stack },
  { name: 'list', description: 'one list per key: append, read', make: list },
];

/** The names of all algorithms for these models, as accepted by `--algorithm`. */
export function everyAlgorithm(): string[] {
  return [...new Set(models.flatMap(({ make }) => algorithmNames(make())))];
}

export function modelNamed(name: string): ModelEntry | undefined {
  return models.find((entry) => entry.name === name);
}
