// A fault's schedule, which alternates between injecting and healing it. Each fault has its own independent schedule.
//
// `scheduleFrom` is that loop. The functions after it adjust its timing to administrative calls: the requests to the store, such as a
// membership change, that other faults make and that may run in the background.

import { evidenceIn, parseFaultRecord } from '../../checkers/faults/fault-record.ts';
import { callBegunBy } from '../../checkers/faults/fault-spans.ts';
import type { Call, Op } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import type { Stream } from '../core/random.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { type Context, exhausted, type Next, type OpGenerator, pending } from '../generator/generator.ts';
import { pickWeighted } from '../generator/parallel.ts';
import { sequence } from '../generator/sources.ts';
import { aimInjections } from './aim-injections.ts';
import type { FaultContext, Pace } from './fault-context.ts';
import { intervalAt } from './interval.ts';
import type { Fault } from './nemesis.ts';
import { distinctRoles } from './roles/role-context.ts';
import { triggerTarget } from './targets.ts';

/** One way to inject a fault, with a relative weight. */
export interface Injection {
  readonly call: Call;
  readonly weight: number;
  /** Halves the fault's duration, because clients see only timeouts without a quorum. */
  readonly breaksQuorum?: boolean;
  /** Its effect may outlast the heal, in which case the next injection is skipped until it is healed again. */
  readonly isLasting?: boolean;
  /** The injection is usually followed by another injection instead of a heal. */
  readonly isFollowed?: boolean;
}

/** One injection per way of choosing targets. Every run starts with the first. */
export function injectionsOn(
  f: string,
  weights: { readonly [targets: string]: number },
): readonly Injection[] {
  return Object.entries(weights).map(([value, weight]) => ({ call: { f, value }, weight }));
}

export interface ScheduleOptions extends Partial<Pace> {
  /**
   * Every run starts with the first, so that even a short run gets the most productive one. Later ones are chosen by
   * weight.
   */
  readonly injections: readonly Injection[];
  /**
   * The injections that must all take effect before random ones are drawn, such as one for each named target. It is first called
   * when the first injection is due, so it can rely on the traffic of the warm-up.
   */
  readonly firstRound?: () => readonly Injection[];
  readonly heal: Call;
  readonly stream: Stream;
  /** The mean time from injection to heal, and from heal to the next injection. Each wait is 0.5 to 1.5 times this. */
  readonly intervalMs: number;
  readonly firstFailover?: FaultContext['firstFailover'];
  /** The minimum for every wait but the first, whatever the interval is. */
  readonly minWaitMs?: number;
  /** With `shortestWaitMs`: stretches the time from a heal to the next injection. */
  readonly gapFactor?: number;
  /**
   * What the fault does while an administrative call runs in the background. `waits`, the default: it makes no call. `strikes`: it
   * goes on, and often moves its next injection into the call. `restarts`: it also hits the nodes that have just rejoined.
   */
  readonly duringChanges?: 'waits' | 'strikes' | 'restarts';
  /** The share of those calls into which it moves an injection. */
  readonly strikeShare?: number;
  /** While it holds, some injections wait for a trigger. */
  readonly seesMessages?: () => boolean;
}

type Manner = Pick<ScheduleOptions, 'minWaitMs' | 'duringChanges'> & { readonly usesTriggers?: boolean };

/** With more faults in quick succession, the cluster would never serve, so each of them pauses for longer. */
const maxDenseFaults = 4;

/** Builds a fault's generators, using the heal as its final recovery. */
export function scheduled(
  context: FaultContext,
  stream: Stream,
  defaults: readonly Injection[],
  heal: Call,
  { minWaitMs = 0, duringChanges = 'waits', usesTriggers = false }: Manner = {},
): Pick<Fault, 'generator' | 'recovery'> {
  const { pace, firstFailover, targets, triggers } = context;
  const mayUseTriggers = usesTriggers && targets === undefined && distinctRoles(context).length === 0;
  const { faultCount } = pace;
  const options = {
    ...aimInjections(context, defaults, stream.fork('roles')),
    heal,
    stream: stream.fork('schedule'),
    ...pace,
    firstFailover,
    minWaitMs,
    duringChanges,
    seesMessages: () =>
      mayUseTriggers && triggers.whyImpossible({ when: 'after', event: 'message' }) === undefined,
    strikeShare: 1 / Math.max(2, faultCount - 1),
    gapFactor: faultCount > maxDenseFaults ? faultCount / 2 : 1,
  };
  return { generator: faultSchedule(options), recovery: sequence([heal]) };
}

/** Retry soon after a skipped injection, because the run proves nothing without the fault. */
export function retryDelayNanos(intervalMs: number): number {
  return Math.round(intervalMs / 4) * nanosPerMs;
}

/**
 * Each wait starts when the previous call completes, so that a slow injection is not healed immediately. The first wait is
 * between zero and one interval, so that faults do not all start together.
 */
export function faultSchedule(options: ScheduleOptions): OpGenerator {
  if (options.injections.length === 0) throw new Error('a fault needs at least one injection');
  return scheduleFrom(options, { count: 0, isInjected: false, due: undefined });
}

interface State {
  /** Injections before the current one. */
  readonly count: number;
  /** Whether the next call is the heal. */
  readonly isInjected: boolean;
  /** Nanoseconds since the start of the run; undefined until the generator is first asked. */
  readonly due: number | undefined;
  /** The latest injection. */
  readonly current?: Injection;
  /** What is left of the first round; absent before it begins. */
  readonly left?: readonly Injection[];
  /** The administrative calls that run in the background. */
  readonly underway?: readonly string[];
  /** How often the next call has been repeated or postponed, because an administrative call needs a calm cluster. */
  readonly delays?: number;
  /** No injection comes before this time, because an administrative call needs a calm cluster. */
  readonly calmUntil?: number;
  /** The targets of the next injection, such as nodes that have rejoined since the last one. */
  readonly aim?: Json | undefined;
}

function scheduleFrom(options: ScheduleOptions, state: State): OpGenerator {
  const self: OpGenerator = {
    next(context): Next {
      if (!context.threads.includes('nemesis')) return exhausted;
      if (state.due === undefined) {
        const due = context.time + wait(options, state, context.time);
        return pending(scheduleFrom(options, { ...state, due }), due);
      }
      if (!context.free.includes('nemesis')) return pending(self, Infinity);
      if (mustWait(options, state)) return pending(self, Infinity);
      if (context.time < state.due) return pending(self, state.due);
      const isHealed = state.isInjected && !isFollowed(options, state);
      const count = state.count + (state.isInjected ? 1 : 0);
      const injected = isHealed ? undefined : nextInjection(options, { ...state, count });
      const after = {
        ...state,
        ...injected,
        count,
        isInjected: !isHealed,
        ...(injected && { aim: undefined }),
      };
      const call = injected?.current.call ?? options.heal;
      const rest = scheduleFrom(options, {
        ...after,
        due: context.time + wait(options, after, context.time),
      });
      return { kind: 'op', op: { time: state.due, thread: 'nemesis', call }, rest };
    },
    update(_context: Context, event: Op) {
      const followed = afterChange(options, afterDeposal(options, state, event), event);
      const isAffected = state.due === undefined || completesOwnCall(options, event);
      const next = isAffected ? afterCall(options, followed, event) : followed;
      return next === state ? self : scheduleFrom(options, next);
    },
  };
  return self;
}

function afterCall(options: ScheduleOptions, state: State, event: Op): State {
  const retryAt = event.time + retryDelayNanos(intervalAt(options, event.time));
  const { delays = 0 } = state;
  if (awaitsCalm(event) && completesOwnCall(options, event) && delays < maxDelays)
    return { ...state, isInjected: !state.isInjected, due: retryAt, delays: delays + 1 };
  const after = { ...state, delays: 0, due: event.time + wait(options, state, event.time) };
  if (!state.isInjected) return { ...after, due: Math.max(after.due, state.calmUntil ?? 0) };
  const left = roundAfter(state, event);
  if (!isSkipped(event)) return { ...after, left };
  const isInjected = state.current?.isLasting === true;
  return { ...after, left, count: state.count + (isInjected ? 0 : 1), isInjected, due: retryAt };
}

/** The first injection stays as it is, since a short run may have no other. */
const triggerTurns = { atElection: [1, 3], always: [2] };
const deposingCalls = ['start-partition', 'kill', 'power-off', 'terminate', 'pause', 'freeze'];

function hasTriggerTurn({ seesMessages }: ScheduleOptions, count: number, turns: readonly number[]): boolean {
  return turns.includes(count % 4) && seesMessages?.() === true;
}

/** Moves the next injection into the election that another fault causes. */
function afterDeposal(options: ScheduleOptions, state: State, { type, f, value, time }: Op): State {
  const deposes =
    type === 'invoke' && deposingCalls.includes(f) && (value === 'leader' || value === 'primaries');
  const isIdle = !state.isInjected && time >= (state.calmUntil ?? 0);
  return deposes && isIdle && hasTriggerTurn(options, state.count, triggerTurns.atElection)
    ? { ...state, due: time, aim: triggerTarget }
    : state;
}

function awaitsCalm(event: Op): boolean {
  return evidenceIn(event.value).awaitsCalm === true;
}

/** A call that other faults have hindered gets its next attempt without new injections, or it might never complete. */
function mustWait({ duringChanges = 'waits' }: ScheduleOptions, state: State): boolean {
  const { underway = [], delays = 0, isInjected } = state;
  return underway.length > 0 && (duringChanges === 'waits' || (delays > 0 && !isInjected));
}

/** A change takes a few milliseconds, and a join up to some seconds. */
const maxStrikeDelayMs = 1_000;
const restartShare = 3 / 4;

/** Three intervals, in which the other faults are healed and a leader is elected. */
const maxDelays = 12;

/** Follows the administrative calls of other faults. */
function afterChange(options: ScheduleOptions, state: State, event: Op): State {
  if (event.process !== 'nemesis' || event.type === 'invoke') return state;
  const { duringChanges = 'waits', stream, strikeShare = 0 } = options;
  const { underway = [], due = event.time, isInjected, delays = 0 } = state;
  const evidence = evidenceIn(event.value);
  const draws = stream.fork('changes').fork(Math.floor(event.time / nanosPerMs));
  const soon = Math.min(due, event.time + Math.round(maxStrikeDelayMs ** draws.draw(1)) * nanosPerMs);
  if (evidence.underway === true) {
    const strikes = duringChanges !== 'waits' && !isInjected && delays === 0 && draws.draw(0) < strikeShare;
    const begun = callBegunBy(event.f) ?? event.f;
    return { ...state, underway: [...underway, begun], ...(strikes && { due: soon }) };
  }
  const ended = underway.includes(event.f)
    ? { ...state, underway: underway.filter((f) => f !== event.f) }
    : state;
  const calmUntil = event.time + 2 * retryDelayNanos(intervalAt(options, event.time));
  if (awaitsCalm(event) && !completesOwnCall(options, event) && delays < maxDelays)
    return isInjected
      ? { ...ended, calmUntil }
      : { ...ended, due: Math.max(due, calmUntil), delays: delays + 1 };
  const { rejoined } = evidence;
  const restarts = duringChanges === 'restarts' && rejoined !== undefined && draws.draw(0) < restartShare;
  // The next change would remove the node again, or repair its configuration.
  return restarts ? { ...ended, aim: rejoined, ...(!isInjected && { due: soon }) } : ended;
}

/** An injection that has just missed is not repeated at once, since it may never be possible. */
function nextInjection(options: ScheduleOptions, state: State): Required<Pick<State, 'current' | 'left'>> {
  const { left = options.firstRound?.() ?? [], current, count, aim } = state;
  const drawn = choose(options, count);
  const value = aim ?? (hasTriggerTurn(options, count, triggerTurns.always) ? triggerTarget : undefined);
  const aimed = value === undefined ? drawn : { call: { f: drawn.call.f, value }, weight: 1 };
  return { left, current: left.find((each) => each !== current) ?? aimed };
}

/** An injection leaves the round once it has hit all of its nodes. Until then it goes to the back. */
function roundAfter({ left = [], current }: State, { value }: Op): readonly Injection[] {
  const { status, evidence = {} } = parseFaultRecord(value) ?? {};
  const sparedNode = Object.values(evidence.nodes ?? {}).some((seen) => seen.status === 'skipped');
  const hasMissed = status === 'skipped' || evidence.unused !== undefined || sparedNode;
  return [
    ...left.filter((each) => each !== current),
    ...left.filter((each) => each === current && hasMissed),
  ];
}

function completesOwnCall({ heal, injections }: ScheduleOptions, event: Op): boolean {
  if (event.process !== 'nemesis' || event.type === 'invoke') return false;
  return event.f === heal.f || injections.some(({ call }) => call.f === event.f);
}

/** For example because the chosen node was already dead. */
export function isSkipped({ value }: Op): boolean {
  return typeof value === 'object' && value !== null && 'status' in value && value.status === 'skipped';
}

/** Nanoseconds from `time` to the next call. Asking twice gives the same answer. */
function wait(options: ScheduleOptions, state: State, time: number): number {
  const minMs = state.count === 0 && !state.isInjected ? 0 : (options.minWaitMs ?? 0);
  return Math.max(
    minMs * nanosPerMs,
    Math.round((drawWait(options, state, time) * firstRoundFactor(options, state)) / nanosPerMs) * nanosPerMs,
  );
}

/** A default run has time for about four faults of a kind. The first round must fit into that, with time for retries. */
const cyclesOfFirstRound = 1.5;

/** Only the default interval is shortened for it. */
function firstRoundFactor({ firstRound, isIntervalDefault }: ScheduleOptions, { left = [] }: State): number {
  if (left.length === 0 || firstRound === undefined || isIntervalDefault !== true) return 1;
  return Math.min(1, cyclesOfFirstRound / (firstRound().length - 1));
}

/** A fault should outlast an election and the clients' timeouts. */
const minFaultMs = 2_000;
/** Some faults stay long after a quick failover too, since the store may have other timeouts, or shards that are slower. */
const fullLengthEvery = 3;

function drawWait(options: ScheduleOptions, { count, isInjected, current }: State, time: number): number {
  const isFullLength = isInjected && count % fullLengthEvery === fullLengthEvery - 1;
  const intervalMs = Math.max(isFullLength ? options.intervalMs : 0, intervalAt(options, time));
  const { stream, shortestWaitMs } = options;
  const draw = stream.fork(isInjected ? 'hold' : 'gap').draw(count);
  if (shortestWaitMs !== undefined) {
    // Most faults need to outlast an election, but the gaps between them can be short.
    const share = isInjected ? draw : draw ** 2 * (options.gapFactor ?? 1);
    return Math.round(shortestWaitMs + (intervalMs - shortestWaitMs) * share) * nanosPerMs;
  }
  if (!isInjected) return Math.round((count === 0 ? draw : draw + 0.5) * intervalMs) * nanosPerMs;
  const minMs = Math.min(minFaultMs, intervalMs);
  const share = current?.breaksQuorum === true ? 0.5 : 1;
  return Math.round(Math.max(minMs, (draw + 0.5) * intervalMs * share)) * nanosPerMs;
}

const FOLLOWED_SHARE = 0.75;

function isFollowed(options: ScheduleOptions, { count, current }: State): boolean {
  return current?.isFollowed === true && options.stream.fork('follow').draw(count) < FOLLOWED_SHARE;
}

function choose({ injections, stream }: ScheduleOptions, count: number): Injection {
  const weights = injections.map(({ weight }) => weight);
  const place = count === 0 ? 0 : pickWeighted(weights, stream.fork('choice').draw(count));
  return injections[place] as Injection;
}
