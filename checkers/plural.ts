import { groupedDigits } from './grouped-digits.ts';

/** `1 operation`, `2,000 operations`. */
export function plural(count: number, noun: string, nouns = `${noun}s`): string {
  return `${groupedDigits(Math.round(count))} ${count === 1 ? noun : nouns}`;
}
