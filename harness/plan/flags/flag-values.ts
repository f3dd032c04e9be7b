// The values of flags: from their text, and back to the words of a command.

import { UsageError } from '../../core/errors.ts';

/** The command-line arguments for these values, omitting undefined ones. */
export function valuesToArgv(
  values: Readonly<Record<string, string | boolean | undefined>>,
): readonly string[] {
  return Object.entries(values).flatMap(([name, value]) => {
    if (typeof value === 'string') return [`--${name}`, value];
    return value === undefined ? [] : [value ? `--${name}` : `--no-${name}`];
  });
}

/** A switch that is off is left out. */
export function flagsToArgv(flags: Readonly<Record<string, string | number | boolean>>): readonly string[] {
  return Object.entries(flags).flatMap(([flag, value]) => {
    if (typeof value === 'boolean') return value ? [`--${flag}`] : [];
    return String(value).startsWith('-') ? [`--${flag}=${value}`] : [`--${flag}`, String(value)];
  });
}

/** The names in `a, b`. */
export function separated(text: string): readonly string[] {
  return text.split(',').map((name) => name.trim());
}

/** Throws UsageError. */
export function integerInRange(flag: string, value: number, min: number, max: number): number {
  if (Number.isSafeInteger(value) && value >= min && value <= max) return value;
  const found = Number.isNaN(value) ? 'not a number' : value;
  throw new UsageError(`--${flag}: ${found}; allowed: ${min} to ${max}`);
}
