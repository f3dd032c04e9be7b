// Simulates a generator in virtual time against a simulated system, so that tests can compare whole schedules. The same generator
// gives the same ops.

import { addedField } from '../../checkers/history/added-calls.ts';
import type { Op, Outcome } from '../../checkers/history/operation.ts';
import { Stream } from '../core/random.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import type { OpGenerator, Thread } from './generator.ts';
import type { MarkedCall } from './marks.ts';
import { Roster } from './thread-roster.ts';
import { askNext, updateWith } from './validate.ts';

/** The simulated system's answer to a call. */
export interface Reply {
  readonly afterNanos: number;
  /** Calls of the nemesis are always recorded as `info`. */
  readonly outcome: Outcome;
}

export interface Simulation {
  /** Client threads, besides the nemesis; default 2. */
  readonly threads?: number;
  /** `turn` is the number of earlier calls of the same thread. */
  readonly reply?: (invocation: Op, turn: number) => Reply;
  /** The simulation ends after this many invocations; default 1000. */
  readonly maxOps?: number;
  /** The simulation ends at this virtual time; default no limit. */
  readonly maxTimeMs?: number;
  /** Chooses among the free threads. */
  readonly stream?: Stream;
}

export type SimulationOptions = Omit<Simulation, 'reply'>;

/** Every call is ok after 0 ns. */
export function quick(generator: OpGenerator, options: SimulationOptions = {}): Op[] {
  return simulate(generator, { ...options, reply: () => ({ afterNanos: 0, outcome: { type: 'ok' } }) });
}

/** Every call is ok after 10 ns. */
export function perfect(generator: OpGenerator, options: SimulationOptions = {}): Op[] {
  return simulate(generator, options);
}

/** The outcome of every call is unknown, after 10 ns. */
export function perfectInfo(generator: OpGenerator, options: SimulationOptions = {}): Op[] {
  return simulate(generator, { ...options, reply: () => ({ afterNanos: 10, outcome: { type: 'info' } }) });
}

/** Each thread cycles through fail, info and ok, with each call taking 10 ns. */
export function imperfect(generator: OpGenerator, options: SimulationOptions = {}): Op[] {
  const outcomes: readonly Outcome[] = [
    { type: 'fail', error: { code: 'simulated' } },
    { type: 'info' },
    { type: 'ok' },
  ];
  return simulate(generator, {
    ...options,
    reply: (_, turn) => ({ afterNanos: 10, outcome: outcomes[turn % 3] as Outcome }),
  });
}

export function invocations(ops: readonly Op[]): Op[] {
  return ops.filter((op) => op.type === 'invoke');
}

/** One line for each op, e.g. `1500 p0 invoke write x=3`; times in nanoseconds. */
export function lines(ops: readonly Op[]): string[] {
  return ops.map((op) => {
    const who = op.process === 'nemesis' ? 'nemesis' : `p${op.process}`;
    const subject = `${op.key ?? ''}${op.value === undefined ? '' : `=${JSON.stringify(op.value)}`}`;
    return [op.time, who, op.type, op.f, subject].filter((part) => part !== '').join(' ');
  });
}

interface InFlight {
  readonly thread: Thread;
  readonly invocation: Op;
  readonly outcome: Outcome;
  readonly endsAt: number;
}

/** All ops, invocations and completions. Throws if the generator is malformed or waits for an event that cannot happen. */
export function simulate(
  plan: OpGenerator,
  {
    threads = 2,
    reply = () => ({ afterNanos: 10, outcome: { type: 'ok' } }),
    maxOps = 1000,
    maxTimeMs = Infinity,
    stream = Stream.of(0),
  }: Simulation = {},
): Op[] {
  const roster = new Roster(threads, stream);
  const turns = new Map<Thread, number>();
  const ops: Op[] = [];
  let generator = plan;
  let inFlight: readonly InFlight[] = [];
  let invoked = 0;
  let now = 0;

  /** False if the generator is exhausted or the simulation has reached a limit. */
  function step(): boolean {
    if (invoked >= maxOps) return false;
    const next = askNext(generator, roster.context(now));
    if (next.kind === 'exhausted') return false;
    const [first] = inFlight;
    const time = next.kind === 'op' ? Math.max(next.op.time, now) : wakeTime(next.until);
    generator = next.kind === 'pending' ? next.rest : (next.kept ?? generator);
    if (first !== undefined && first.endsAt <= time) {
      complete(first);
    } else if (time > maxTimeMs * nanosPerMs) {
      return false;
    } else if (time === Infinity) {
      throw new Error(`the generator is waiting for an event at ${now} ns, but no call is in flight`);
    } else {
      now = time;
      if (next.kind === 'op') {
        generator = next.rest;
        invoke(next.op);
      }
    }
    return true;
  }

  function wakeTime(until: number | undefined): number {
    return until === undefined || until <= now ? now + nanosPerMs : until;
  }

  function invoke({ thread, call, added }: MarkedCall): void {
    const mark = added && { ext: { [addedField]: added } };
    const invocation = record({
      time: now,
      type: 'invoke',
      process: roster.processOf(thread),
      ...call,
      ...mark,
    });
    const turn = turns.get(thread) ?? 0;
    const { afterNanos, outcome } = reply(invocation, turn);
    turns.set(thread, turn + 1);
    invoked++;
    const begun = { thread, invocation, outcome, endsAt: now + afterNanos };
    inFlight = [...inFlight, begun].sort((a, b) => a.endsAt - b.endsAt);
    roster.take(thread);
    generator = updateWith(generator, roster.context(now), invocation);
  }

  function complete(ending: InFlight): void {
    const { thread, invocation, outcome, endsAt } = ending;
    inFlight = inFlight.filter((other) => other !== ending);
    now = endsAt;
    const { f, key, value, process } = invocation;
    const answer = 'value' in outcome ? outcome.value : value;
    const completion = record({
      time: endsAt,
      type: process === 'nemesis' ? 'info' : outcome.type,
      process,
      f,
      ...(key === undefined ? {} : { key }),
      ...(answer === undefined ? {} : { value: answer }),
      ...('error' in outcome && outcome.error !== undefined ? { error: outcome.error } : {}),
      ...('found' in outcome ? { found: outcome.found } : {}),
    });
    if (completion.type === 'info') roster.retire(thread);
    roster.release(thread);
    generator = updateWith(generator, roster.context(endsAt), completion);
  }

  function record(op: Omit<Op, 'index'>): Op {
    const recorded = { index: ops.length, ...op };
    ops.push(recorded);
    return recorded;
  }

  while (step());
  while (inFlight[0] !== undefined) complete(inFlight[0]);
  return ops;
}
