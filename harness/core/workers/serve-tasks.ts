// The worker's side of a worker pool.

import { getHeapStatistics } from 'node:v8';
import { isDiskFull } from '../full-disk.ts';
import { exitWith, guardProcess } from '../process/exit-guard.ts';
import type { FromWorker, Reply, ToWorker } from './worker-messages.ts';

/**
 * A worker that has used more than this fraction of its heap is replaced, so that its garbage does not count against the
 * next task.
 */
const MAX_HEAP_FRACTION = 0.125;

/**
 * Runs the pool's tasks one at a time, and calls `isReusable` after each. When the pool's process
 * exits, a running task gets SIGTERM, and the worker exits.
 */
export function serveTasks<Result>(
  run: (task: never) => Promise<Result>,
  isReusable: (result: Result) => boolean = () => true,
): void {
  guardProcess('the worker');
  let isBusy = false;
  const serve = async ({ task, isLast }: ToWorker<never>): Promise<void> => {
    isBusy = true;
    // The channel alone must not keep a stalled task alive.
    process.channel?.unref();
    const reply = await run(task).then(
      (result): Reply<Result> => ({
        worker: 'done',
        result,
        isLast: isLast || !isReusable(result) || isHeapLarge(),
      }),
      (error: unknown): Reply<Result> => ({
        worker: 'threw',
        stack: error instanceof Error ? (error.stack ?? error.message) : String(error),
        errno: isDiskFull(error) ? { code: error.code, path: error.dest ?? error.path } : {},
      }),
    );
    process.channel?.ref();
    await flushOutput();
    isBusy = false;
    await send(reply);
    if (reply.worker !== 'done' || reply.isLast || !process.connected) exitWith(0);
  };
  // Once the pool's process is gone, nothing reads the output, but the task still has to clean up.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
  process.on('message', (message: ToWorker<never>) => void serve(message));
  process.on('disconnect', () => (isBusy ? process.kill(process.pid, 'SIGTERM') : exitWith(0)));
  void send({ worker: 'ready' });
}

/** Tells the user of the pool something that cannot wait for the task's result. */
export function sendNote(text: string): void {
  void send({ worker: 'note', text });
}

/** Resolves when all earlier output has left this process. */
export async function flushOutput(): Promise<void> {
  for (const stream of [process.stdout, process.stderr])
    await new Promise((resolve) => void stream.write('', resolve));
}

function send(message: FromWorker<unknown>): Promise<unknown> {
  return new Promise((resolve) => void process.send?.(message, resolve));
}

function isHeapLarge(): boolean {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  return used > limit * MAX_HEAP_FRACTION;
}
