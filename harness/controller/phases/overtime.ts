// --overtime: a phase that has not yet seen the successes that it needs runs longer.

import { parseFaultRecord } from '../../../checkers/faults/fault-record.ts';
import { awaitLeaderCall } from '../../../checkers/faults/liveness.ts';
import type { Op, Process } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { type Next, pending, type Wrapper, wrapper } from '../../generator/generator.ts';

export interface Overtime {
  /** For each phase. */
  readonly maxMs: number;
  /** Replaces `maxMs` if it is longer, but keeps no fault in force. */
  readonly firstSuccessTimeoutMs?: number;
  /** The functions that must succeed before the first fault, and again after the last heal. */
  readonly required: readonly string[];
  /** The functions that change the store. The last faults stay in force until one has succeeded since the first fault. */
  readonly writes: readonly string[];
}

interface State {
  readonly awaits: 'each' | 'first-fault' | 'any-write' | 'nothing';
  /** The functions that have not succeeded since the wait began. */
  readonly missing: readonly string[];
  /** The processes with a call to one of them in progress. */
  readonly callers: readonly Process[];
  /** The functions that succeeded in the warm-up. Later phases wait for no others. */
  readonly working: readonly string[];
  /** Set once the phase is in overtime. */
  readonly deadline?: number;
}

/** Holds back the end of each phase of the nemesis's script. Needs the events of all threads. */
export function withOvertime(overtime: Overtime): Wrapper {
  return wrapper(waitingFor('nothing', [], []), {
    next(self, context) {
      const next = self.inner.next(context);
      if (!endsPhase(next) || self.state.missing.length === 0) return self.pass(next);
      const { deadline = context.time + timeoutOf(self.state, overtime) * nanosPerMs } = self.state;
      if (context.time >= deadline) return self.pass(next);
      const state = deadline === self.state.deadline ? self.state : { ...self.state, deadline };
      return pending(self.around(self.inner, state), deadline);
    },
    track: (state, event) =>
      event.process === 'nemesis' ? trackNemesis(state, event, overtime) : trackClient(state, event),
  });
}

function timeoutOf({ awaits }: State, { maxMs, firstSuccessTimeoutMs = 0 }: Overtime): number {
  return awaits === 'each' ? Math.max(maxMs, firstSuccessTimeoutMs) : maxMs;
}

function endsPhase(next: Next): boolean {
  return next.kind === 'exhausted' || (next.kind === 'op' && next.op.call.f === 'phase');
}

function waitingFor(awaits: State['awaits'], missing: readonly string[], working: readonly string[]): State {
  return { awaits, missing, callers: [], working };
}

function trackNemesis(state: State, { f, type, value }: Op, { required, writes }: Overtime): State {
  const { working } = state;
  if (type === 'invoke') {
    if (f === awaitLeaderCall) return waitingFor('each', working, working);
    if (f !== 'phase') return state;
    if (value === 'warm-up') return waitingFor('each', required, []);
    if (value !== 'main') return waitingFor('nothing', [], working);
    const succeeded = required.filter((each) => !state.missing.includes(each));
    return waitingFor('first-fault', [], succeeded);
  }
  const isApplied = f !== 'phase' && parseFaultRecord(value)?.status === 'applied';
  if (state.awaits !== 'first-fault' || !isApplied || working.length < required.length) return state;
  return waitingFor('any-write', writes, working);
}

function trackClient(state: State, op: Op): State {
  const { awaits, missing, callers } = state;
  if (op.type === 'invoke') {
    const counts = missing.includes(op.f) && !(awaits === 'any-write' && isRead(op, []));
    return counts ? { ...state, callers: [...callers, op.process] } : state;
  }
  if (!callers.includes(op.process)) return state;
  const left = awaits === 'any-write' ? [] : missing.filter((f) => f !== op.f);
  return {
    ...state,
    missing: op.type === 'ok' ? left : missing,
    callers: callers.filter((process) => process !== op.process),
  };
}
