// Paces the clients of a run with storms. It follows the nemesis's events, so a list of the same fault calls gets the same load.

import type { Call, Op } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Stream } from '../../core/random.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import {
  type Burst,
  burstCall,
  type Conditions,
  conditionsAfter,
  parseBurst,
} from '../../facts/storm-conditions.ts';
import {
  type Context,
  type Next,
  pending,
  type Wrapped,
  type Wrapper,
  wrapper,
} from '../../generator/generator.ts';
import type { MarkedCall } from '../../generator/marks.ts';
import { nextInTurn, silence, type Turn, type TurnOptions, turnAfter, writeOn } from './turns.ts';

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
  /** The nodes that have yet to get the probe. */
  readonly unprobed: readonly NodeName[];
  /** No write has been acknowledged since the last burst. */
  readonly awaitsWrite: boolean;
  /** What is left of the last one. */
  readonly burst?: Burst | undefined;
  /** Present while clients take turns. */
  readonly turn?: Turn | undefined;
}

const burstSize = 12;
/** Calls cost as much CPU time as all else, and a storm makes its own when they matter. */
const maxCallsPerElection = { steady: Infinity, turns: Infinity, bursts: 8, light: 4, reads: 4, idle: 1 / 4 };

/** Takes the place of `stagger`, and needs the events of all threads. */
export function pacedByStorms(options: ClientOptions): Wrapper {
  return wrapper<Pace>(
    { count: 0, due: 0, unprobed: [], awaitsWrite: false },
    {
      next: (self, context) =>
        nextTurn(self, context, options) ??
        nextProbe(self, context, options) ??
        nextOfBurst(self, context, options) ??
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

function freeThreadOn(
  nodes: readonly NodeName[],
  { free }: Context,
  { servers }: ClientOptions,
): number | undefined {
  return free.find(
    (each): each is number => each !== 'nemesis' && nodes.includes(servers[each % servers.length] ?? ''),
  );
}

/** It is direct, since a client that follows the leader would avoid the very node that may answer wrongly. */
function nextProbe(self: Wrapped<Pace>, context: Context, options: ClientOptions): Next | undefined {
  const { probe, unprobed } = self.state;
  const thread = freeThreadOn(unprobed, context, options);
  if (probe === undefined || thread === undefined) return undefined;
  const left = unprobed.filter((node) => node !== options.servers[thread % options.servers.length]);
  const op: MarkedCall = { time: context.time, thread, call: probe, isDirect: true };
  return { kind: 'op', op, rest: self.around(self.inner, { ...self.state, unprobed: left }) };
}

function nextOfBurst(self: Wrapped<Pace>, context: Context, options: ClientOptions): Next | undefined {
  const { node = '', writes = 0 } = self.state.burst ?? {};
  const thread = writes === 0 ? undefined : freeThreadOn([node], context, options);
  if (thread === undefined) return undefined;
  return self.pass(writeOn(thread, self.inner, context), {
    ...self.state,
    burst: { node, writes: writes - 1 },
  });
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
  const { clients = 'steady', electionMs = 0 } = conditions ?? {};
  const meanMs = Math.max(1000 / rate, electionMs / maxCallsPerElection[clients]);
  const drawnMs = 2 * stream.draw(count) * meanMs;
  if (clients !== 'bursts') return drawnMs;
  return count % burstSize === 0 ? burstSize * drawnMs : 0;
}

/** A probe at a burst meets a leader right after its election. One after the next write meets a leader that has been deposed. */
function paceAfter(pace: Pace, op: Op, { servers, readOf }: ClientOptions): Pace {
  const conditions = conditionsAfter(pace.conditions, op);
  if (conditions !== pace.conditions) {
    const turn = conditions?.clients === 'turns' ? silence : undefined;
    return { ...pace, conditions, turn, due: 0, unprobed: [], awaitsWrite: false, burst: undefined };
  }
  if (op.process === 'nemesis') {
    const burst = op.type === 'invoke' && op.f === burstCall ? parseBurst(op.value) : undefined;
    return {
      ...pace,
      ...(burst && { burst }),
      ...(burst?.probes && { unprobed: [burst.node], awaitsWrite: true }),
    };
  }
  if (op.type !== 'ok' || op.key === undefined || isRead(op)) return pace;
  return {
    ...pace,
    probe: readOf?.(op.key),
    ...(pace.awaitsWrite && { unprobed: servers.filter((node) => node !== op.node) }),
    awaitsWrite: false,
  };
}
