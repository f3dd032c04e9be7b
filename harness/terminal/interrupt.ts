// Ctrl-C. The first one ends the command gracefully; a second one, after a second or more, ends it at once. npm may send
// the signal of one key press twice.

import { constants } from 'node:os';
import { exitWith } from '../core/process/exit-guard.ts';
import { eraseKeyPress } from './terminal.ts';

const SAME_KEY_PRESS_MS = 1000;

export interface Interruption extends Disposable {
  readonly signal: AbortSignal;
  /** The signal that interrupted the command, if any. */
  by(): NodeJS.Signals | undefined;
  /** Restores the default handling of the signals. */
  readonly release: () => void;
}

/**
 * `leave` must end everything at once and synchronously; the process ends after it. `stopping` names the remaining work.
 */
export function onInterrupt(
  say: (text: string) => void,
  leave: () => void,
  stopping = 'healing faults, then checking what was recorded',
): Interruption {
  const controller = new AbortController();
  let first: { signal: NodeJS.Signals; at: number } | undefined;
  const handle = (signal: NodeJS.Signals) => {
    eraseKeyPress();
    if (first === undefined) {
      first = { signal, at: performance.now() };
      say(`Stopping: ${stopping}. Press Ctrl-C again to quit immediately.`);
      controller.abort(new Error('interrupted'));
      return;
    }
    if (performance.now() - first.at < SAME_KEY_PRESS_MS) return;
    say('Quitting immediately.');
    leave();
    exitWith(128 + constants.signals[signal]);
  };
  const signals: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP'];
  for (const signal of signals) process.on(signal, handle);
  const release = () => {
    for (const signal of signals) process.off(signal, handle);
  };
  return { signal: controller.signal, by: () => first?.signal, release, [Symbol.dispose]: release };
}
