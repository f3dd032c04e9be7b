// The worker thread's entry point. It checks one subhistory at a time.

import { parentPort } from 'node:worker_threads';
import { budget } from '../../checker.ts';
import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import type { Model } from '../../model.ts';
import { checkSubhistory, type SubhistoryResult } from '../check-subhistory.ts';
import type { TurnLimits } from '../key-queue.ts';
import { subhistoryOf } from '../subhistory.ts';

/** A subhistory to check, in a form that can be sent as a message. */
export interface Task {
  /** `name` is an export of the module that takes the initial value. */
  readonly model: { readonly module: string; readonly name: string; readonly initial: Json | undefined };
  readonly operations: readonly Operation[];
  readonly turnLimits: TurnLimits;
  readonly algorithm: string | undefined;
  readonly memoryBytes: number | undefined;
}

/** The check, or the error thrown by the model or an algorithm. `isLast`: the thread has ended. */
export type Answer =
  { readonly keyResult: SubhistoryResult; readonly isLast?: true } | { readonly thrown: unknown };

async function runTask({ model: { module, name, initial }, ...task }: Task): Promise<Answer> {
  try {
    const factories = (await import(module)) as Readonly<Record<string, (initial?: Json) => Model<unknown>>>;
    const model = factories[name]?.(initial);
    if (model === undefined) throw new Error(`${module} does not export ${name}`);
    const { operations, turnLimits, algorithm, memoryBytes } = task;
    const limits = budget(memoryBytes === undefined ? {} : { memoryBytes });
    const keyResult = checkSubhistory(subhistoryOf(model, operations), {
      budget: limits,
      ...turnLimits,
      algorithm,
    });
    // The caller's budget does not know this thread's heap limit.
    const heap = limits.allowance?.('memory');
    const isFull = keyResult.decision.validity === 'unknown' && keyResult.decision.cause === 'memory';
    if (!isFull || limits.wasHeapFull?.() !== true) return { keyResult };
    return { keyResult: { ...keyResult, why: `ran out of memory (${heap})` } };
  } catch (error) {
    return { thrown: error };
  }
}

parentPort?.on('message', (task: Task) => {
  void runTask(task).then((message) => parentPort?.postMessage(message, []));
});
