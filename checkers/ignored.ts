// The parts of a recorded history that a check did not use. The verdict names them, since they may have shown a violation.

import { groupedDigits } from './grouped-digits.ts';
import { withoutNumbers } from './history/error-meanings.ts';
import { bare } from './json-errors.ts';
import { plural } from './plural.ts';

export interface Ignored {
  /** `field`: of an operation, or a table's column. `member`: of an argument or a result. `result`: of the named function. */
  readonly kind: 'record' | 'field' | 'member' | 'result' | 'error';
  readonly name: string;
  /** How often it occurs. */
  readonly count: number;
}

const kinds: readonly Ignored['kind'][] = ['record', 'field', 'member', 'result', 'error'];
/** Leaves room for the rest of a verdict line. */
const maxTextLength = 110;

export class IgnoredCounts {
  readonly #counts = new Map<Ignored['kind'], Map<string, Ignored>>(kinds.map((kind) => [kind, new Map()]));

  constructor(earlier: readonly Ignored[] = []) {
    for (const { kind, name, count } of earlier) this.add(kind, name, count);
  }

  add(kind: Ignored['kind'], name: string, count = 1): void {
    const counts = this.#counts.get(kind);
    const group = kind === 'error' ? withoutNumbers(name) : name;
    const before = counts?.get(group) ?? { name, count: 0 };
    if (count > 0)
      counts?.set(group, { kind, name: before.name === name ? name : group, count: before.count + count });
  }

  /** By kind, the most frequent first. */
  list(): Ignored[] {
    return [...this.#counts.values()].flatMap((counts) =>
      [...counts.values()].sort((a, b) => b.count - a.count),
    );
  }
}

/** `field zone (2 times)`. */
export function ignoredLine({ kind, name, count }: Ignored): string {
  return `${kind === 'result' ? 'result of' : kind} ${name} (${plural(count, 'time')})`;
}

/** `field zone (2 times), error SlowDown (1 time) and 3 more`. */
export function ignoredText(ignored: readonly Ignored[], maxLength = maxTextLength): string {
  const names: string[] = [];
  for (const each of ignored) {
    const name = ignoredLine({ ...each, name: bare(each.name) });
    if (names.length > 0 && [...names, name].join(', ').length > maxLength) break;
    names.push(name);
  }
  const more = ignored.length - names.length;
  return `${names.join(', ')}${more > 0 ? ` and ${groupedDigits(more)} more` : ''}`;
}

/** How a verdict's reason ends. Empty if the check used everything. */
export function ignoredClause(ignored: readonly Ignored[]): string {
  return ignored.length === 0 ? '' : `; not checked: ${ignoredText(ignored)}`;
}

interface WithIgnored {
  readonly ignored?: readonly Ignored[];
  readonly parts?: Readonly<Record<string, WithIgnored>>;
}

/** What a check result and all of its parts left out. */
export function ignoredIn({ ignored = [], parts = {} }: WithIgnored): readonly Ignored[] {
  return [...ignored, ...Object.values(parts).flatMap(ignoredIn)];
}
