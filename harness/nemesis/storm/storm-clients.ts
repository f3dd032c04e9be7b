// Paces the clients of a run with storms. It follows the nemesis's events, so a list of the same fault calls gets the same load.

import type { Call, Op } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import type { Stream } from '../../core/random.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { type Conditions, conditionsAfter } from '../../facts/storm-conditions.ts';
import {
  type Context,
  type Next,
  pending,
  type Wrapped,
  type Wrapper,
  wrapper,
} from '../../generator/generator.ts';
import { nextInTurn, silence, type Turn, type TurnOptions, turnAfter } from './turns.ts';

export interface ClientOptions extends TurnOptions {
  /** Absent if the workload has no read of one key. */
  readonly readOf: ((key: string) => Call) | undefined;
  readonly stream: Stream;
}

interface Pace {
  readonly conditions?: Conditions | undefined;
  /** The number of the next call, and its time. */
  readonly count: number;
  readonly due: number;
  /** Reads the key that was written last. */
  readonly probe?: Call | undefined;
  /** The numbers of the nodes that have yet to get the probe, and when that round began. */
  readonly unprobed: readonly number[];
  readonly probedAt: number;
  /** No write has been acknowledged since the last strike. */
  readonly awaitsWrite: boolean;
  /** Present while clients take turns. */
  readonly turn?: Turn | undefined;
}

const burstSize = 12;
/** In elections. Strikes that are closer together share one round of probes. */
const minProbeGap = 1 / 2;

/** Takes the place of `stagger`, and needs the events of all threads. */
export function pacedByStorms(options: ClientOptions): Wrapper {
  return wrapper<Pace>(
    { count: 0, due: 0, unprobed: [], probedAt: 0, awaitsWrite: false },
    {
      next: (self, context) =>
        nextTurn(self, context, options) ??
        nextProbe(self, context, options) ??
        nextCall(self, context, options),
      update(self, context, event) {
        const pace = paceAfter(self.state, event, options);
        const turn = pace.turn && turnAfter(pace.turn, event, context, options);
        return self.around(self.inner.update(context, event), turn ? { ...pace, turn } : pace);
      },
    },
  );
}

function nextTurn(self: Wrapped<Pace>, context: Context, options: ClientOptions): Next | undefined {
  const { turn, probe } = self.state;
  if (turn === undefined || probe === undefined) return undefined;
  const [next, after] = nextInTurn(turn, { workload: self.inner, read: probe }, context, options);
  return self.pass(next, { ...self.state, turn: after });
}

function nextProbe(
  self: Wrapped<Pace>,
  { free, time }: Context,
  { nodeCount }: ClientOptions,
): Next | undefined {
  const { probe, unprobed } = self.state;
  const thread = free.find((each) => each !== 'nemesis' && unprobed.includes(each % nodeCount));
  if (probe === undefined || thread === undefined) return undefined;
  const left = unprobed.filter((node) => node !== Number(thread) % nodeCount);
  const rest = self.around(self.inner, { ...self.state, unprobed: left });
  return { kind: 'op', op: { time, thread, call: probe }, rest };
}

function nextCall(self: Wrapped<Pace>, context: Context, options: ClientOptions): Next {
  const { conditions, count, due, probe } = self.state;
  const { time, free } = context;
  if (time < due) return pending(self, due);
  // Timers count whole milliseconds, so a high rate needs several calls in each.
  const nextDue = Math.max(due, time - nanosPerMs) + Math.round(gapMs(self.state, options) * nanosPerMs);
  const after = { ...self.state, count: count + 1, due: nextDue };
  if (conditions?.clients !== 'reads' || probe === undefined)
    return self.pass(self.inner.next(context), after);
  const thread = free.find((each) => each !== 'nemesis');
  if (thread === undefined) return pending(self, Infinity);
  return { kind: 'op', op: { time, thread, call: probe }, rest: self.around(self.inner, after) };
}

function gapMs({ conditions, count }: Pace, { rate, stream }: ClientOptions): number {
  const [usualMs, factor] = [1000 / rate, 2 * stream.draw(count)];
  if (conditions?.clients === 'idle') return factor * Math.max(usualMs, conditions.electionMs / 2);
  if (conditions?.clients === 'bursts') return count % burstSize === 0 ? factor * burstSize * usualMs : 0;
  return factor * usualMs;
}

/** A probe at a strike meets a node right after its rare step. One after the next write meets a leader that has been deposed. */
function paceAfter(pace: Pace, op: Op, { nodeCount, readOf }: ClientOptions): Pace {
  const conditions = conditionsAfter(pace.conditions, op);
  if (conditions !== pace.conditions) {
    const turn = conditions?.clients === 'turns' ? silence : undefined;
    return { ...pace, conditions, turn, due: 0, unprobed: [], awaitsWrite: false };
  }
  const round = () => ({ unprobed: Array.from({ length: nodeCount }, (_, node) => node), probedAt: op.time });
  if (op.process === 'nemesis') {
    if (op.type !== 'invoke' || conditions === undefined || conditions.clients === 'idle') return pace;
    const isDue = op.time > pace.probedAt + minProbeGap * conditions.electionMs * nanosPerMs;
    return { ...pace, ...(isDue && round()), awaitsWrite: true };
  }
  if (op.type !== 'ok' || op.key === undefined || isRead(op)) return pace;
  return { ...pace, probe: readOf?.(op.key), ...(pace.awaitsWrite && round()), awaitsWrite: false };
}
