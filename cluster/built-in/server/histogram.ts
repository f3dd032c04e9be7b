// A histogram of durations, from which monitoring tools compute percentiles.

const boundsMs = [0.25, 0.5, 1, 2, 4, 8, 16, 32, 64, 125, 250, 500, 1000];

export class Histogram {
  count = 0;
  sumMs = 0;
  /** For each bucket's upper bound, the number of durations that were at most that long. */
  readonly upToMs = new Map(boundsMs.map((bound) => [bound, 0]));

  add(tookMs: number): void {
    this.count += 1;
    this.sumMs += tookMs;
    for (const [bound, count] of this.upToMs) if (tookMs <= bound) this.upToMs.set(bound, count + 1);
  }
}
