// Explains why a verdict counts fewer operations than the run recorded.

import { isJsonObject } from '../../checkers/json.ts';
import { plural } from '../../checkers/plural.ts';
import type { TestRun } from '../../harness/run/finished-run.ts';
import { countText } from '../text/safe-text.ts';
import { runFacts } from './run-facts.ts';

/** Only valid verdicts state a count. Undefined for others, or if failed operations do not account for the difference. */
export function uncheckedText({ result, verdict, history }: TestRun): string | undefined {
  // The workload's own checker comes first.
  const { details } = Object.values(result.parts ?? {})[0] ?? result;
  const { operations: checked, keys } = isJsonObject(details) ? details : {};
  if (verdict.conclusion !== 'valid' || typeof checked !== 'number') return undefined;
  const facts = runFacts(history);
  const rejected = facts.operations - checked;
  if (rejected <= 0 || rejected > facts.outcomes.fail) return undefined;
  const mismatches = facts.outcomes.fail - rejected;
  const idleKeys =
    isJsonObject(keys) && typeof keys['total'] === 'number' ? facts.byKey.length - keys['total'] : 0;
  return [
    `Of the ${plural(facts.operations, 'operation')}, ${countText(rejected)} failed without effect and ${rejected === 1 ? 'needs' : 'need'} no check.`,
    ...(mismatches > 0
      ? [
          `${plural(mismatches, 'other')} failed on a condition and ${mismatches === 1 ? 'was' : 'were'} checked.`,
        ]
      : []),
    ...(idleKeys > 0 ? [`${plural(idleKeys, 'key')} had no result to check.`] : []),
  ].join(' ');
}
