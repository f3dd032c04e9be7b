// Repeats the final reads that have only failed. Only time tells a key that is lost from one that is busy.

import { nanosPerMs } from '../../core/time/clock.ts';
import { exhausted, type OpGenerator, pending } from '../../generator/generator.ts';
import type { RepeatedRead } from '../../verdict/live.ts';

const pauseNanos = 200 * nanosPerMs;

interface State {
  /** The first is the next to be made, or is in flight. */
  readonly reads: readonly RepeatedRead[];
  readonly isOpen: boolean;
  readonly failures: number;
  readonly dueAt: number;
}

/** Makes one read at a time, until each has succeeded. After a failure, the next client tries the next read. */
export function retryingReads(reads: readonly RepeatedRead[]): OpGenerator {
  return retrying({ reads, isOpen: false, failures: 0, dueAt: 0 });
}

function retrying(state: State): OpGenerator {
  const { reads, isOpen, failures, dueAt } = state;
  const [read, ...later] = reads;
  const self: OpGenerator = {
    next({ threads, time }) {
      const thread = read?.thread ?? threads[failures % threads.length];
      if (read === undefined || thread === undefined) return exhausted;
      if (isOpen) return pending(self, Infinity);
      const op = { time: Math.max(time, dueAt), thread, call: read.call };
      return { kind: 'op', op, rest: retrying({ ...state, isOpen: true }), kept: self };
    },
    update(_context, { type, time }) {
      if (!isOpen || read === undefined || type === 'invoke') return self;
      if (type === 'ok') return retrying({ ...state, reads: later, isOpen: false });
      return retrying({
        reads: [...later, read],
        isOpen: false,
        failures: failures + 1,
        dueAt: time + pauseNanos,
      });
    },
  };
  return self;
}
