// Tells what the signal that interrupted a run did to its other processes. A service manager or a CI runner that stops a job
// signals all of them at once, and their exits may be seen first.

import { isPlainStop } from '../../core/crash-logs/exit-kind.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { RecordedExit } from '../../facts/recorded-facts.ts';

/** How long before the interruption such an exit may be seen. */
const leadMs = 1_000;

export interface Interruption {
  /** By `performance.now`. */
  readonly atMs: number;
  /** The time of the history's last op until then. */
  readonly lastOpTime: number | undefined;
}

export function isStoppedWithJob(exit: RecordedExit, { lastOpTime = 0 }: Interruption): boolean {
  const at = exit.at ?? exit.time ?? 0;
  return exit.isRequested !== true && isPlainStop(exit) && at >= lastOpTime - leadMs * nanosPerMs;
}

export function isLostWithJob(lostAtMs: number, { atMs }: Interruption): boolean {
  return lostAtMs >= atMs - leadMs;
}
