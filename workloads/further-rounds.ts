// Repeats a workload's final calls for as long as something is missing. The final timeout ends the wait.

import type { Op } from '../checkers/history/operation.ts';
import { nanosPerMs } from '../harness/core/time/clock.ts';
import {
  exhausted,
  type OpGenerator,
  pending,
  type Wrapper,
  wrapper,
} from '../harness/generator/generator.ts';
import { phases } from '../harness/generator/order.ts';
import { sleep } from '../harness/generator/timing.ts';

interface Rounds {
  /** Selects the events from before the final phase that `next` needs. */
  readonly needs?: (event: Op) => boolean;
  /** The calls of the next round, or undefined if nothing is missing. `final` has completions. Both lists are oldest first. */
  readonly next: (final: readonly Op[], earlier: readonly Op[]) => OpGenerator | undefined;
  /** Lengthens the pause before the next round. */
  readonly minPauseMs?: (final: readonly Op[]) => number;
}

/** Newest first, so that adding to it copies nothing. */
type OpList = { readonly op: Op; readonly rest: OpList } | undefined;

interface State {
  readonly hasBegun: boolean;
  readonly earlier?: OpList;
  readonly final?: OpList;
}

/** Only a backlog outlasts the default timeout. It can take long, so the pauses then grow. */
function pauseMsAfter(waitedMs: number): number {
  return waitedMs < 120_000 ? 1_000 : Math.min(30_000, Math.round(waitedMs / 20));
}

/** Wraps the first round. The workload must set `finalSeesAll`. */
export function furtherRounds(rounds: Rounds): Wrapper {
  return wrapper<State>(
    { hasBegun: false },
    {
      next(self, context) {
        const next = self.inner.next(context);
        if (next.kind !== 'exhausted') return self.pass(next, { ...self.state, hasBegun: true });
        if (context.free.length < context.threads.length) return pending(self, Infinity);
        const final = toArray(self.state.final);
        const round = rounds.next(final, toArray(self.state.earlier));
        const waitedMs = (context.time - (final[0]?.time ?? context.time)) / nanosPerMs;
        const pauseMs = Math.max(pauseMsAfter(waitedMs), rounds.minPauseMs?.(final) ?? 0);
        return round === undefined ? exhausted : self.around(phases(sleep(pauseMs), round)).next(context);
      },
      track: (state, event) => remember(state, event, rounds),
    },
  );
}

function remember(state: State, op: Op, { needs }: Rounds): State {
  if (state.hasBegun) return op.type === 'invoke' ? state : { ...state, final: { op, rest: state.final } };
  return needs?.(op) === true ? { ...state, earlier: { op, rest: state.earlier } } : state;
}

function toArray(list: OpList): readonly Op[] {
  const ops: Op[] = [];
  for (let at = list; at !== undefined; at = at.rest) ops.push(at.op);
  return ops.reverse();
}
