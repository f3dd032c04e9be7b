// Keeps a log from looking hung. A terminal has its live line instead.

import { durationText } from '../../checkers/time-text.ts';
import { nanosPerSecond } from '../core/time/clock.ts';

const silenceMs = 10_000;

export interface Heartbeat extends Disposable {
  /** Call this whenever something else is printed. */
  readonly postpone: () => void;
}

/** Calls `say` after each silence, with the time since the start, such as `30 s`. */
export function heartbeat(say: (elapsed: string) => void): Heartbeat {
  const begunMs = performance.now();
  const beat = (): void =>
    say(durationText(Math.round((performance.now() - begunMs) / 1_000) * nanosPerSecond));
  let timer: NodeJS.Timeout | undefined = setInterval(beat, silenceMs).unref();
  return {
    postpone: () => void timer?.refresh(),
    [Symbol.dispose]() {
      clearInterval(timer);
      timer = undefined;
    },
  };
}
