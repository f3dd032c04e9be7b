// Lets an administrative call run while other faults strike. The nemesis makes one call at a time, so such a call is split in
// two: `begin-shrink` starts the work and returns, and `shrink` collects its outcome.

import { errorMessage } from '../../../checkers/error-message.ts';
import { beginningOf, callBegunBy } from '../../../checkers/faults/fault-spans.ts';
import type { Call } from '../../../checkers/history/operation.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { exhausted, type OpGenerator, pending, wrapper } from '../../generator/generator.ts';
import { sequence } from '../../generator/sources.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { failed, skipped } from '../outcomes.ts';

const pollNanos = 50 * nanosPerMs;

interface Work {
  readonly call: Call;
  readonly outcome: Promise<FaultOutcome>;
  readonly stop: AbortController;
}

/** `release` is given to a call in the background, and lets other faults go on. A call that never uses it does all of its work in its beginning. */
type Invoke = (call: Call, signal: AbortSignal, release?: () => void) => Promise<FaultOutcome>;

export class BackgroundCalls {
  readonly #invoke: Invoke;
  readonly #underway: Set<string>;
  #work: Work | undefined;

  /** It keeps the name of its running call in `underway`. */
  constructor(invoke: Invoke, underway: Set<string>) {
    this.#invoke = invoke;
    this.#underway = underway;
  }

  /** A call that was never begun does its work now. */
  async invoke(call: Call, signal: AbortSignal): Promise<FaultOutcome> {
    const earlier = this.#work;
    const outcome = earlier && (await until(earlier.outcome, earlier, signal));
    this.#work = undefined;
    if (outcome !== undefined && earlier?.call.f === call.f) return outcome;
    const f = callBegunBy(call.f);
    return f === undefined ? this.#invoke(call, signal) : this.#begin({ ...call, f }, signal);
  }

  async stop(): Promise<void> {
    this.#work?.stop.abort();
    await this.#work?.outcome;
  }

  async #begin(call: Call, signal: AbortSignal): Promise<FaultOutcome> {
    const stop = new AbortController();
    let release = (): void => {};
    const released = new Promise<void>((resolve) => (release = resolve));
    this.#underway.add(call.f);
    const outcome = this.#invoke(call, stop.signal, release)
      .catch((error: unknown) => failed(errorMessage(error)))
      .finally(() => this.#underway.delete(call.f));
    const work: Work = { call, outcome, stop };
    this.#work = work;
    await until(Promise.race([released, outcome]), work, signal);
    if (!this.#underway.has(call.f)) return skipped('the call has already ended', { underway: false });
    return { status: 'applied', evidence: { underway: true } };
  }

  /** Splits the schedule's calls of these functions. */
  split(schedule: OpGenerator, fs: readonly string[]): OpGenerator {
    const isUnderway = (): boolean => this.#underway.has(this.#work?.call.f ?? '');
    return wrapper<{ readonly begun?: Call }>(
      {},
      {
        next(self, context) {
          const { begun } = self.state;
          if (begun === undefined) {
            const next = self.inner.next(context);
            if (next.kind !== 'op' || !fs.includes(next.op.call.f)) return self.pass(next);
            const { call } = next.op;
            return self.pass(
              next,
              { begun: call },
              { ...next.op, call: { ...call, f: beginningOf(call.f) } },
            );
          }
          if (!context.free.includes('nemesis')) return pending(self, Infinity);
          if (isUnderway()) return pending(self, context.time - (context.time % pollNanos) + pollNanos);
          const op = { time: context.time, thread: 'nemesis', call: begun } as const;
          return { kind: 'op', op, rest: self.around(self.inner, {}) };
        },
      },
    )(schedule);
  }

  /** Collects the outcome of the call that is underway, if there is one. */
  readonly finish: OpGenerator = {
    next: (context) => (this.#work === undefined ? exhausted : sequence([this.#work.call]).next(context)),
    update: () => this.finish,
  };
}

/** If the wait is aborted, so is the work. */
function until<T>(awaited: Promise<T>, work: Work, signal: AbortSignal): Promise<T> {
  const stop = (): void => work.stop.abort();
  if (signal.aborted) stop();
  signal.addEventListener('abort', stop);
  return awaited.finally(() => signal.removeEventListener('abort', stop));
}
