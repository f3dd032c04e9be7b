// Parses durations, such as `1m 30s`.

import { UsageError } from '../../core/errors.ts';

/** Largest first, as in `1h 30m`. */
const units: readonly (readonly [ms: number, names: string])[] = [
  [3_600_000, 'h|hrs?|hours?'],
  [60_000, 'm|mins?|minutes?'],
  [1_000, 's|secs?|seconds?'],
  [1, 'ms|msecs?|millis|milliseconds?'],
];

const pattern = new RegExp(
  `^${units.map(([, names]) => String.raw`(?:(\d+(?:\.\d+)?|\.\d+)\s*(?:${names})\s*)?`).join('')}$`,
  'i',
);

/** Milliseconds of a text such as `500ms`, `90 s`, `1.5m`, `5min` or `1h30m`. Throws UsageError that names `flag`. */
export function durationMs(flag: string, text: string): number {
  const ms = parsed(text);
  if (ms !== undefined) return ms;
  const number = /^\d+(?:\.\d+)?$/.exec(text.trim())?.[0];
  const meant = number === undefined || Number(number) === 0 ? '' : `; did you mean ${number}s?`;
  throw new UsageError(
    `--${flag}: "${text}" is not a duration; use a number with a unit, such as 500ms, 30s, 2m or 1h${meant}`,
  );
}

export function isDuration(text: string): boolean {
  return parsed(text) !== undefined;
}

function parsed(text: string): number | undefined {
  const amounts = pattern.exec(text.trim())?.slice(1);
  if (amounts === undefined || amounts.every((amount) => amount === undefined)) return undefined;
  return units.reduce((sum, [ms], i) => sum + Number(amounts[i] ?? 0) * ms, 0);
}
