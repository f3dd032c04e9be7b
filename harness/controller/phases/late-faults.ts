// On a busy machine, the nemesis's calls can use up the time limit before each fault has had its turn. The random faults then go on,
// since a run without one of them would be unknown.

import { parseFaultRecord } from '../../../checkers/faults/fault-record.ts';
import type { FaultBandLike } from '../../../checkers/faults/fault-spans.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { exhausted, type OpGenerator, pending } from '../../generator/generator.ts';

interface State {
  /** Nanoseconds since the start of the run; undefined until the generator is first asked. */
  readonly start: number | undefined;
  /** The faults that have not taken effect. */
  readonly missing: readonly FaultBandLike[];
  /** Those that first took effect after the time limit, and have not been healed. Ending at once would heal them before a call saw them. */
  readonly late: readonly FaultBandLike[];
}

/** Like `sleep(lengthMs)`, but lasts up to twice as long if one of these faults has not taken effect by then. */
export function awaitingEachFault(bands: readonly FaultBandLike[], lengthMs: number): OpGenerator {
  return waiting(lengthMs * nanosPerMs, { start: undefined, missing: bands, late: [] });
}

function waiting(length: number, state: State): OpGenerator {
  const self: OpGenerator = {
    next(context) {
      if (state.start === undefined) return waiting(length, { ...state, start: context.time }).next(context);
      const limit = state.start + length;
      if (context.time < limit) return pending(self, limit);
      const isComplete = state.missing.length === 0 && state.late.length === 0;
      return isComplete || context.time >= limit + length ? exhausted : pending(self, limit + length);
    },
    update(_context, event) {
      if (event.process !== 'nemesis' || event.type === 'invoke') return self;
      return waiting(length, afterCall(state, event, length));
    },
  };
  return self;
}

function afterCall({ start, missing, late }: State, { f, value, time }: Op, length: number): State {
  const isApplied = parseFaultRecord(value)?.status === 'applied';
  const injected = missing.filter(({ from }) => isApplied && from.includes(f));
  const isLate = start !== undefined && time >= start + length;
  return {
    start,
    missing: missing.filter((band) => !injected.includes(band)),
    late: [...late.filter(({ to }) => !to.includes(f)), ...(isLate ? injected : [])],
  };
}
