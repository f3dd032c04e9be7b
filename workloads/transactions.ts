// Random transactions as in Elle: 1 to 4 operations, half of them reads, on ten active keys. Each key is twice as likely as the
// one before it, and is replaced after `opsPerKey` writes that have not failed, or after a few if it is short-lived. Each value is written once to a key.

import type { Call, Op } from '../checkers/history/operation.ts';
import type { Json } from '../checkers/json.ts';
import { findReplyMismatch } from '../checkers/transactions/micro-operation.ts';
import type { Stream } from '../harness/core/random.ts';
import { until } from '../harness/generator/feedback.ts';
import { type OpGenerator, pipe } from '../harness/generator/generator.ts';
import { limit } from '../harness/generator/order.ts';
import { fromFunction, fromState } from '../harness/generator/sources.ts';
import { readsOnEachNode } from './final-reads.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

const activeKeys = 10;
/** As in Elle. */
export const defaultWritesPerKey = 256;
const maxOperations = 4;
/** Every second active key is short-lived, because stores handle the first write to a key differently, such as by an insert. */
const shortLivedWrites = 8;
/** The final reads give up after this many transactions beyond the last key. */
const maxExtraReads = 1_000;

interface State {
  /** The number of transactions so far. */
  readonly count: number;
  readonly active: readonly { readonly key: number; readonly writes: number; readonly failed?: number }[];
  readonly nextKey: number;
}

/** `write`: the name of the operation that changes a key. */
export function transactions(write: 'append' | 'w') {
  return (size: WorkloadSize): WorkloadParts => {
    const { stream, opsPerKey, maxDelayMs } = size;
    const active = Array.from({ length: activeKeys }, (_, place) => ({ key: place + 1, writes: 0 }));
    const first: State = { count: 0, active, nextKey: activeKeys + 1 };
    return {
      calls: ['txn'],
      answers: ['txn'],
      findReplyMismatch({ value }, reply) {
        const mismatch = findReplyMismatch(value as readonly Json[], reply);
        return (
          mismatch &&
          `${mismatch}; txn must return all of its micro-operations in order, with the results of the reads`
        );
      },
      required: ['txn'],
      progressCalls: ['txn'],
      checker: { checker: 'transactions' },
      generator: fromState(first, {
        next: (state) => nextTransaction(state, write, opsPerKey, stream),
        update: withoutFailedWrites,
      }),
      finalGenerator: finalReads(0),
      finalSeesAll: true,
      ...(maxDelayMs !== undefined &&
        readsOnEachNode(size, { firstRound: finalReads(0), writes: ['txn'], readsOf })),
    };
  };
}

function nextTransaction(
  state: State,
  write: string,
  writesPerKey: number,
  stream: Stream,
): { call: Call; after: State } {
  const random = stream.fork(state.count).source();
  const active = [...state.active];
  let { nextKey } = state;
  const value = Array.from({ length: 1 + random.integer(maxOperations) }, (): Json => {
    const place = Math.floor(Math.log2(1 + random.next() * (2 ** activeKeys - 1)));
    const { key, writes, failed = 0 } = active[place]!;
    if (random.next() < 0.5) return ['r', key, null];
    const maxWrites = place % 2 === 1 ? Math.min(shortLivedWrites, writesPerKey) : writesPerKey;
    active[place] =
      writes + 1 - failed < maxWrites ? { key, writes: writes + 1, failed } : { key: nextKey++, writes: 0 };
    return [write, key, writes + 1];
  });
  return { call: { f: 'txn', value }, after: { count: state.count + 1, active, nextKey } };
}

/** Keys stay active during an outage, so that the writes after it meet those before it. */
function withoutFailedWrites(state: State, { type, f, value }: Op): State {
  if (f !== 'txn' || type !== 'fail') return state;
  const keys = (value as readonly Json[]).filter((each) => (each as readonly Json[])[0] !== 'r').map(keyOf);
  const active = state.active.map((each) => ({
    ...each,
    failed: (each.failed ?? 0) + keys.filter((key) => key === each.key).length,
  }));
  return { ...state, active };
}

function readsOf(keys: readonly Json[]): readonly Call[] {
  const reads = keys.map((key): Json => ['r', key, null]);
  return Array.from({ length: Math.ceil(reads.length / activeKeys) }, (_, n) => ({
    f: 'txn',
    value: reads.slice(n * activeKeys, (n + 1) * activeKeys),
  }));
}

/** Follows the earlier phases to learn the highest key. */
function finalReads(highestKey: number): OpGenerator {
  const self: OpGenerator = {
    next: (context) => readsUpTo(highestKey).next(context),
    update(_, { type, f, value }) {
      if (type !== 'invoke' || f !== 'txn') return self;
      const highest = Math.max(...(value as readonly Json[]).map(keyOf));
      return highest > highestKey ? finalReads(highest) : self;
    },
  };
  return self;
}

/** Ends at ten keys without a value. Below the highest key these may be keys whose writes all failed. */
function readsUpTo(highestKey: number): OpGenerator {
  const isUnused = (operation: Json): boolean =>
    keyOf(operation) > highestKey - activeKeys && isEmptyRead(operation);
  return pipe(
    fromFunction((n) => ({
      f: 'txn',
      value: Array.from({ length: activeKeys }, (_, i): Json => ['r', n * activeKeys + i + 1, null]),
    })),
    limit(Math.ceil(highestKey / activeKeys) + maxExtraReads),
    until(({ type, value }) => type === 'ok' && (value as readonly Json[]).every(isUnused)),
  );
}

function keyOf(operation: Json): number {
  return Number((operation as readonly Json[])[1]);
}

function isEmptyRead(operation: Json): boolean {
  const [, , found = null] = operation as readonly Json[];
  return found === null || (Array.isArray(found) && found.length === 0);
}
