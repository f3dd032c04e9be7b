// Registry of workloads by name.

import { Stream } from '../harness/core/random.ts';
import type { Workload } from '../harness/run/workload.ts';
import { bankWorkload } from './bank.ts';
import { counterWorkload } from './counter.ts';
import { echoWorkload } from './echo.ts';
import { fencingWorkload } from './fencing.ts';
import { idsWorkload } from './ids.ts';
import { defaultKvOpsPerKey, kvWorkload } from './kv/kv.ts';
import { lockWorkload } from './lock.ts';
import { logWorkload } from './log.ts';
import { queueWorkload } from './queue.ts';
import { registerWorkload } from './register.ts';
import type { ValueMode } from './register-writes.ts';
import { setWorkload } from './set.ts';
import { sharedCounter, sharedSet } from './shared-object.ts';
import { defaultWritesPerKey, transactions } from './transactions.ts';

export interface WorkloadSize {
  readonly nodes: number;
  /** Client threads; thread t talks to node t modulo `nodes`. */
  readonly concurrency: number;
  readonly values: ValueMode;
  readonly opsPerKey: number;
  /** Registers that were replaced are read again. */
  readonly rereadKeys?: boolean;
  readonly stream: Stream;
  /** The calls that the system supports; all by default. */
  readonly calls?: readonly string[];
}

/** For making a workload only to inspect it. */
export const smallestSize: WorkloadSize = {
  nodes: 1,
  concurrency: 1,
  values: 'unique',
  opsPerKey: 1,
  stream: Stream.of(0),
};

/** Name and object are in the registry. */
export type WorkloadParts = Omit<Workload, 'name' | 'object'>;

interface WorkloadEntry {
  readonly name: string;
  readonly about: string;
  /** The type of object that the calls use. A system declares which objects its clients support. */
  readonly object: string;
  readonly make: (size: WorkloadSize) => Workload;
  /** Absent if the workload keeps its keys for the whole run. */
  readonly defaultOpsPerKey: number | undefined;
}

export const defaultOpsPerKey = 200;
const replacesKeys = { opsPerKey: defaultOpsPerKey };
const replacesFullKeys = { opsPerKey: defaultWritesPerKey };

function entry(
  name: string,
  about: string,
  make: (size: WorkloadSize) => WorkloadParts,
  { object = name, opsPerKey }: { readonly object?: string; readonly opsPerKey?: number | undefined } = {},
): WorkloadEntry {
  return {
    name,
    about,
    object,
    defaultOpsPerKey: opsPerKey,
    make: (size) => ({ ...make(size), name, object }),
  };
}

/** What a gate tries without further orders. */
export const workloads: readonly WorkloadEntry[] = [
  entry(
    'register',
    'reads, writes and compare-and-sets on rotating keys; linearizable, checked by key',
    registerWorkload,
    replacesKeys,
  ),
  entry(
    'set',
    'adds of new elements and reads of whole sets; none is lost or stale',
    setWorkload,
    replacesKeys,
  ),
  entry(
    'queue',
    'elements are enqueued and dequeued; none is lost, invented or delivered twice',
    queueWorkload,
  ),
  entry('lock', 'clients take locks with fencing tokens; one holder at a time', lockWorkload, replacesKeys),
  entry(
    'fencing',
    'clients write under a lock that others may take over; no stale holder writes',
    fencingWorkload,
    replacesKeys,
  ),
  entry('counter', 'additions and reads; every read is a possible sum', counterWorkload),
  entry('ids', 'all generated ids are unique', idsWorkload),
  entry('bank', 'transfers between accounts; every read has the same total', bankWorkload),
  entry('log', 'an append-only log with offsets; no record is lost, reordered or skipped', logWorkload),
  entry(
    'kv',
    'conditional writes and deletes, with lists and watches where the store has them; linearizable, no event missed',
    kvWorkload,
    { opsPerKey: defaultKvOpsPerKey },
  ),
  entry(
    'append',
    'transactions that read lists and append to them; checked at every isolation level',
    transactions('append'),
    replacesFullKeys,
  ),
  entry(
    'wr',
    'transactions that read and write registers, for systems without lists',
    transactions('w'),
    replacesFullKeys,
  ),
];

/** The names that Maelstrom has for them. */
const otherNames: Readonly<Record<string, string>> = {
  register: 'lin-kv',
  ids: 'unique-ids',
  append: 'txn-list-append',
  wr: 'txn-rw-register',
  log: 'kafka',
};

/** With those of Maelstrom, which are also for other systems. */
export const allWorkloads: readonly WorkloadEntry[] = [
  ...workloads,
  entry('g-set', 'one set that all nodes share; in the end they agree, and nothing is lost', sharedSet, {
    object: 'set',
  }),
  entry('broadcast', 'the same, and programs of Maelstrom get each element as a message for all', sharedSet, {
    object: 'set',
  }),
  entry('g-counter', 'one counter that grows; in the end all nodes have the sum', sharedCounter(0), {
    object: 'counter',
  }),
  entry('pn-counter', 'the same with negative amounts too', sharedCounter(-5), { object: 'counter' }),
  entry('echo', 'a node sends back what it got', echoWorkload),
  ...workloads.flatMap(({ name, object, make, defaultOpsPerKey: opsPerKey }) => {
    const other = otherNames[name];
    return other === undefined ? [] : [entry(other, `the same as ${name}`, make, { object, opsPerKey })];
  }),
];
