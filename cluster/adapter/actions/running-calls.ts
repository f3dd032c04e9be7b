// Follows the functions of a run that go on after their calls have timed out, and so cannot record their own results.

import { createHook } from 'node:async_hooks';
import {
  type Failure,
  type LateFailure,
  type Step,
  type StepResult,
  stepText,
} from '../../../checkers/actions/steps.ts';
import { clientCode } from '../../../harness/core/client-code.ts';
import type { RunTime } from '../../../harness/core/time/run-time.ts';

const pollIntervalMs = 250;

export class RunningCalls {
  readonly #running = new Set<{ readonly step: Step }>();
  readonly #late: LateFailure[] = [];

  /** Returns the function to call when the step has ended, with its failure if that came after the timeout. */
  begin(step: Step): (lateFailure: Failure | undefined) => void {
    const call = { step };
    this.#running.add(call);
    return (failure) => {
      this.#running.delete(call);
      if (failure !== undefined) this.#late.push({ step: step.name, failure });
    };
  }

  /** The failures that no call has recorded yet. */
  takeLateFailures(): Pick<StepResult, 'lateFailures'> {
    return this.#late.length === 0 ? {} : { lateFailures: this.#late.splice(0) };
  }

  /** Waits for all functions, and names those that have not ended by the timeout. */
  async awaitAll(
    time: Pick<RunTime, 'sleep'>,
    timeoutMs: number,
    signal: AbortSignal,
  ): Promise<Pick<StepResult, 'unfinished'>> {
    const wait = async (ms: number): Promise<void> => {
      for (let waitedMs = 0; waitedMs < ms && this.#running.size > 0; waitedMs += pollIntervalMs)
        await time.sleep(pollIntervalMs, signal);
    };
    await wait(timeoutMs / 2);
    if (this.#running.size === 0) return {};
    const active = await activeDuring(() => wait(timeoutMs / 2));
    const steps = new Map([...this.#running].map(({ step }) => [step.name, step]));
    const unfinished = [...steps.values()].map((step) => ({
      step: step.name,
      isActive: active.has(stepText(step)),
    }));
    return unfinished.length === 0 ? {} : { unfinished };
  }
}

/** The client functions that start any asynchronous work meanwhile, such as a timer or a request. */
async function activeDuring(wait: () => Promise<void>): Promise<ReadonlySet<string | undefined>> {
  const active = new Set<string | undefined>();
  const hook = createHook({ init: () => void active.add(clientCode.getStore()) }).enable();
  try {
    await wait();
    return active;
  } finally {
    hook.disable();
  }
}
