// Whether another run shows the violation under investigation. One bug can cause stale reads in one run and a lost write in the
// next, so findings differ only if they come from different checks.

import { type Attempt } from '../runner/attempt.ts';

/** Violations that are not about results returned to clients. */
const apart: readonly string[] = ['crashes', 'logs', 'liveness', 'invariants', 'assertions'];

export function isSameKind({ conclusion, violations }: Attempt, kinds: readonly string[]): boolean {
  if (conclusion !== 'violation') return false;
  const wanted = classesOf(kinds);
  return violations.length === 0 || violations.some(({ shape = 'other' }) => wanted.has(classOf(shape)));
}

function classesOf(kinds: readonly string[]): ReadonlySet<string> {
  const classes = new Set(kinds.map(classOf));
  // A crash often comes with wrong results, and those are what matters to users.
  return classes.has('answers') ? new Set(['answers']) : classes;
}

function classOf(kind: string): string {
  return apart.includes(kind) ? kind : 'answers';
}
