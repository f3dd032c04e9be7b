// Which calls of each built-in object write, and which results can show those writes.

import type { Json } from '../json.ts';
import { memberName, membersOf } from '../objects/map/map-members.ts';
import { registerKey } from '../objects/register/register-model.ts';

/** The elements or members that a call is about. Undefined stands for the whole object. */
type Parts = readonly unknown[] | undefined;

export interface ObjectCalls {
  /** Deletes are left out: a store that keeps nothing passes them. */
  readonly writes: readonly string[];
  readonly reads: readonly string[];
  /** Writes that may return the new state, and then show themselves and the writes before them. */
  readonly answering?: readonly string[];
  /** The argument of a write that changes nothing, or that deletes. */
  readonly idleArgument?: Json;
  readonly partsOf?: (f: string, argument: Json | undefined) => Parts;
  /** Reads take elements. One that takes nothing, and a drain, shows the whole object. */
  readonly takesElements?: true;
  /** A lock keeps no data, so one acquire that a call followed is enough. A refusal shows it too. */
  readonly isLock?: true;
  /** The workload rests on a read after the last write. */
  readonly needsFinalRead?: true;
  /** The stored data in a read's result, if that has more. */
  readonly dataOf?: (result: Json) => Json | undefined;
}

const register: ObjectCalls = { writes: ['write', 'cas'], reads: ['read', 'cas'], idleArgument: null };

const versionedRegister: ObjectCalls = {
  ...register,
  answering: ['write'],
  dataOf: (result) => (Array.isArray(result) ? result[1] : result),
};

const lock: ObjectCalls = { writes: ['acquire'], reads: ['acquire', 'release'], isLock: true };
const changes = ['add', 'increment', 'decrement'];
const element = (_f: string, argument: Json | undefined): Parts => [registerKey(argument)];

/** By the name of the model or of the object's checker. */
const table = {
  register,
  'cas-register': register,
  'weak-cas-register': register,
  'strict-cas-register': register,
  'versioned-register': versionedRegister,
  'revision-register': versionedRegister,
  'kv-append': { writes: ['put', 'append', 'cas'], reads: ['get', 'cas'] },
  map: {
    writes: ['write', 'cas'],
    reads: ['read', 'cas'],
    partsOf: (_f, argument) =>
      Array.isArray(argument) ? argument.map(memberName) : membersOf(argument)?.map(([name]) => name),
  },
  mutex: lock,
  'fenced-lock': lock,
  fencing: { ...lock, writes: ['acquire', 'put'], reads: [...lock.reads, 'put'] },
  counter: {
    writes: changes,
    reads: ['read'],
    answering: changes,
    idleArgument: 0,
    needsFinalRead: true,
    dataOf: (result) => result || null,
  },
  set: {
    writes: ['add'],
    reads: ['read', 'contains'],
    answering: ['remove'],
    needsFinalRead: true,
    dataOf: (result) => result || null,
    partsOf: (f, argument) => (f === 'read' ? undefined : element(f, argument)),
  },
  queue: { writes: ['enqueue'], reads: ['dequeue', 'drain'], takesElements: true, partsOf: element },
  stack: { writes: ['push'], reads: ['pop'], takesElements: true, partsOf: element },
  list: { writes: ['append'], reads: ['read'] },
  bank: { writes: ['transfer'], reads: ['read'] },
} satisfies Record<string, ObjectCalls>;

export const objectCalls: typeof table & Readonly<Partial<Record<string, ObjectCalls>>> = table;
