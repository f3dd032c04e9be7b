// Formats times and durations, always with a unit.

const nanosPerSecond = 1_000_000_000;

/** A time within the run: `12.304 s`. */
export function momentText(nanos: number, decimals = 3): string {
  return `${(nanos / nanosPerSecond).toFixed(decimals)} s`;
}

/** Labels for ascending times. A time in the same millisecond as its predecessor is shown as the distance from it: `+22 µs`. */
export function sequenceLabels(times: readonly number[]): string[] {
  return times.map((time, i) => {
    const previous = times[i - 1];
    return previous !== undefined && previous !== time && momentText(previous) === momentText(time)
      ? `+${durationText(time - previous)}`
      : momentText(time);
  });
}

/** A duration with three digits and a suitable unit: `840 µs`, `3.21 ms`, `14.2 s`, `2 min 5 s`. */
export function durationText(nanos: number): string {
  if (nanos >= 119.5 * nanosPerSecond) {
    const seconds = Math.round(nanos / nanosPerSecond);
    return seconds % 60 === 0
      ? `${Math.floor(seconds / 60)} min`
      : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  }
  if (nanos >= 999.5e6) return `${threeDigits(nanos / 1e9)} s`;
  if (nanos >= 999.5e3) return `${threeDigits(nanos / 1e6)} ms`;
  if (nanos === 0) return '0 s';
  return nanos >= 999.5 ? `${threeDigits(nanos / 1e3)} µs` : `${Math.round(nanos)} ns`;
}

function threeDigits(value: number): string {
  return value >= 99.95 ? String(Math.round(value)) : String(Number(value.toPrecision(3)));
}

/** An ISO time in readable form: `2026-03-14 09:26:53 UTC`. */
export function momentOfDay(iso: string): string {
  return iso.replace('T', ' ').replace(/(?:\.\d+)?Z$/, ' UTC');
}
