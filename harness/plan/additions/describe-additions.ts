// What `--dry-run` says about a test's additions. Pure.

import type { PlannedAdditions } from '../../facts/additions.ts';
import { additions } from './table.ts';

export function describeAdditions(plan: PlannedAdditions): readonly string[] {
  const { additions: names, turnedOff = [] } = plan;
  const width = Math.max(0, ...names.map(({ length }) => length));
  return [
    names.length === 0 ? 'Faultline adds nothing to this test.' : 'Faultline adds to this test:',
    ...names.map((name) => `  ${name.padEnd(width)}  ${additions[name].about}`),
    ...(turnedOff.length === 0 ? [] : [`Turned off by --without: ${turnedOff.join(', ')}`]),
  ];
}
