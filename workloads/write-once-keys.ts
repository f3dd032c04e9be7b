// Registers that are written once, and read at the end of the run. On other keys, clients may overwrite a lost write before
// anyone reads it.

import type { Call, Op } from '../checkers/history/operation.ts';
import { isWriteOnceKey, writeOnceKey } from '../checkers/objects/register/write-once-keys.ts';
import { nanosPerMs } from '../harness/core/time/clock.ts';
import {
  type Context,
  exhausted,
  type OpGenerator,
  pending,
  type Thread,
  type Wrapper,
  wrapper,
} from '../harness/generator/generator.ts';
import { marked } from '../harness/generator/marks.ts';
import { phases } from '../harness/generator/order.ts';
import { answerOfEachClient } from './final-answers.ts';
import { nthValue, type ValueMode } from './register-writes.ts';

/** The number of other writes between two of these. */
const otherWrites = 2;
/** The pause grows by this with each acknowledged key, so that a minute has about 250 of them to read, and an hour 1,900. */
const pauseGrowthMs = 2;
/** A client whose reads fail this often in a row leaves the rest to the others, since followers in some stores refuse all reads. */
export const maxFailures = 4;
/** Each missing key takes up to a second, and a store that has lost everything has hundreds. */
const maxMissing = 10;

interface Writing {
  readonly keys: number;
  /** Each has a value of its own, since a store may refuse some values. */
  readonly attempts: number;
  /** A key whose write has certainly failed, and that is therefore still new. */
  readonly spare?: string | undefined;
  readonly acknowledged: number;
  /** The number of other writes that come first. */
  readonly others: number;
  readonly dueAt: number;
}

/** Adds a write to a new key before some of the generator's writes, on the same thread. */
export function withWriteOnceKeys(values: ValueMode): Wrapper {
  return wrapper<Writing>(
    { keys: 0, attempts: 0, acknowledged: 0, others: 0, dueAt: 0 },
    {
      next(self, context) {
        const { state } = self;
        const next = self.inner.next(context);
        if (next.kind !== 'op' || next.op.call.f === 'read') return self.pass(next);
        if (state.others > 0 || context.time < state.dueAt)
          return self.pass(next, { ...state, others: state.others - 1 });
        const keys = state.spare === undefined ? state.keys + 1 : state.keys;
        const attempts = state.attempts + 1;
        const call = {
          f: 'write',
          key: state.spare ?? writeOnceKey(keys),
          value: nthValue(values, attempts),
        };
        const after = {
          ...state,
          keys,
          attempts,
          spare: undefined,
          others: otherWrites,
        };
        const rest = self.around(next.kept ?? self.inner, after);
        return marked({ kind: 'op', op: { ...next.op, call }, rest }, 'write-once');
      },
      update(self, context, event) {
        const inner = self.inner.update(context, event);
        if (event.type === 'fail' && isWriteOnceKey(event.key))
          return self.around(inner, { ...self.state, spare: event.key });
        if (!isAcknowledged(event)) return self.around(inner);
        const acknowledged = self.state.acknowledged + 1;
        const dueAt = event.time + acknowledged * pauseGrowthMs * nanosPerMs;
        return self.around(inner, { ...self.state, acknowledged, dueAt });
      },
    },
  );
}

function isAcknowledged(op: Op): op is Op & { readonly key: string } {
  return op.type === 'ok' && op.f === 'write' && isWriteOnceKey(op.key);
}

/**
 * Reads each acknowledged key once. It needs all earlier events. A key that is missing is read through every client, unless
 * replicas `mayLag`, since later rounds then wait for it.
 */
export function readingBack(mayLag: boolean, keys: readonly string[] = []): OpGenerator {
  const self: OpGenerator = {
    next: (context) =>
      reading({
        mayLag,
        unread: keys,
        open: 0,
        failures: new Map(),
        missing: [],
        missingLeft: maxMissing,
      }).next(context),
    update: (_context, event) => (isAcknowledged(event) ? readingBack(mayLag, [...keys, event.key]) : self),
  };
  return self;
}

interface Reading {
  readonly mayLag: boolean;
  readonly unread: readonly string[];
  /** The number of reads in flight. */
  readonly open: number;
  readonly failures: ReadonlyMap<Thread, number>;
  /** The keys that a read has not found. Only the other nodes can tell a loss from a stale read. */
  readonly missing: readonly string[];
  readonly missingLeft: number;
}

function reading(state: Reading): OpGenerator {
  const { unread, open, failures, missing, missingLeft } = state;
  const self: OpGenerator = {
    next(context) {
      const [key, ...later] = missing.length === 0 && missingLeft > 0 ? unread : [];
      const readers = readersOf(context, failures);
      const thread = context.free.find((each) => readers.length === 0 || readers.includes(each));
      if (key !== undefined && thread !== undefined) {
        const rest = reading({ ...state, unread: later, open: open + 1 });
        return { kind: 'op', op: { time: context.time, thread, call: readOf(key) }, rest, kept: self };
      }
      if (open > 0) return pending(self, Infinity);
      if (missing.length === 0) return exhausted;
      const others = reading({ ...state, missing: [], missingLeft: missingLeft - missing.length });
      return phases(...missing.map((each) => answerOfEachClient(readOf(each))), others).next(context);
    },
    update(context, { type, process, key, value = null }) {
      if (type === 'invoke' || open === 0 || key === undefined) return self;
      const thread = context.threadOf(process);
      const isOk = type === 'ok';
      return reading({
        ...state,
        unread: isOk || readersOf(context, failures).length === 0 ? unread : [...unread, key],
        open: open - 1,
        failures: new Map(failures).set(thread, isOk ? 0 : (failures.get(thread) ?? 0) + 1),
        missing: isOk && value === null && !state.mayLag ? [...missing, key] : missing,
      });
    },
  };
  return self;
}

/** If no client is left, all of them try each remaining key once. The end of the run repeats the reads that fail. */
function readersOf({ threads }: Context, failures: Reading['failures']): readonly Thread[] {
  return threads.filter((thread) => (failures.get(thread) ?? 0) < maxFailures);
}

function readOf(key: string): Call {
  return { f: 'read', key };
}
