// The line that tells the user of a test without a pin what the pin would add. Pure.

import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { latestPin } from '../../core/pinned-versions.ts';
import type { AdditionName } from '../../facts/additions.ts';
import { rowsOf, type Test } from '../additions/table.ts';

export interface MissingPin {
  /** The system's name. */
  readonly system: string;
  /** Other systems are pinned by the setting. */
  readonly hasAdapter: boolean;
  readonly missed: readonly AdditionName[];
}

export function missedWithoutPin(test: Test): readonly AdditionName[] {
  const rows = rowsOf(test);
  return rowsOf(test, { faultline: latestPin }).filter((name) => !rows.includes(name));
}

const phrases: Partial<Record<AdditionName, string>> = {
  failover: 'the first failover',
  'write-once-keys': 'write-once keys',
  'mixed-deletes': 'deletes among the other calls',
  'size-search': 'a search for the largest value that the store accepts',
  'quiet-waits': 'slower clients in long outages',
  'error-sample': 'a larger sample of errors',
};

/** Only these change every run, and so are worth a line for a system without an adapter. */
const majorAdditions: readonly AdditionName[] = ['failover', 'write-once-keys'];

/** One line for each system of these tests, unless the pin would change little. */
export function pinAdvice(unpinned: readonly MissingPin[]): readonly string[] {
  const lines = unpinned.flatMap(({ system, hasAdapter }) => {
    const missed = new Set(unpinned.flatMap((test) => (test.system === system ? test.missed : [])));
    if (!hasAdapter && !majorAdditions.some((name) => missed.has(name))) return [];
    const gains = [...missed].map((name) => phrases[name] ?? name);
    if (hasAdapter) gains.push('a strict check of its fields');
    const pin = hasAdapter ? `faultline: '${latestPin}' in its adapter` : `--faultline ${latestPin}`;
    return `${system} is not pinned to a version; ${pin} would add ${list(gains)}`;
  });
  return [...new Set(lines)];
}
