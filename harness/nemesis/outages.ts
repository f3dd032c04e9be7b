// --max-outage: faults take turns, and many last long enough for leases to expire and for retries to give up. Clients slow down
// meanwhile, so that a long outage costs little more than a short one.

import type { Op } from '../../checkers/history/operation.ts';
import type { Environment } from '../core/environment.ts';
import type { Stream } from '../core/random.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { exhausted, type OpGenerator, pending, type Wrapper, wrapper } from '../generator/generator.ts';
import { isSkipped } from './fault-schedule.ts';
import type { Fault, FaultBand } from './nemesis.ts';

export interface OutageOptions {
  readonly maxMs: number;
  /** The minimum time between two outages. */
  readonly intervalMs: number;
  readonly stream: Stream;
  /** The time left in the timeouts that nodes have set, which for an event loop is its next timer. Absent if the environment cannot see them. */
  readonly pendingTimeoutsMs?: (() => readonly number[]) | undefined;
}

interface OutagePlan {
  readonly maxOutageMs?: number;
  readonly nemesisIntervalMs: number;
}

/** Undefined if the faults follow their independent schedules. */
export function planOutages(
  { maxOutageMs: maxMs = 0, nemesisIntervalMs: intervalMs }: OutagePlan,
  { pendingTimeoutsMs }: Environment,
  stream: Stream,
): OutageOptions | undefined {
  return maxMs === 0 ? undefined : { maxMs, intervalMs, stream: stream.fork('outages'), pendingTimeoutsMs };
}

type ScheduledFault = Pick<Fault, 'band' | 'generator'>;

interface State {
  /** It is the turn of the first one. */
  readonly faults: readonly ScheduledFault[];
  /** The number of earlier turns. */
  readonly turn: number;
  /** No call is made before this time. */
  readonly due: number;
  /** Absent between outages. */
  readonly startedAt?: number;
  /** When it is due, the outage is extended until just after a node's timeout. */
  readonly awaitsTimeout?: boolean;
}

/** The ratio of the longest outage to the shortest. */
const range = 1_000;
/** Its multiples spread evenly over the unit interval, so that even a few outages include short and long ones. */
const goldenRatio = (Math.sqrt(5) - 1) / 2;
const timedShare = 1 / 2;
/** Shorter waits are mostly the ticks of an event loop. */
const minTimeoutMs = 100;
const maxMsAfterTimeout = 20;
/** Clients that back off need longer to return from a longer outage. */
const maxGapShare = 1 / 4;

/** Only delays the calls of the faults' own schedules, which still choose the targets. */
export function outageSchedule(faults: readonly ScheduledFault[], options: OutageOptions): OpGenerator {
  return scheduleFrom(options, {
    faults: options.stream.fork('order').source().shuffle(faults),
    turn: 0,
    due: 0,
  });
}

function scheduleFrom(options: OutageOptions, state: State): OpGenerator {
  const [fault, ...others] = state.faults;
  const changed = (changes: Partial<State>): OpGenerator => scheduleFrom(options, { ...state, ...changes });
  const self: OpGenerator = {
    next(context) {
      if (fault === undefined) return exhausted;
      if (context.time < state.due) return pending(self, state.due);
      if (state.awaitsTimeout === true)
        return changed({ awaitsTimeout: false, due: afterTimeout(options, state, context.time) }).next(
          context,
        );
      const next = fault.generator.next(context);
      if (next.kind === 'exhausted') return changed({ faults: others }).next(context);
      const rest = changed({ faults: [{ ...fault, generator: next.rest }, ...others] });
      return next.kind === 'pending' ? pending(rest, next.until) : { kind: 'op', op: next.op, rest };
    },
    update(context, event) {
      const faults = state.faults.map(({ band, generator }) => ({
        band,
        generator: generator.update(context, event),
      }));
      return scheduleFrom(options, stateAfter(options, { ...state, faults }, event));
    },
  };
  return self;
}

function stateAfter({ maxMs, intervalMs, stream }: OutageOptions, state: State, event: Op): State {
  const {
    faults: [fault, ...others],
    turn,
    startedAt,
  } = state;
  if (fault === undefined) return state;
  const isInjection = startedAt === undefined && completes(event, fault.band.from);
  if (isInjection && !isSkipped(event)) {
    const draw = (stream.fork('length').draw(0) + turn * goldenRatio) % 1;
    const due = later(event.time, maxMs / range ** (draw ** 2));
    return {
      ...state,
      startedAt: event.time,
      due,
      awaitsTimeout: stream.fork('timed').draw(turn) < timedShare,
    };
  }
  if (!isInjection && !completes(event, fault.band.to)) return state;
  const lengthMs = (event.time - (startedAt ?? event.time)) / nanosPerMs;
  const gapMs = intervalMs + stream.fork('gap').draw(turn) * maxGapShare * lengthMs;
  return { faults: [...others, fault], turn: turn + 1, due: later(event.time, gapMs) };
}

/** The heal then races with whatever the node does about the timeout. The outage grows to at most twice its length. */
function afterTimeout(
  { maxMs, stream, pendingTimeoutsMs }: OutageOptions,
  { turn, startedAt = 0 }: State,
  now: number,
): number {
  const lengthMs = (now - startedAt) / nanosPerMs;
  const spareMs = Math.min(lengthMs, maxMs - lengthMs - maxMsAfterTimeout);
  const timeouts = (pendingTimeoutsMs?.() ?? []).filter((ms) => ms >= minTimeoutMs && ms <= spareMs);
  if (timeouts.length === 0) return now;
  const random = stream.fork('timeout').fork(turn).source();
  return later(now, random.pick(timeouts) + maxMsAfterTimeout ** random.next());
}

/** The gap between calls, as a share of the outage so far. Each doubling of an outage then adds about 17 calls. */
const callGapShare = 1 / 25;

/** Wraps the clients' generator. It follows the nemesis's events, so a list of the same fault calls gets the same load. */
export function quietDuringOutages(bands: readonly FaultBand[]): Wrapper {
  const [injections, heals] = [bands.flatMap(({ from }) => from), bands.flatMap(({ to }) => to)];
  const track = (load: Load, event: Op): Load => {
    if (completes(event, heals)) return { due: 0 };
    if (completes(event, injections) && !isSkipped(event)) return { startedAt: event.time, due: 0 };
    if (load.startedAt === undefined || event.type !== 'invoke') return load;
    return { ...load, due: later(event.time, (callGapShare * (event.time - load.startedAt)) / nanosPerMs) };
  };
  return wrapper<Load>(
    { due: 0 },
    {
      next: (self, context) =>
        context.time < self.state.due ? pending(self, self.state.due) : self.pass(self.inner.next(context)),
      track,
    },
  );
}

type Load = Pick<State, 'startedAt' | 'due'>;

function completes({ process, type, f }: Op, calls: readonly string[]): boolean {
  return process === 'nemesis' && type !== 'invoke' && calls.includes(f);
}

function later(time: number, ms: number): number {
  return time + Math.round(ms) * nanosPerMs;
}
