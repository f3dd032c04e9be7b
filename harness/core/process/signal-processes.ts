import type { Signal } from '../environment.ts';
import { eventually, type ProcessIdentity, send, stateOf } from './os-process.ts';
import { stateAfter } from './running-node.ts';

/**
 * Signals all processes that `find` returns, then any that started in the meantime, until all show the effect. Returns
 * false after `timeoutMs`. This lets a process run further commands while it shuts down; they are signaled only if they
 * outlive it.
 */
export async function signalProcesses(
  find: () => readonly ProcessIdentity[],
  signal: Signal,
  timeoutMs: number,
): Promise<boolean> {
  const deadline = performance.now() + timeoutMs;
  const lacksEffect = (identity: ProcessIdentity) =>
    ![stateAfter[signal], 'dead'].includes(stateOf(identity));
  for (;;) {
    const pending = find().filter(lacksEffect);
    if (pending.length === 0) return true;
    for (const { pid } of pending) send(pid, signal);
    const remainingMs = deadline - performance.now();
    if (remainingMs < 0 || !(await eventually(() => !pending.some(lacksEffect), remainingMs))) return false;
  }
}
