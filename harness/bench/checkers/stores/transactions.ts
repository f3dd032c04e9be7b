// Transactions on lists or registers, in a store that is strict serializable or provides strong snapshot isolation.

import type { Json } from '../../../../checkers/json.ts';
import { faked, type Generate, ok, type Reply, type Request, type Script, simulated } from './simulate.ts';

const MAX_MICRO_OPERATIONS = 4;
const MIN_KEYS = 8;
const OPERATIONS_PER_KEY = 16;

const aborted: Reply = { type: 'fail', error: { code: 'conflict' } };

type MicroOperation = readonly [f: 'r' | 'w' | 'append', key: number, value: Json];

/** From the one that only real time forbids to the one that every level forbids. */
export type Anomaly = 'stale-read' | 'fractured-read' | 'aborted-read' | 'duplicate';

export interface TransactionOptions {
  readonly write: 'w' | 'append';
  /** A transaction reads the snapshot of its start, and aborts only if another one has since written a key that it writes. */
  readonly hasSnapshots?: boolean;
  readonly anomaly: Anomaly;
}

class Database {
  readonly #options: TransactionOptions;
  /** By key: the values that were written to it, oldest first. */
  readonly #writes = new Map<number, readonly Json[]>();

  constructor(options: TransactionOptions) {
    this.#options = options;
  }

  /** What a read of the key returns now. */
  read(key: number): Json {
    return this.#resultOf(this.#writesOf(key));
  }

  begin(operations: readonly MicroOperation[]): Request {
    const snapshot = (): Map<number, readonly Json[]> =>
      new Map(operations.map(([, key]) => [key, this.#writesOf(key)]));
    const atStart = this.#options.hasSnapshots === true ? snapshot() : undefined;
    return {
      call: { f: 'txn', value: operations },
      execute: () => this.#commit(operations, atStart ?? snapshot()),
    };
  }

  #commit(operations: readonly MicroOperation[], view: Map<number, readonly Json[]>): Reply {
    const written = operations.filter(([f]) => f !== 'r').map(([, key]) => key);
    if (written.some((key) => view.get(key)!.length < this.#writesOf(key).length)) return aborted;
    const results = operations.map(([f, key, value]): MicroOperation => {
      if (f === 'r') return [f, key, this.#resultOf(view.get(key)!)];
      view.set(key, [...view.get(key)!, value]);
      return [f, key, value];
    });
    for (const key of written) this.#writes.set(key, view.get(key)!);
    return ok(results);
  }

  #writesOf(key: number): readonly Json[] {
    return this.#writes.get(key) ?? [];
  }

  #resultOf(writes: readonly Json[]): Json {
    return this.#options.write === 'append' ? writes : (writes.at(-1) ?? null);
  }
}

export function transactions(options: TransactionOptions): Generate {
  const generate = simulated(({ below, chance, key: anyName, unique }) => {
    const database = new Database(options);
    const anyKey = (): number => Number(anyName().slice(1));
    const write = (key: number): MicroOperation => [options.write, key, unique()];
    return {
      next: () =>
        database.begin(
          Array.from({ length: 1 + below(MAX_MICRO_OPERATIONS) }, () =>
            chance(0.5) ? write(anyKey()) : read(anyKey()),
          ),
        ),
      *violation() {
        const key = anyKey();
        yield* anomalyScript(options, database, [key, key + 1], write);
      },
    };
  });
  // As in the workloads, keys are replaced after a few writes, which keeps the lists short.
  return (shape) => generate({ ...shape, keys: MIN_KEYS + shape.keys, operationsPerKey: OPERATIONS_PER_KEY });
}

function read(key: number): MicroOperation {
  return ['r', key, null];
}

function fakedReads(...results: readonly (readonly [key: number, result: Json])[]): Request {
  const call = { f: 'txn', value: results.map(([key]) => read(key)) };
  return faked(call, ok(results.map(([key, result]) => ['r', key, result])));
}

function* anomalyScript(
  { anomaly }: TransactionOptions,
  database: Database,
  [x, y]: readonly [number, number],
  write: (key: number) => MicroOperation,
): Script {
  yield database.begin([write(x), write(y)]);
  const old = database.read(x);
  if (anomaly === 'duplicate') return yield fakedReads([x, [old, old].flat()]);
  if (anomaly === 'aborted-read') {
    const undone = write(x);
    yield faked({ f: 'txn', value: [undone] }, aborted);
    return yield fakedReads([x, Array.isArray(old) ? [...old, undone[2]] : undone[2]]);
  }
  yield database.begin([read(x), write(x), write(y)]);
  const current = database.read(y);
  yield* ['pause', 'new-process'] as const;
  yield anomaly === 'stale-read' ? fakedReads([x, old]) : fakedReads([y, current], [x, old]);
}
