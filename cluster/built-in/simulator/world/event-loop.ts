// Runs the events of virtual time on the real event loop. Between two events, all promises that can settle have
// settled, so that the effects of an event belong to that event and to no later one.

/**
 * Interval in real milliseconds at which other work of the real event loop runs, so that Ctrl-C works and files are written.
 */
const yieldEveryMs = 20;
const turnsPerYieldCheck = 256;

/** Cheaper than queueMicrotask, with the same effect. */
const settled = Promise.resolve();

// Shared by all pumps, since a script may run thousands of short ones in a row.
let turns = 0;
let yieldedAt = 0;

/** Calls `turn` repeatedly. Resolves when it returns false, and rejects when it throws. */
export function pump(turn: () => boolean): Promise<void> {
  return new Promise((resolve, reject) => {
    const take = (): void => {
      try {
        if (!turn()) {
          resolve();
          return;
        }
      } catch (error) {
        reject(error);
        return;
      }
      turns += 1;
      if (turns % turnsPerYieldCheck === 0 && performance.now() - yieldedAt > yieldEveryMs) {
        setImmediate(takeAfterYield);
      } else {
        void settled.then(afterMicrotasks);
      }
    };
    const takeAfterYield = (): void => {
      yieldedAt = performance.now();
      take();
    };
    // Node.js runs this `nextTick` callback only when its queue of promises is empty.
    const afterMicrotasks = (): void => {
      process.nextTick(take);
    };
    void settled.then(afterMicrotasks);
  });
}

/** Passes the unhandled rejections during `work` to `handler`. */
export async function withRejectionHandler<T>(
  handler: (error: unknown) => void,
  work: () => Promise<T>,
): Promise<T> {
  process.on('unhandledRejection', handler);
  try {
    return await work();
  } finally {
    // Node.js reports rejections only when the pump yields.
    await new Promise(setImmediate);
    process.off('unhandledRejection', handler);
  }
}
