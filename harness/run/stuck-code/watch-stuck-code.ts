// User code that never yields, such as an infinite loop, also blocks Ctrl-C and every timeout. A watchdog thread exits the
// process in that case.

import { Worker } from 'node:worker_threads';

/** How many seconds the event loop may be blocked in each stage. Setup functions may run slow commands synchronously. */
const limits: Readonly<Record<string, number>> = { 'system up': 60, 'clients up': 60, operations: 20 };

/** Call the result with the name of each stage as it begins. */
export function watchStuckCode(): (stage: string) => void {
  /** The turns of the event loop, and the limit in seconds. */
  const shared = new Int32Array(new SharedArrayBuffer(8));
  setInterval(() => Atomics.add(shared, 0, 1), 500).unref();
  new Worker(new URL('./stuck-code-thread.js', import.meta.url), {
    workerData: shared,
    execArgv: [],
  }).unref();
  return (stage) => void Atomics.store(shared, 1, limits[stage] ?? 0);
}
