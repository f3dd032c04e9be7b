// Explains what failed operations have left unchecked.

import { failedReadsText } from '../../../checkers/evidence/evidence.ts';
import { isJsonObject } from '../../../checkers/json.ts';
import { plural } from '../../../checkers/plural.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { countText } from '../../text/safe-text.ts';
import { runFacts } from '../operations/run-facts.ts';
import { asSentence } from '../violation/describe-violation.ts';

/** Only valid verdicts state a count. A file's verdict already mentions its failed reads. */
export function uncheckedText(run: TestRun): string | undefined {
  const { result, verdict } = run;
  if (verdict.conclusion !== 'valid') return undefined;
  const unread = Object.values(result.parts ?? {})
    .flatMap((part) => failedReadsText(part) ?? [])
    .filter((clause) => !verdict.sentence.includes(clause));
  const sentences = [rejectedText(run) ?? [], unread.map(asSentence)].flat();
  return sentences.length === 0 ? undefined : sentences.join(' ');
}

/** Why the verdict counts fewer operations than the run recorded. Undefined if failed ones do not account for the difference. */
function rejectedText({ result, history }: TestRun): string | undefined {
  // The workload's own checker comes first.
  const { details } = Object.values(result.parts ?? {})[0] ?? result;
  const { operations: checked, keys } = isJsonObject(details) ? details : {};
  if (typeof checked !== 'number') return undefined;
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
