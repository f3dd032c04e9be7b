// Counts a node's restarts as Docker would, for a policy such as `on-failure:5`. Pure.

export const firstRestartDelayMs = 100;
const maxDelayMs = 60_000;
/** A container that has been up this long gets the first delay again. */
export const stableMs = 10_000;

/** Faultline restarts a node sooner than Docker, whose delay keeps doubling. An exit does not count while Docker would still be waiting. */
export function countedExits(exitTimesMs: readonly number[]): number {
  let count = 0;
  let delayMs = 0;
  let startedAt = -Infinity;
  for (const time of exitTimesMs) {
    if (time < startedAt) continue;
    delayMs = time - startedAt >= stableMs ? firstRestartDelayMs : Math.min(maxDelayMs, 2 * delayMs);
    startedAt = time + delayMs;
    count++;
  }
  return count;
}
