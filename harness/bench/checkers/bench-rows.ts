// The rows of the benchmark: the generated histories and the model for each.

import { simulatedBacklog } from '../../../checkers/budget/simulated-backlog.fixture.ts';
import type { History } from '../../../checkers/history/history.ts';
import { type KvShape, simulatedKv } from '../../../checkers/objects/kv/simulated-kv.fixture.ts';
import type { HistoryChecker } from '../../../checkers/registry.ts';
import { type SimulationShape, simulatedHistory } from './simulated-history.ts';
import { type QueueShape, simulatedQueue } from './simulated-queue.ts';
import { simulatedSets } from './simulated-sets.ts';

export interface BenchRow {
  /** Space-separated words that select rows on the command line. */
  readonly name: string;
  /** The name of a model in the registry. */
  readonly model: string;
  /** Checks the history in place of the model alone. Only the whole check is timed. */
  readonly checker?: HistoryChecker;
  /** Numbers of operations, increasing. */
  readonly lengths: readonly number[];
  /** The number of histories, one per seed. With more than one, the figures summarize all of them. */
  readonly seeds: number;
  readonly history: (seed: number, operations: number) => History;
}

const POWERS = [1_000, 10_000, 100_000, 1_000_000];
const CLIENTS = [5, 10, 30, 100, 1_000];

const calls = {
  'read-write': { writes: 0.5 },
  'read-write-cas': { writes: 0.25, cas: 0.25 },
  'read-write-refused-cas': { writes: 0.25, cas: 0.15, refusedCas: 0.1 },
} as const satisfies Record<string, Partial<SimulationShape>>;

/** Short keys with five values and some timeouts, as in most of Jepsen's register tests. */
export const jepsenShape = {
  ...calls['read-write-refused-cas'],
  clients: 5,
  values: 5,
  crashed: 0.05,
  operationsPerKey: 100,
} as const satisfies Partial<SimulationShape>;

function registerRow(
  name: string,
  shape: Omit<SimulationShape, 'operations'>,
  lengths: readonly number[] = POWERS,
  seeds = 1,
): BenchRow {
  return {
    name,
    model: 'cas-register',
    lengths,
    seeds,
    history: (seed, operations) => simulatedHistory(seed, { ...shape, operations }),
  };
}

function uniqueRows(): BenchRow[] {
  return Object.entries(calls).flatMap(([name, mix]) =>
    CLIENTS.flatMap((clients) =>
      [0, 0.01, 0.05].flatMap((crashed) =>
        [false, true].map((stale) =>
          registerRow(
            `unique ${name} ${clients}-clients ${crashed * 100}%-crashed ${stale ? 'stale' : 'good'}`,
            { ...mix, clients, crashed, stale },
          ),
        ),
      ),
    ),
  );
}

function fiveValueRows(): BenchRow[] {
  return [5, 10, 20, 30].map((clients) =>
    registerRow(
      `five-values read-write-cas ${clients}-clients 0%-crashed good`,
      { ...calls['read-write-cas'], clients, values: 5 },
      POWERS.slice(0, 3),
    ),
  );
}

/** Histories with 1 to 10 % crashed operations, depending on the seed. */
function crashedRow(): BenchRow {
  return {
    name: 'five-values read-write-cas 10-clients 1-10%-crashed good',
    model: 'cas-register',
    lengths: [20_000],
    seeds: 60,
    history: (seed, operations) =>
      simulatedHistory(seed, {
        ...calls['read-write-cas'],
        clients: 10,
        values: 5,
        crashed: 0.01 + (0.09 * ((seed * 7) % 60)) / 59,
        operations,
      }),
  };
}

function keyRows(): BenchRow[] {
  return [10, 100].flatMap((clients) =>
    [0, 0.01, 0.05].map((crashed) =>
      registerRow(
        `unique read-write-cas ${clients}-clients ${crashed * 100}%-crashed good 1000-keys`,
        { ...calls['read-write-cas'], clients, crashed, keys: 1_000 },
        POWERS.slice(1),
      ),
    ),
  );
}

function queueRow(name: string, shape: Omit<QueueShape, 'operations'>): BenchRow {
  return {
    name,
    model: 'queue',
    lengths: POWERS,
    seeds: 1,
    history: (seed, operations) => simulatedQueue(seed, { ...shape, operations }),
  };
}

/** Deep stacks and long queues, next to a register with the same clients. */
function backlogRows(): BenchRow[] {
  return [
    { clients: 1, crashed: 0 },
    { clients: 10, crashed: 0 },
    { clients: 10, crashed: 0.01 },
  ].flatMap((shape) => {
    const words = `${shape.clients}-clients ${shape.crashed * 100}%-crashed good`;
    return [
      registerRow(`backlog register ${words}`, { ...calls['read-write'], ...shape }),
      ...(['stack', 'queue'] as const).map(
        (model): BenchRow => ({
          name: `backlog ${model} ${words}`,
          model,
          lengths: POWERS,
          seeds: 1,
          history: (seed, operations) => simulatedBacklog(seed, { ...shape, model, operations }),
        }),
      ),
    ];
  });
}

/** Key-value stores whose six keys are replaced every 1,200 operations, next to a register with the same clients and timeouts. */
function kvRows(): BenchRow[] {
  const mix = [
    'get',
    'get',
    'get',
    'get',
    'put',
    'put',
    'put',
    'create',
    'update',
    'update',
    'delete',
    'list',
  ];
  const shapes: Readonly<Record<string, Pick<KvShape, 'calls' | 'versions'> & Partial<KvShape>>> = {
    watched: { calls: [...mix, 'batch', 'watch'], versions: 'revisions', watchers: 1 },
    revisions: { calls: mix, versions: 'revisions' },
    etags: { calls: mix, versions: 'etags' },
    counters: { calls: mix, versions: 'counters', lists: 'key-by-key' },
    'long-lived-keys': { calls: mix, versions: 'revisions', operationsPerPrefix: Infinity },
  };
  return [0, 0.05].flatMap((crashed) => {
    const words = `10-clients ${crashed * 100}%-crashed good`;
    return [
      registerRow(`kv register ${words}`, { ...calls['read-write-cas'], clients: 10, crashed }),
      ...Object.entries(shapes).map(
        ([name, shape]): BenchRow => ({
          name: `kv ${name} ${words}`,
          model: 'kv',
          checker: { checker: 'kv' },
          lengths: POWERS,
          seeds: 1,
          history: (seed, operations) =>
            simulatedKv(seed, { clients: 10, crashed, operationsPerPrefix: 1200, operations, ...shape }),
        }),
      ),
    ];
  });
}

/** Read-after-write consistency, next to the linearizability check of the same history. */
function readAfterWriteRows(): BenchRow[] {
  const register = (keys: number): BenchRow =>
    registerRow(`register 10-clients 1%-crashed good ${keys}-key${keys === 1 ? '' : 's'}`, {
      ...calls['read-write-cas'],
      clients: 10,
      crashed: 0.01,
      keys,
    });
  const set: BenchRow = {
    name: 'set 10-clients 1%-crashed good',
    model: 'set',
    lengths: POWERS,
    seeds: 1,
    history: simulatedSets,
  };
  return [register(1), register(1_000), set].flatMap(({ name, model, ...row }): BenchRow[] => [
    { ...row, model, name: `read-after-write ${name} baseline`, checker: { checker: 'linearizable', model } },
    {
      ...row,
      model,
      name: `read-after-write ${name}`,
      checker: { checker: 'consistency', model, level: 'read-after-write' },
    },
  ]);
}

export const rows: readonly BenchRow[] = [
  ...uniqueRows(),
  ...fiveValueRows(),
  crashedRow(),
  ...keyRows(),
  registerRow('jepsen 5-clients 5%-crashed good short-keys', jepsenShape, POWERS.slice(1)),
  queueRow('queue 10-clients 0%-crashed good', { clients: 10 }),
  queueRow('queue 10-clients 1%-crashed good', { clients: 10, crashed: 0.01 }),
  queueRow('queue 100-clients 0%-crashed good', { clients: 100 }),
  queueRow('queue 10-clients 0%-crashed swapped', { clients: 10, swapped: true }),
  ...backlogRows(),
  ...kvRows(),
  ...readAfterWriteRows(),
];

export function rowNamed(name: string): BenchRow {
  const row = rows.find((one) => one.name === name);
  if (row === undefined) throw new Error(`no row ${name}`);
  return row;
}
