// Code that never yields, such as an infinite loop, also blocks Ctrl-C and every timeout. A watchdog thread exits the process in
// that case.

import type { EventEmitter } from 'node:events';
import { closeSync } from 'node:fs';
import { url } from 'node:inspector';
import { Worker } from 'node:worker_threads';
import { exitWith } from '../../core/process/exit-guard.ts';

/** The watchdog's settings and its view of the main thread. Each has one element. */
export type SharedState = Readonly<Record<'turns' | 'limitSeconds' | 'onlyNodes', Int32Array>>;

/** How many seconds user code may block the event loop in each stage. Setup functions may run slow commands synchronously. */
const limits: Readonly<Record<string, number>> = { 'system up': 60, 'clients up': 60, operations: 20 };
const nodeLimitSeconds = 20;

/** The watchdog emits it on the main thread's `process`. */
export const stuckNodeEvent = 'faultline:stuck-node';

let shared: SharedState | undefined;

/** Call it with the name of each stage as it begins. */
export function watchUserCode(stage: string): void {
  watch(limits[stage] ?? 0, false);
}

/**
 * The built-in register's simulated nodes run in this thread. The harness's own work, such as a long check, is left alone.
 * `report` is called while the node is paused, so it must be synchronous. It returns the exit code. Without it, the process fails.
 */
export function watchSimulatedNodes(report?: (place: string) => number): void {
  const events: EventEmitter = process;
  events.removeAllListeners(stuckNodeEvent).on(stuckNodeEvent, (place: string) => {
    const code = report?.(place);
    if (code === undefined) return;
    // Keep Node.js from printing a message about the debugger.
    closeSync(2);
    exitWith(code);
  });
  watch(nodeLimitSeconds, true);
}

function watch(limitSeconds: number, onlyNodes: boolean): void {
  // Code may be stopped in a debugger.
  if (url() !== undefined) return;
  // Tests load this file as TypeScript, and a thread can load only a build.
  if (import.meta.url.endsWith('.ts')) return;
  shared ??= startWatchdog();
  Atomics.store(shared.onlyNodes, 0, Number(onlyNodes));
  Atomics.store(shared.limitSeconds, 0, limitSeconds);
}

function startWatchdog(): SharedState {
  const cell = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));
  const workerData = { turns: cell(), limitSeconds: cell(), onlyNodes: cell() };
  setInterval(() => Atomics.add(workerData.turns, 0, 1), 500).unref();
  new Worker(new URL('./stuck-code-thread.js', import.meta.url), { workerData, execArgv: [] }).unref();
  return workerData;
}
