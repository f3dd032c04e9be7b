// Registry of workloads by name.

import { actions } from '../checkers/actions/steps.ts';
import type * as api from '../harness/api/workload.ts';
import { Stream } from '../harness/core/random.ts';
import type { Workload } from '../harness/generator/workload.ts';
import { actionsWorkload } from './actions.ts';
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
import { setWorkload } from './set.ts';
import { sharedCounter, sharedSet } from './shared-object.ts';
import { defaultWritesPerKey, transactions } from './transactions.ts';

/** A member that is declared here is not public. */
export interface WorkloadSize extends api.WorkloadSize {
  /** Some keys are written only once, and read at the end. */
  readonly hasWriteOnceKeys?: boolean;
  /** Some registers are deleted, if the workload can check that. */
  readonly hasDeletes?: boolean;
  /** Likewise for the registers that clients read and change all the time. */
  readonly hasMixedDeletes?: boolean;
  /** Present where waiting costs only the nodes' system calls. */
  readonly systemCalls?: () => number;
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

export interface WorkloadEntry {
  readonly name: string;
  readonly about: string;
  /** The type of object that the calls use. A system declares which objects its clients support. */
  readonly object: string;
  readonly make: (size: WorkloadSize) => Workload;
  /** Absent if the workload keeps its keys for the whole run. */
  readonly defaultOpsPerKey: number | undefined;
  /** The calls that `--skip-calls` accepts, each followed by the calls that depend on it. */
  readonly optionalCalls: readonly (readonly string[])[];
  /** Requests within a call that `--skip-calls` also accepts, each with that call. */
  readonly optionalRequests: Readonly<Record<string, string>>;
}

export const defaultOpsPerKey = 200;
const replacesKeys = { opsPerKey: defaultOpsPerKey };
const replacesFullKeys = { opsPerKey: defaultWritesPerKey };

interface EntryOptions extends Partial<Pick<WorkloadEntry, 'object' | 'optionalCalls' | 'optionalRequests'>> {
  readonly reads?: readonly string[];
  readonly opsPerKey?: number | undefined;
}

function entry(
  name: string,
  about: string,
  make: (size: WorkloadSize) => WorkloadParts,
  {
    object = name,
    opsPerKey,
    optionalCalls = [],
    optionalRequests = {},
    reads = ['read'],
  }: EntryOptions = {},
): WorkloadEntry {
  return {
    name,
    about,
    object,
    defaultOpsPerKey: opsPerKey,
    optionalCalls,
    optionalRequests,
    make: (size) => ({ reads, ...make(size), name, object }),
  };
}

/** The workloads that a gate runs by default. */
export const workloads: readonly WorkloadEntry[] = [
  entry(
    'register',
    'reads, writes and compare-and-sets on independent keys; checks linearizability',
    registerWorkload,
    { ...replacesKeys, optionalCalls: [['cas']] },
  ),
  entry(
    'set',
    'adds unique elements and reads whole sets; checks for lost elements and stale reads',
    setWorkload,
    replacesKeys,
  ),
  entry('queue', 'enqueues and dequeues; checks for lost, unexpected and duplicate elements', queueWorkload),
  entry(
    'lock',
    'acquires and releases locks with fencing tokens; checks mutual exclusion',
    lockWorkload,
    replacesKeys,
  ),
  entry(
    'fencing',
    'writes under a lock that can expire; checks that stale holders are fenced off',
    fencingWorkload,
    replacesKeys,
  ),
  entry(
    'counter',
    'increments and reads a counter; checks that every read is a possible sum',
    counterWorkload,
  ),
  entry('ids', 'generates IDs; checks that they are unique', idsWorkload),
  entry('bank', 'transfers between accounts; checks that the total balance never changes', bankWorkload),
  entry(
    'log',
    'sends to and polls an append-only log; checks for lost, reordered and skipped records',
    logWorkload,
    { optionalCalls: [['commit', 'committed']] },
  ),
  entry(
    'kv',
    'conditional writes and deletes, plus lists and watches if supported; checks linearizability and missed events',
    kvWorkload,
    {
      opsPerKey: defaultKvOpsPerKey,
      reads: ['get', 'list', 'watch', 'poll'],
      optionalCalls: [
        ['create'],
        ['update'],
        ['delete'],
        ['batch'],
        ['list'],
        ['watch', 'poll'],
        ['compact'],
      ],
      optionalRequests: { progress: 'watch' },
    },
  ),
  entry(
    'append',
    'list-append transactions; checks every isolation level',
    transactions('append'),
    replacesFullKeys,
  ),
  entry(
    'wr',
    'read-write register transactions, for systems without lists',
    transactions('w'),
    replacesFullKeys,
  ),
];

/** Maelstrom's names for these workloads. */
const otherNames: Readonly<Record<string, string>> = {
  register: 'lin-kv',
  ids: 'unique-ids',
  append: 'txn-list-append',
  wr: 'txn-rw-register',
  log: 'kafka',
};

/** Includes Maelstrom's workloads, which other systems can run too. */
export const allWorkloads: readonly WorkloadEntry[] = [
  ...workloads,
  entry(
    actions,
    "runs the adapter's own actions; checks their assertions and its properties",
    actionsWorkload,
  ),
  entry('g-set', 'a grow-only set; checks that all nodes converge and lose nothing', sharedSet, {
    object: 'set',
  }),
  entry(
    'broadcast',
    'like g-set, but Maelstrom nodes receive each element as a broadcast message',
    sharedSet,
    {
      object: 'set',
    },
  ),
  entry('g-counter', 'a grow-only counter; checks that all nodes converge on the sum', sharedCounter(0), {
    object: 'counter',
  }),
  entry('pn-counter', 'like g-counter, with increments and decrements', sharedCounter(-5), {
    object: 'counter',
  }),
  entry('echo', 'checks that a node echoes each request', echoWorkload),
  ...workloads.flatMap(({ name, object, make, defaultOpsPerKey: opsPerKey, optionalCalls }) => {
    const other = otherNames[name];
    return other === undefined
      ? []
      : [entry(other, `Maelstrom's name for ${name}`, make, { object, opsPerKey, optionalCalls })];
  }),
];
