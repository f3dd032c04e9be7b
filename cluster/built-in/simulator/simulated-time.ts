// Virtual time for the harness: all waits, timestamps and timeouts of a simulated run use it.

import type { RunTime } from '../../../harness/core/time/run-time.ts';
import { withRejectionHandler } from './world/event-loop.ts';
import type { World } from './world/world.ts';

const nanosPerUs = 1_000;
/** `soon` runs after all events of the current moment. */
const soonUs = 1;
/** Longer waits are shortened to this limit, as in real time. */
const maxDelayMs = 2 ** 31 - 1;

export function simTime(world: Pick<World, 'time' | 'wallMs' | 'reseed'>): RunTime {
  const { time } = world;
  const toUs = (ms: number): number => Math.ceil(Math.max(0, Math.min(ms, maxDelayMs)) * 1_000);
  return {
    now: () => time.nowUs * nanosPerUs,
    wallMs: () => Math.floor(world.wallMs()),
    timers: {
      // Each callback runs in a separate event.
      afterIsSoon: true,
      after(delayMs, callback) {
        const event = time.after(toUs(delayMs), callback);
        return () => event.cancel();
      },
      soon(callback) {
        const event = time.after(soonUs, callback);
        return () => event.cancel();
      },
    },
    sleep(ms, signal) {
      return new Promise((resolve) => {
        if (signal?.aborted === true) {
          resolve();
          return;
        }
        const abort = (): void => {
          event.cancel();
          resolve();
        };
        const event = time.after(toUs(ms), () => {
          signal?.removeEventListener('abort', abort);
          resolve();
        });
        signal?.addEventListener('abort', abort, { once: true });
      });
    },
    timeout(ms) {
      const controller = new AbortController();
      time.after(toUs(ms), () => {
        controller.abort(new DOMException(`${ms} ms have passed`, 'TimeoutError'));
      });
      return controller.signal;
    },
    reseed: (seed) => world.reseed(seed),
    drive: (work) => drive(time, work),
    // In a simulation, the controller does everything exactly when it is due.
    measureLag: () => ({ stop: () => ({ p50: 0, p99: 0, max: 0 }) }),
  };
}

/**
 * Runs `work` in virtual time. An unhandled rejection is a bug in a simulated process or in the simulator, and ends the run.
 */
async function drive<T>(time: World['time'], work: () => Promise<T>): Promise<T> {
  const { promise: broken, reject: fail } = Promise.withResolvers<never>();
  const result = await withRejectionHandler(fail, () => time.runFor(Promise.race([work(), broken])));
  // A rejection in the last moments is reported only now.
  return Promise.race([broken, Promise.resolve(result)]);
}
