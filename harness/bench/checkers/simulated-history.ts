// Generates histories for benchmarks from a seed. Busy clients use one atomic register per key. The times at which an operation
// is invoked, takes effect and returns are random. The history is linearizable by construction, unless a stale read is
// requested.

import { EFFECT, INVOKE, momentsOf } from '../../../checkers/budget/busy-clients.fixture.ts';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import { randomNumbers } from '../../../checkers/random-numbers.ts';

export interface SimulationShape {
  readonly operations: number;
  /** The number of clients. Each always has one open operation. */
  readonly clients: number;
  /** Shares of all calls; the rest are reads. */
  readonly writes: number;
  /** The share of successful cas calls. */
  readonly cas?: number;
  /** The share of cas calls that fail and record the value that they found. */
  readonly refusedCas?: number;
  /** The share of deletes. */
  readonly deletes?: number;
  /** The number of different values that are written; absent: every written value is new. */
  readonly values?: number;
  /** The share of operations with an unknown outcome. Half of them take effect, some much later. */
  readonly crashed?: number;
  /** 1 by default. */
  readonly keys?: number;
  /** The clients move on to a new key after this many operations, as in Jepsen's tests. It replaces `keys`. */
  readonly operationsPerKey?: number;
  /** A read near the end returns a value that was overwritten long before. */
  readonly stale?: boolean;
}

interface Begun {
  readonly key: number;
  /** Whether this cas must fail. It then expects a value that never occurs. */
  readonly refused: boolean;
  /** Index of the invocation. */
  readonly index: number;
  answer?: Json | undefined;
}

/** For each client, the number of changes since a stale read's value was written; half of all changes if there are fewer. */
const STALE_CHANGES = 20;

export function simulatedHistory(seed: number, shape: SimulationShape): History {
  return History.of(simulatedOps(seed, shape));
}

/** The ops by time. The expected value of a cas is set when it takes effect, so that the requested share succeeds. */
function simulatedOps(seed: number, shape: SimulationShape): NewOp[] {
  const random = randomNumbers(seed);
  const integer = (bound: number): number => Math.floor(random() * bound);
  const { keys = 1, operationsPerKey } = shape;
  const states: (number | undefined)[] = [];
  /** Past values of the first key, oldest first. */
  const past: number[] = [];
  const ops: NewOp[] = [];
  const begun: Begun[] = [];
  let written = 0;
  let staleAt = shape.stale === true ? Math.floor(shape.operations * 0.99) : Infinity;
  const newValue = (): number => (shape.values === undefined ? ++written : integer(shape.values));

  function invoke(process: number, time: number, operation: number): Begun {
    const dice = random();
    const cas = shape.writes + (shape.cas ?? 0);
    const refused = dice >= cas && dice < cas + (shape.refusedCas ?? 0);
    const other = dice >= 1 - (shape.deletes ?? 0) ? 'delete' : 'read';
    const f = dice < shape.writes ? 'write' : dice < cas || refused ? 'cas' : other;
    const key = operationsPerKey === undefined ? integer(keys) : Math.floor(operation / operationsPerKey);
    const value = f === other ? undefined : f === 'write' ? newValue() : [-1, newValue()];
    const index = ops.push({
      time,
      process,
      type: 'invoke',
      f,
      ...(keys === 1 && operationsPerKey === undefined ? {} : { key: `k${key}` }),
      ...(value === undefined ? {} : { value }),
    });
    return { key, refused, index: index - 1 };
  }

  function takeEffect(one: Begun): void {
    const state = states[one.key];
    const invocation = ops[one.index] as NewOp;
    one.answer = state;
    if (invocation.f === 'delete') states[one.key] = undefined;
    if (invocation.value === undefined) return;
    let to = invocation.value as number;
    if (invocation.f === 'cas') {
      to = (invocation.value as number[])[1] as number;
      ops[one.index] = { ...invocation, value: [one.refused ? -1 - integer(1000) : (state ?? -1), to] };
      // A cas on an absent value fails.
      if (one.refused || state === undefined) return;
    }
    states[one.key] = to;
    if (one.key === 0) past.push(to);
  }

  function completionOf({ key, refused, index, answer }: Begun, time: number, operation: number): NewOp {
    const invocation = ops[index] as NewOp;
    const { value: _, ...call } = invocation;
    if (call.f === 'read') {
      const old = past[past.length - 1 - Math.min(STALE_CHANGES * shape.clients, past.length >>> 1)];
      const isStale = key === 0 && operation >= staleAt && old !== undefined;
      if (isStale) staleAt = Infinity;
      const seen = isStale ? old : answer;
      return { ...call, time, type: 'ok', ...(seen === undefined ? {} : { value: seen }) };
    }
    if (call.f !== 'cas' || (!refused && answer !== undefined)) return { ...invocation, time, type: 'ok' };
    const found = answer === undefined ? {} : { value: answer };
    return { ...invocation, time, type: 'fail', error: { code: 'cas-mismatch' }, found };
  }

  const isCrashed = (): boolean => random() < (shape.crashed ?? 0);
  for (const moment of momentsOf(random, { ...shape, isCrashed })) {
    const { kind, operation, process, time } = moment;
    if (kind === INVOKE) begun[operation] = invoke(process, time, operation);
    const one = begun[operation] as Begun;
    if (kind === EFFECT) takeEffect(one);
    else if (kind !== INVOKE && moment.isCrashed)
      ops.push({ ...(ops[one.index] as NewOp), time, type: 'info' });
    else if (kind !== INVOKE) ops.push(completionOf(one, time, operation));
  }
  return ops;
}
