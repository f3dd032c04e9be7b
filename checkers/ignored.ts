// The parts of a recorded history that a check did not use. The verdict names them, since they may have shown a violation.

import { groupedDigits } from './grouped-digits.ts';
import { bare } from './json-errors.ts';
import { plural } from './plural.ts';

export interface Ignored {
  /** `field`: of an operation, or a table's column. `member`: of an argument or a result. */
  readonly kind: 'record' | 'field' | 'member' | 'error';
  readonly name: string;
  /** How often it occurs. */
  readonly count: number;
}

const kinds: readonly Ignored['kind'][] = ['record', 'field', 'member', 'error'];
const maxNames = 10;

export class IgnoredCounts {
  readonly #counts = new Map<Ignored['kind'], Map<string, number>>(kinds.map((kind) => [kind, new Map()]));

  constructor(earlier: readonly Ignored[] = []) {
    for (const { kind, name, count } of earlier) this.add(kind, name, count);
  }

  add(kind: Ignored['kind'], name: string, count = 1): void {
    const counts = this.#counts.get(kind);
    if (count > 0) counts?.set(name, (counts.get(name) ?? 0) + count);
  }

  /** By kind, the most frequent first. */
  list(): Ignored[] {
    return [...this.#counts].flatMap(([kind, counts]) =>
      Array.from(counts, ([name, count]) => ({ kind, name, count })).sort((a, b) => b.count - a.count),
    );
  }
}

/** `field zone (2 times), error SlowDown (1 time)`. */
export function ignoredText(ignored: readonly Ignored[]): string {
  const names = ignored
    .slice(0, maxNames)
    .map(({ kind, name, count }) => `${kind} ${bare(name)} (${plural(count, 'time')})`);
  const more = ignored.length - names.length;
  return `${names.join(', ')}${more > 0 ? ` and ${groupedDigits(more)} more` : ''}`;
}
