// Checks keys in worker threads. The calling thread only distributes tasks and collects results. Its event loop stays
// free to handle signals, so that an interrupted budget ends the search.

import { Worker } from 'node:worker_threads';
import { heapLimitBytes } from '../../budget/heap-limit.ts';
import type { GaveUp } from '../../checker.ts';
import type { SubhistoryResult } from '../check-subhistory.ts';
import type { KeyQueue, PendingKey, TurnLimits } from '../key-queue.ts';
import type { Answer, Task } from './check-thread.ts';

/** Milliseconds between two checks of the budget. */
const POLL_INTERVAL_MS = 20;

interface Thread {
  readonly worker: Worker;
  /** Resolves with the result for the thread's current key if the thread dies. */
  readonly death: Promise<Answer>;
}

/**
 * If a thread dies, its key gets the verdict unknown with the reason, and a new thread continues with the rest. Rejects
 * with any error thrown by a model or an algorithm. The first violation stops all threads, and their keys stay in the queue.
 */
export async function checkInThreads<State>(queue: KeyQueue<State>, threads: number): Promise<void> {
  const { budget, algorithm } = queue;
  const memoryBytes = budget.memoryBytes && Math.floor(budget.memoryBytes / threads);
  let cause: GaveUp | undefined;
  const { promise: stopped, resolve: stop } = Promise.withResolvers<void>();
  const checkKeys = async (): Promise<void> => {
    let thread: Thread | undefined;
    try {
      while (queue.left > 0 && !queue.hasViolation) {
        const pending = queue.next() as PendingKey<State>;
        if (cause !== undefined) {
          queue.record(pending, undecidedResult(cause));
          continue;
        }
        thread ??= startThread();
        const { worker, death } = thread;
        const answered = new Promise<Answer>((resolve) => {
          worker.once('message', resolve);
        });
        worker.postMessage(taskOf(pending, queue.limitsFor(pending), algorithm, memoryBytes), []);
        const answer = await Promise.race([answered, death, stopped]);
        if (answer !== undefined && 'thrown' in answer) throw answer.thrown;
        if (answer?.isLast === true) thread = undefined;
        if (answer === undefined && cause === undefined) queue.putBack(pending);
        else queue.record(pending, answer?.keyResult ?? undecidedResult(cause ?? 'interrupted'));
        if (queue.hasViolation) stop();
      }
    } finally {
      void thread?.worker.terminate();
    }
  };
  const pollTimer = setInterval(() => {
    cause = budget.giveUp(0);
    if (cause !== undefined) stop();
  }, POLL_INTERVAL_MS);
  try {
    await Promise.all(Array.from({ length: threads }, checkKeys));
  } finally {
    clearInterval(pollTimer);
    // After an error, this ends the other threads.
    cause ??= 'interrupted';
    stop();
  }
}

function startThread(): Thread {
  const heap = Math.floor(heapLimitBytes() / 2 ** 20);
  const worker = new Worker(new URL('./check-thread.js', import.meta.url), {
    // Worker threads do not accept all flags of the process.
    execArgv: [],
    // With the default young generation, a full heap can crash the whole process instead of just the thread.
    resourceLimits: { maxOldGenerationSizeMb: Math.max(16, heap), maxYoungGenerationSizeMb: 48 },
  });
  const death = new Promise<Answer>((resolve) => {
    const end = (keyResult: SubhistoryResult): void => resolve({ keyResult, isLast: true });
    const die = (reason: string): void =>
      end(undecidedResult('interrupted', `its thread exited unexpectedly (${reason})`));
    worker.on('error', (error: Error & { readonly code?: string }) => {
      if (error.code !== 'ERR_WORKER_OUT_OF_MEMORY') die(error.message);
      const allowed = heap.toLocaleString('en-US');
      end(undecidedResult('memory', `ran out of memory (${allowed} MB of heap allowed by Node.js)`));
    });
    worker.on('exit', (code) => die(`exit code ${code}`));
  });
  return { worker, death };
}

function taskOf<State>(
  { subhistory }: PendingKey<State>,
  turnLimits: TurnLimits,
  algorithm: string | undefined,
  memoryBytes: number | undefined,
): Task {
  const { initial, source } = subhistory.model.type ?? {};
  if (source === undefined) throw new Error(`a worker thread cannot create a ${subhistory.model.name}`);
  const model = { module: source.module, name: source.make.name, initial };
  return { model, operations: subhistory.operations(), turnLimits, algorithm, memoryBytes };
}

function undecidedResult(cause: GaveUp, why?: string): SubhistoryResult {
  const decision = { validity: 'unknown', cause, bytes: 0, configurations: 0 } as const;
  return { decision, algorithm: 'none', configurations: 0, bytes: 0, ms: 0, why };
}
