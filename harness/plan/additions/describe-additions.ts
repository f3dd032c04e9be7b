// What `--dry-run` says about a test's additions. Pure.

import type { PlannedAdditions } from '../../facts/additions.ts';
import { additions } from './table.ts';

export function describeAdditions(plan: PlannedAdditions): readonly string[] {
  const { additions: names = [], turnedOff = [], writtenFor, isPinned } = plan;
  const width = Math.max(0, ...names.map(({ length }) => length));
  const test = isPinned ? `this test, which is pinned to ${writtenFor}` : 'this test';
  return [
    names.length === 0 ? `Faultline adds nothing to ${test}.` : `Faultline adds to ${test}:`,
    ...names.map((name) => `  ${name.padEnd(width)}  ${additions[name].about}`),
    ...(turnedOff.length === 0 ? [] : [`Turned off by --without: ${turnedOff.join(', ')}`]),
  ];
}
