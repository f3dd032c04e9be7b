// Looks at whether a node works.

import type { Node } from './environment.ts';
import { errorText } from './error-text.ts';
import type { Health, System } from './system.ts';
import { type Timer, withTimeout } from './time/clock.ts';

/** Docker's default timeout for a health check. */
const checkTimeoutMs = 30_000;
const firstPauseMs = 200;
const maxPauseMs = 3_000;

export interface HealthObserver {
  readonly system: System;
  readonly timer: Timer;
}

export async function healthOf(
  node: Node,
  { system, timer }: HealthObserver,
  signal: AbortSignal,
): Promise<Health> {
  const look = async (late: AbortSignal): Promise<Health> => {
    const state = await node.state();
    if (system.hasCompleted(node.name)) return { isHealthy: true, detail: 'it has completed' };
    if (state !== 'running') return { isHealthy: false, detail: `its process is ${state}` };
    return system.checkHealth(node, late);
  };
  const health = await withTimeout(timer, checkTimeoutMs, look, signal).catch((error: unknown) => ({
    isHealthy: false,
    detail: errorText(error),
  }));
  return health ?? { isHealthy: false, detail: 'its health check does not return' };
}

/** Looks again and again, until `isFinal` accepts what was seen or the signal aborts. */
export async function pollHealth(
  node: Node,
  observer: HealthObserver,
  signal: AbortSignal,
  isFinal: (health: Health) => boolean = ({ isHealthy }) => isHealthy,
): Promise<Health> {
  for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(maxPauseMs, 2 * pauseMs)) {
    const health = await healthOf(node, observer, signal);
    if (isFinal(health)) return health;
    await observer.timer.sleep(pauseMs, signal);
    if (signal.aborted) return health;
  }
}
