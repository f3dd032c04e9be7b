// For tests of generators: a fixed list of calls, each at its time on its thread.

import type { Call } from '../../checkers/history/operation.ts';
import { pushTo } from '../../checkers/push-to.ts';
import { type Context, exhausted, type OpGenerator, pending, type Thread } from './generator.ts';

export interface ScriptedCall {
  /** Nanoseconds since the start of the run. */
  readonly time: number;
  readonly thread: Thread;
  readonly call: Call;
}

/**
 * Makes each call on its thread at its scheduled time, or as soon as the thread is free. A thread's calls are ordered by
 * time, then by list position. Calls for threads that do not exist are skipped.
 */
export function script(calls: Iterable<ScriptedCall>): OpGenerator {
  const byThread = new Map<Thread, ScriptedCall[]>();
  for (const call of calls) pushTo(byThread, call.thread, call);
  for (const list of byThread.values()) list.sort((a, b) => a.time - b.time);
  return scriptFrom(byThread, new Map());
}

/** `made`: how many of its calls each thread has made. */
function scriptFrom(
  byThread: ReadonlyMap<Thread, readonly ScriptedCall[]>,
  made: ReadonlyMap<Thread, number>,
): OpGenerator {
  const nextOf = (thread: Thread) => byThread.get(thread)?.[made.get(thread) ?? 0];
  const self: OpGenerator = {
    next({ time, threads, free }: Context) {
      let first: ScriptedCall | undefined;
      let isExhausted = true;
      // Not in the order of `free`, which is random: simultaneous calls are made in the order of their threads.
      for (const thread of threads) {
        const next = nextOf(thread);
        if (next === undefined) continue;
        isExhausted = false;
        if ((first === undefined || next.time < first.time) && free.includes(thread)) first = next;
      }
      if (isExhausted) return exhausted;
      if (first === undefined) return pending(self, Infinity);
      const { thread, call } = first;
      const rest = scriptFrom(byThread, new Map(made).set(thread, (made.get(thread) ?? 0) + 1));
      return { kind: 'op', op: { time: Math.max(first.time, time), thread, call }, rest };
    },
    update: () => self,
  };
  return self;
}
