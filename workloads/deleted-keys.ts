// Registers that are written, deleted a while later, and then read for the rest of the run. A key that has come back on one node may
// vanish again at its next restart, so final reads are not enough.
//
// At most one delete of a key can take effect, which keeps its check linear (checkers/linearizability/single-delete.ts).

import type { Call, Op } from '../checkers/history/operation.ts';
import { deletableKey, isDeletableKey } from '../checkers/objects/register/deleted-keys.ts';
import type { Stream } from '../harness/core/random.ts';
import { nanosPerMs } from '../harness/core/time/clock.ts';
import { type Wrapper, wrapper } from '../harness/generator/generator.ts';
import { marked } from '../harness/generator/marks.ts';
import { nthValue, type ValueMode } from './register-writes.ts';

/** The number of other reads between two of these reads, and of other writes between two of these changes. */
const otherCalls = 4;
/** The pause between changes grows by this with each acknowledged one, so that a minute has about 75 keys, and an hour 600. */
const pauseGrowthMs = 4;
/** Keys wait for their delete, so that a node which misses it has the value, also in its snapshot. */
const maxWaiting = 6;
/** One in so many deleted keys is written again, since a tombstone may hide a later value. */
const rewriteEvery = 4;
/** Half of the reads go to the latest keys, which the last fault is most likely to have affected. */
const recentKeys = 8;

interface State {
  readonly keys: number;
  readonly writes: number;
  readonly reads: number;
  /** Keys to write before any new one. */
  readonly unwritten: readonly string[];
  /** Keys that have a value, the oldest first. */
  readonly waiting: readonly string[];
  /** Keys whose delete has or may have taken effect. */
  readonly deleted: readonly string[];
  readonly acknowledged: number;
  readonly dueAt: number;
  /** The numbers of other calls that come first. */
  readonly otherReads: number;
  readonly otherWrites: number;
}

const start: State = {
  keys: 0,
  writes: 0,
  reads: 0,
  unwritten: [],
  waiting: [],
  deleted: [],
  acknowledged: 0,
  dueAt: 0,
  otherReads: 0,
  otherWrites: otherCalls,
};

/** Without a call, the generator's own is next. */
interface Turn {
  readonly call?: Call;
  readonly after: State;
}

/** Adds a read before some of the generator's reads, and a write or a delete before some of its writes, on the same thread. */
export function withDeletedKeys(values: ValueMode, stream: Stream): Wrapper {
  return wrapper<State>(start, {
    next(self, context) {
      const next = self.inner.next(context);
      if (next.kind !== 'op') return self.pass(next);
      const { time, thread } = next.op;
      const { call, after } =
        next.op.call.f === 'read' ? nextRead(self.state, stream) : nextChange(self.state, time, values);
      if (call === undefined) return self.pass(next, after);
      const rest = self.around(next.kept ?? self.inner, after);
      return marked({ kind: 'op', op: { time, thread, call }, rest }, 'deletes');
    },
    track: stateAfter,
  });
}

function nextRead(state: State, stream: Stream): Turn {
  const { deleted, reads, otherReads } = state;
  if (otherReads > 0 || deleted.length === 0) return { after: { ...state, otherReads: otherReads - 1 } };
  const candidates = stream.draw(2 * reads) < 1 / 2 ? deleted.slice(-recentKeys) : deleted;
  const key = candidates[stream.integer(2 * reads + 1, candidates.length)] as string;
  return { call: { f: 'read', key }, after: { ...state, reads: reads + 1, otherReads: otherCalls } };
}

function nextChange(state: State, time: number, values: ValueMode): Turn {
  if (state.otherWrites > 0 || time < state.dueAt)
    return { after: { ...state, otherWrites: state.otherWrites - 1 } };
  const after = { ...state, otherWrites: otherCalls };
  const [oldest, ...waiting] = state.waiting;
  // The queue grows with the deletes, so that a short run has some too.
  if (oldest !== undefined && waiting.length >= Math.min(maxWaiting, state.deleted.length))
    return { call: { f: 'delete', key: oldest }, after: { ...after, waiting } };
  const keys = state.unwritten.length === 0 ? state.keys + 1 : state.keys;
  const [key = deletableKey(keys), ...unwritten] = state.unwritten;
  const writes = state.writes + 1;
  return {
    call: { f: 'write', key, value: nthValue(values, writes) },
    after: { ...after, keys, writes, unwritten },
  };
}

function stateAfter(state: State, { type, f, key, time }: Op): State {
  if (type === 'invoke' || f === 'read' || !isDeletableKey(key)) return state;
  const moved = f === 'delete' ? afterDelete(state, key, type) : afterWrite(state, key, type);
  if (type !== 'ok') return moved;
  const acknowledged = state.acknowledged + 1;
  return { ...moved, acknowledged, dueAt: time + acknowledged * pauseGrowthMs * nanosPerMs };
}

/** A write with an unknown outcome could take effect after the delete, so its key is given up. */
function afterWrite(state: State, key: string, outcome: Op['type']): State {
  if (outcome === 'fail') return { ...state, unwritten: [...state.unwritten, key] };
  if (outcome === 'info' || state.deleted.includes(key)) return state;
  return { ...state, waiting: [...state.waiting, key] };
}

function afterDelete(state: State, key: string, outcome: Op['type']): State {
  if (outcome === 'fail') return { ...state, waiting: [key, ...state.waiting] };
  const deleted = [...state.deleted, key];
  const isRewritten = outcome === 'ok' && deleted.length % rewriteEvery === 0;
  return { ...state, deleted, unwritten: isRewritten ? [...state.unwritten, key] : state.unwritten };
}
