// Runs a script. To the script it is a stage with promises, and to the interpreter a generator, so a step is recorded like any other
// call. Unlike other generators, this one has state, since nobody can know a script's next step without running it.

import type { Call, Op } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import type { NodeName } from '../../core/environment.ts';
import { type Clock, nanosPerMs, nanosPerSecond } from '../../core/time/clock.ts';
import type { Cancel, Timers } from '../../core/time/run-time.ts';
import type { ScenarioEnd } from '../../facts/scenario-end.ts';
import { type Context, exhausted, type Next, type OpGenerator, pending } from '../../generator/generator.ts';
import type { MarkedCall } from '../../generator/marks.ts';
import type { WriteWait } from '../../nemesis/await-write.ts';
import type { FaultContext } from '../../nemesis/fault-context.ts';
import type { Script, Stage, Step } from '../../scenario/script.ts';
import { tickOf } from '../interpreter/ticks.ts';
import { ScriptKeys } from './script-keys.ts';
import { StepQueue } from './step-queue.ts';

/** A script wakes the interpreter itself. Until it does, the interpreter needs some time to wait for. */
const idleNanos = 3_600 * nanosPerSecond;

export interface ExecutorOptions {
  readonly context: FaultContext;
  readonly clients: readonly NodeName[];
  /** The history's. */
  readonly clock: Clock;
  readonly timers: Timers;
  readonly writeWait: WriteWait;
  readonly onEnd: (end: ScenarioEnd) => void;
}

export class Executor implements Stage, Disposable {
  readonly context: FaultContext;
  readonly clients: readonly NodeName[];
  readonly replaces: Script['replaces'];
  /** The script begins when this is first asked. */
  readonly generator: OpGenerator = { next: (context) => this.#next(context), update: () => this.generator };
  readonly #script: Script;
  readonly #options: ExecutorOptions;
  readonly #queue: StepQueue;
  readonly #keys = new ScriptKeys();
  readonly #end = new AbortController();
  readonly #sleeps = new Set<Cancel>();
  #wake: (() => void) | undefined;
  #progress: 'ahead' | 'starting' | 'running' | 'ended' = 'ahead';
  #failure: { readonly error: unknown } | undefined;
  #isWorkloadStopped = false;
  #writeWaiter: { readonly resolve: () => void; readonly cancel: Cancel } | undefined;

  constructor(script: Script, options: ExecutorOptions) {
    this.context = options.context;
    this.clients = options.clients;
    this.replaces = script.replaces;
    this.#script = script;
    this.#options = options;
    this.#queue = new StepQueue(options.clients);
  }

  get signal(): AbortSignal {
    return this.#end.signal;
  }

  make(step: Step): Promise<Op> {
    return new Promise((resolve) => {
      if (this.signal.aborted) return;
      this.#queue.add(step, (completion) => {
        if (!this.signal.aborted) resolve(completion);
      });
      this.#announce();
    });
  }

  cancelSteps(): void {
    this.#queue.clear();
  }

  nowMs(): number {
    return this.#now() / nanosPerMs;
  }

  exactMs(): number {
    return this.#options.clock.now() / nanosPerMs;
  }

  sleep(ms: number): Promise<void> {
    return ms <= 0 ? Promise.resolve() : new Promise((resolve) => this.#after(ms, resolve));
  }

  async awaitWrite(timeoutMs?: number): Promise<number> {
    const { writeWait } = this.#options;
    writeWait.begin(this.#now(), timeoutMs);
    await new Promise<void>((resolve) => this.#watchWriteWait(resolve, this.#now()));
    return writeWait.deadline / nanosPerMs;
  }

  runWorkload(isRunning: boolean): void {
    this.#isWorkloadStopped = !isRunning;
    this.#announce();
  }

  reserveKeys(call: Call): Json | undefined {
    return this.#keys.reserve(call);
  }

  /** `wake` makes the interpreter ask its generator again. */
  subscribe(wake: () => void): void {
    this.#wake = wake;
  }

  observe(op: Op): void {
    this.#options.writeWait.observe(op);
    if (this.#writeWaiter !== undefined) this.#watchWriteWait(this.#writeWaiter.resolve, op.time);
    if (this.replaces !== 'main phase') return;
    this.#keys.observe(op);
    if (op.process === 'nemesis' && op.f === 'phase' && op.value === 'main') this.#isWorkloadStopped = true;
  }

  holdsWorkload(): boolean {
    return this.#isWorkloadStopped && this.#progress !== 'ended';
  }

  excludes(planned: MarkedCall): boolean {
    return this.#keys.excludes(planned);
  }

  /** The keys of the script's own calls. */
  keys(): readonly Json[] {
    return [...this.#keys.reserved];
  }

  [Symbol.dispose](): void {
    this.#end.abort();
    for (const cancel of this.#sleeps) cancel();
  }

  /** As generators see it. */
  #now(): number {
    return tickOf(this.#options.clock.now(), this.#options.timers);
  }

  #next(context: Context): Next {
    if (this.#progress === 'ahead') {
      // The workload's last calls would hold clients that a scenario needs.
      const isBusy = context.free.length < context.threads.length;
      if (isBusy && this.replaces === 'main phase') return pending(this.generator, Infinity);
      this.#start();
    }
    if (this.#failure !== undefined) throw this.#failure.error;
    const op = this.#queue.next(context);
    if (op !== undefined) return { kind: 'op', op, rest: this.generator };
    if (!this.#queue.isEmpty) return pending(this.generator, Infinity);
    return this.#progress === 'ended' ? exhausted : pending(this.generator, context.time + idleNanos);
  }

  #start(): void {
    this.#progress = 'starting';
    void this.#run();
    this.#progress = 'running';
  }

  async #run(): Promise<void> {
    try {
      const end = await this.#script.run(this);
      if (end !== undefined && !this.signal.aborted) this.#options.onEnd(end);
    } catch (error) {
      this.#failure = { error };
    }
    this[Symbol.dispose]();
    this.#progress = 'ended';
    this.#announce();
  }

  /** While the script starts, the interpreter is already asking. */
  #announce(): void {
    if (this.#progress !== 'starting') this.#wake?.();
  }

  #after(ms: number, callback: () => void): Cancel {
    if (this.signal.aborted) return () => {};
    const stopTimer = this.#options.timers.after(ms, () => {
      this.#sleeps.delete(stopTimer);
      callback();
    });
    this.#sleeps.add(stopTimer);
    return () => {
      this.#sleeps.delete(stopTimer);
      stopTimer();
    };
  }

  /** Any event may move the wait's deadline. */
  #watchWriteWait(resolve: () => void, time: number): void {
    this.#writeWaiter?.cancel();
    const finish = (): void => {
      this.#writeWaiter = undefined;
      resolve();
    };
    const leftMs = (this.#options.writeWait.deadline - time) / nanosPerMs;
    if (leftMs <= 0) finish();
    else this.#writeWaiter = { resolve, cancel: this.#after(leftMs, finish) };
  }
}
