// Runs a generator: passes its calls to clients and the nemesis, records their invocations and completions, and updates the
// generator with them. The recorded interval contains the real one: an invocation is recorded before anything is sent, a
// completion after the answer has arrived. Does not depend on the system under test or the meaning of the calls.

import { addedField, earlyTimeoutMark } from '../../../checkers/history/added-calls.ts';
import type { Call, Op, Process } from '../../../checkers/history/operation.ts';
import type { NodeName } from '../../core/environment.ts';
import { Stream } from '../../core/random.ts';
import type { Client } from '../../core/system.ts';
import { type Clock, nanosPerMs, nanosPerSecond } from '../../core/time/clock.ts';
import { type EventLoopLag, measureEventLoopLag } from '../../core/time/event-loop-lag.ts';
import { type Cancel, realTimers, type Timers } from '../../core/time/run-time.ts';
import { stepField } from '../../facts/scenario-end.ts';
import type { OpGenerator, Planned } from '../../generator/generator.ts';
import type { MarkedCall, StepHooks } from '../../generator/marks.ts';
import { Roster } from '../../generator/thread-roster.ts';
import { askNext, updateWith } from '../../generator/validate.ts';
import type { Nemesis } from '../../nemesis/nemesis.ts';
import { attempt, type TimedCall } from './attempt.ts';
import {
  type CallEnd,
  type ClientWorker,
  clientWorker,
  type DiscardedClients,
  discardedClients,
} from './client-worker.ts';
import {
  type Completion,
  completionOf,
  faultCompletion,
  faultCutShort,
  type ReplyRules,
} from './completion.ts';
import type { OpenCall } from './early-timeouts.ts';
import { tickOf } from './ticks.ts';

export interface InterpreterOptions extends ReplyRules {
  readonly generator: OpGenerator;
  /** Number of client threads; the nemesis has its own. */
  readonly threads: number;
  /** The node that the thread's clients connect to, for the record. */
  readonly nodeOf: (thread: number) => NodeName | undefined;
  readonly openClient: (thread: number, process: number, signal: AbortSignal) => Promise<Client>;
  readonly nemesis: Pick<Nemesis, 'invoke'>;
  readonly clock: Clock;
  /** Counted from when the client receives the call. */
  readonly opTimeoutMs: number;
  /** For one call of the nemesis; default one minute. */
  readonly nemesisTimeoutMs?: number;
  /** Called synchronously with every op, in the order of the history. If it throws, the run ends. */
  readonly record: (op: Op) => void;
  /** On abort no new calls are made; open calls get up to `opTimeoutMs`. */
  readonly signal: AbortSignal;
  /** Chooses among the free threads. */
  readonly stream?: Stream;
  /** A call for which this is true is neither made nor recorded, unless it is a script's. The generator sees it fail at once. */
  readonly isLeftOut?: (planned: Planned, now: number) => boolean;
  /** Gets each call of a client once it is recorded, and may replace its client. */
  readonly watchCall?: (call: OpenCall) => void;
  /** Each thread draws from its own fork of `stream`. */
  readonly hasThreadStreams?: boolean;
  /** Gets a function that makes the interpreter ask its generator again. */
  readonly subscribe?: (wake: () => void) => void;
  readonly timers?: Timers;
  /** Measures how late the controller runs; default: the lag of its event loop. */
  readonly measureLag?: () => { stop(): EventLoopLag };
}

export interface InterpreterReport {
  /** Client calls that completed, with any outcome. */
  readonly completed: number;
  /** Completed calls per second, from the first invocation to the last completion. */
  readonly achievedRate: number;
  /** Definite answers that arrived after their call had timed out. They are not recorded. */
  readonly lateReplies: number;
  /** Whether the signal ended the run. */
  readonly aborted: boolean;
  readonly eventLoopLagMs: EventLoopLag;
}

/**
 * Resolves when all calls have completed and the generator is exhausted or the signal aborted. A malformed generator, a malformed
 * outcome or an error in `record` ends the run: open calls are completed and recorded, then the first error is thrown.
 */
export function interpret(options: InterpreterOptions): Promise<InterpreterReport> {
  return new Interpretation(options).run();
}

/** The polling interval for a generator that is pending with no wake-up time. */
const POLL_NANOS = nanosPerMs;

/** Each replaced call holds a connection. Beyond this many for one thread, the oldest times out early. */
const maxReplacedCalls = 4;

/** An op under construction. Members are set one by one, which is faster than spreading for this hot path. */
type Unfinished = { -readonly [Member in keyof Op]: Op[Member] };

/** A workload learns only that a script has borrowed one of its threads, so that it does not take the call for its own. */
function withoutCall(op: Op): Op {
  const { index, time, process } = op;
  if (process === 'nemesis') return op;
  const borrowed = { index, time, process, f: stepField };
  return op.type === 'invoke' ? { ...borrowed, type: 'invoke' } : { ...borrowed, ...leftOut };
}

/** Final reads must follow every write that may yet be acknowledged. */
const beginsFinalPhase = ({ thread, call }: Planned): boolean =>
  thread === 'nemesis' && call.f === 'phase' && call.value === 'final';

const leftOut = { type: 'fail', error: { code: 'left-out' } } as const;

class Interpretation {
  readonly #options: InterpreterOptions;
  readonly #timers: Timers;
  readonly #roster: Roster;
  readonly #workers: ClientWorker[];
  /** By thread, the workers that it has left to wait for an answer, oldest first. */
  readonly #replaced: readonly Set<ClientWorker>[];
  readonly #discarded: DiscardedClients;
  readonly #open = new Set<Process>();
  #generator: OpGenerator;
  #index = 0;
  /** The generator is not asked any more. */
  #closing = false;
  #problem: { readonly error: unknown } | undefined;
  #openFault: TimedCall | undefined;
  #cancelWait: Cancel | undefined;
  #cancelFaultDeadline: Cancel | undefined;
  #faultWasCutShort = false;
  #turnIsScheduled = false;
  readonly #allEnded = Promise.withResolvers<void>();
  #completed = 0;
  #lateReplies = 0;
  #firstTime: number | undefined;
  #lastTime = 0;
  constructor(options: InterpreterOptions) {
    this.#options = options;
    this.#timers = options.timers ?? realTimers;
    this.#roster = new Roster(options.threads, options.stream ?? Stream.of(0), options.hasThreadStreams);
    this.#discarded = discardedClients(this.#timers, options.opTimeoutMs);
    this.#workers = Array.from({ length: options.threads }, (_, thread) => this.#worker(thread));
    this.#replaced = this.#workers.map(() => new Set());
    this.#generator = options.generator;
  }

  #worker(thread: number): ClientWorker {
    const { opTimeoutMs, openClient } = this.#options;
    return clientWorker({
      timers: this.#timers,
      opTimeoutMs,
      open: (process, signal) => openClient(thread, process, signal),
      discarded: this.#discarded,
      lateReply: (outcome) => {
        const type = (outcome as { type?: unknown } | null)?.type;
        if (type === 'ok' || type === 'fail') this.#lateReplies++;
      },
    });
  }

  async run(): Promise<InterpreterReport> {
    const { signal } = this.#options;
    const lag = (this.#options.measureLag ?? measureEventLoopLag)();
    const abort = () => this.#close('soon');
    signal.addEventListener('abort', abort, { once: true });
    this.#options.subscribe?.(() => this.#soon());
    if (signal.aborted) abort();
    else this.#soon();
    await this.#allEnded.promise;
    signal.removeEventListener('abort', abort);
    this.#cancelFaultDeadline?.();
    for (const worker of this.#workers) worker.discardClient();
    await this.#discarded.allClosed();
    const eventLoopLagMs = lag.stop();
    if (this.#problem !== undefined) throw this.#problem.error;
    return this.#report(eventLoopLagMs);
  }

  #report(eventLoopLagMs: EventLoopLag): InterpreterReport {
    const seconds = (this.#lastTime - (this.#firstTime ?? this.#lastTime)) / nanosPerSecond;
    return {
      completed: this.#completed,
      achievedRate: seconds === 0 ? 0 : this.#completed / seconds,
      lateReplies: this.#lateReplies,
      aborted: this.#options.signal.aborted,
      eventLoopLagMs,
    };
  }

  /**
   * Asks the generator once per event loop turn. All replies that have arrived are recorded between turns, so a new call
   * never looks concurrent with one that has already completed.
   */
  #turn(): void {
    this.#turnIsScheduled = false;
    if (this.#closing || !this.#roster.anyFree) return;
    try {
      const now = tickOf(this.#options.clock.now(), this.#timers);
      const next = askNext(this.#generator, this.#roster.context(now));
      if (next.kind === 'exhausted') {
        this.#close('when idle');
      } else if (next.kind === 'pending') {
        this.#generator = next.rest;
        this.#wait(now, next.until);
      } else if (next.op.time > now) {
        this.#generator = next.kept ?? this.#generator;
        this.#wait(now, next.op.time);
      } else if (beginsFinalPhase(next.op) && this.#replaced.some(({ size }) => size > 0)) {
        this.#generator = next.kept ?? this.#generator;
      } else {
        this.#generator = next.rest;
        this.#begin(next.op, now);
        this.#soon();
      }
    } catch (error) {
      this.#fail(error);
    }
  }

  #soon(): void {
    if (this.#turnIsScheduled) return;
    this.#turnIsScheduled = true;
    this.#cancelWait?.();
    this.#cancelWait = undefined;
    this.#timers.soon(() => this.#turn());
  }

  #wait(now: number, until: number | undefined): void {
    if (until === Infinity) {
      if (this.#open.size > 0) return;
      throw new Error('the generator is waiting for an event, but no call is in flight');
    }
    const time = until === undefined || until <= now ? now + POLL_NANOS : until;
    this.#cancelWait = this.#timers.after((time - now) / nanosPerMs, () => {
      this.#cancelWait = undefined;
      if (this.#timers.afterIsSoon !== true) this.#soon();
      else if (!this.#turnIsScheduled) this.#turn();
    });
  }

  #begin(planned: MarkedCall, now: number): void {
    const { step } = planned;
    if (step === undefined && this.#options.isLeftOut?.(planned, now) === true)
      return this.#leaveOut(planned, now);
    step?.begin();
    this.#invoke(planned);
  }

  #invoke(planned: MarkedCall): void {
    const { thread, call, added, step } = planned;
    const process = this.#roster.processOf(thread);
    const node = thread === 'nemesis' ? undefined : this.#options.nodeOf(thread);
    this.#roster.take(thread);
    const time = this.#options.clock.now();
    const invoked: Unfinished = { index: this.#index, time, type: 'invoke', process, f: call.f };
    if (call.key !== undefined) invoked.key = call.key;
    if (call.value !== undefined) invoked.value = call.value;
    if (node !== undefined) invoked.node = node;
    const isFreed = thread !== 'nemesis' && this.#replaced[thread]?.size !== 0;
    const mark = added ?? (isFreed ? earlyTimeoutMark : undefined);
    if (step?.place !== undefined) invoked.ext = { [stepField]: step.place };
    else if (mark !== undefined) invoked.ext = { [addedField]: mark };
    const invocation = this.#record(invoked);
    this.#open.add(process);
    if (thread === 'nemesis') this.#injectFault(call, invocation, step);
    else this.#send(thread, planned, invocation);
    this.#update(step === undefined ? invocation : withoutCall(invocation));
  }

  #send(thread: number, { call, step, isDirect }: MarkedCall, invocation: Op): void {
    const worker = this.#workers[thread] as ClientWorker;
    const ended = (end: CallEnd): void => {
      const { completion, clientIsSpent, problem } = completionOf(call, end, this.#options);
      const wasReplaced = this.#replaced[thread]?.delete(worker) === true;
      if (clientIsSpent || wasReplaced) worker.discardClient();
      this.#completed++;
      this.#complete(invocation, completion, step);
      if (problem !== undefined) this.#fail(problem);
    };
    worker.invoke(Number(invocation.process), call, ended, isDirect);
    const replaceClient = (): boolean => this.#replaceClient(thread, call, invocation);
    if (step === undefined) this.#options.watchCall?.({ thread, invocation, replaceClient });
  }

  /** The generator sees a timeout. The history gets nothing until the call ends. */
  #replaceClient(thread: number, call: Call, invocation: Op): boolean {
    const worker = this.#workers[thread] as ClientWorker;
    if (worker.isStarting()) return false;
    const replaced = this.#replaced[thread] as Set<ClientWorker>;
    if (replaced.size === maxReplacedCalls) replaced.values().next().value?.timeOutEarly();
    replaced.add(worker);
    this.#workers[thread] = this.#worker(thread);
    this.#roster.retire(thread);
    this.#roster.release(thread);
    try {
      this.#update(this.#completionOp(invocation, completionOf(call, { kind: 'timeout' }).completion));
    } catch (error) {
      this.#fail(error);
    }
    this.#soon();
    return true;
  }

  #leaveOut({ thread, call, added }: MarkedCall, time: number): void {
    const op = { ...call, index: this.#index, time, process: this.#roster.processOf(thread) };
    this.#roster.take(thread);
    this.#update({ ...op, type: 'invoke', ...(added && { ext: { [addedField]: added } }) });
    this.#roster.release(thread);
    this.#update({ ...op, ...leftOut });
  }

  #injectFault(call: Call, invocation: Op, step: StepHooks | undefined): void {
    const { nemesis, nemesisTimeoutMs = 60_000 } = this.#options;
    this.#openFault = attempt({
      timers: this.#timers,
      timeoutMs: nemesisTimeoutMs,
      act: (signal) => nemesis.invoke(call, signal),
      ended: (end) => {
        this.#openFault = undefined;
        this.#complete(invocation, this.#faultWasCutShort ? faultCutShort : faultCompletion(end), step);
      },
    });
  }

  #completionOp(invocation: Op, completion: Completion): Op {
    const { process, f, key } = invocation;
    const { type, value, error, found, ext, node = invocation.node } = completion;
    const completed: Unfinished = { index: this.#index, time: this.#options.clock.now(), type, process, f };
    if (value !== undefined) completed.value = value;
    if (error !== undefined) completed.error = error;
    if (found !== undefined) completed.found = found;
    if (ext !== undefined) completed.ext = ext;
    if (key !== undefined) completed.key = key;
    if (node !== undefined) completed.node = node;
    return completed;
  }

  #complete(invocation: Op, completion: Completion, step: StepHooks | undefined): void {
    const thread = this.#roster.threadOf(invocation.process);
    const wasReplaced = this.#roster.processOf(thread) !== invocation.process;
    this.#open.delete(invocation.process);
    try {
      const op = this.#record(this.#completionOp(invocation, completion));
      if (!wasReplaced) {
        if (op.type === 'info') this.#roster.retire(thread);
        this.#roster.release(thread);
      }
      // The generator has seen a replaced call time out, but the final reads must know of every acknowledged write.
      if (!wasReplaced || op.type === 'ok') this.#update(step === undefined ? op : withoutCall(op));
      step?.end(op);
    } catch (error) {
      this.#fail(error);
    }
    if (this.#closing) this.#endWhenIdle();
    else this.#soon();
  }

  #record(op: Op): Op {
    if (op.process !== 'nemesis') {
      this.#firstTime ??= op.time;
      this.#lastTime = op.time;
    }
    // Increment first: recording an op can abort the run, which completes other calls synchronously.
    this.#index++;
    this.#options.record(op);
    return op;
  }

  #update(event: Op): void {
    if (this.#closing) return;
    const context = this.#roster.context(tickOf(event.time, this.#timers));
    this.#generator = updateWith(this.#generator, context, event);
  }

  #fail(error: unknown): void {
    this.#problem ??= { error };
    this.#close('soon');
  }

  /** Makes no new calls. Calls in flight complete or time out; with `soon`, the timeouts are shortened. */
  #close(manner: 'when idle' | 'soon'): void {
    this.#closing = true;
    this.#cancelWait?.();
    if (manner === 'soon' && this.#cancelFaultDeadline === undefined) {
      this.#cancelFaultDeadline = this.#timers.after(this.#options.opTimeoutMs, () => {
        this.#faultWasCutShort = true;
        this.#openFault?.giveUp();
      });
      for (const worker of this.#workers) worker.giveUpOpening();
    }
    this.#endWhenIdle();
  }

  #endWhenIdle(): void {
    if (this.#open.size === 0) this.#allEnded.resolve();
  }
}
