// Says how many operations were checked, and why the others were not.

import { failedReadsText } from '../../../checkers/evidence/evidence.ts';
import { isJsonObject } from '../../../checkers/json.ts';
import { plural } from '../../../checkers/plural.ts';
import { quotes } from '../../../checkers/wording.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { workloadResult } from '../../../harness/verdict/conclude.ts';
import { countText } from '../../text/safe-text.ts';
import { runFacts } from '../operations/run-facts.ts';
import { asSentence } from '../violation/describe-violation.ts';

/** Only valid verdicts state a count. A file's verdict already mentions its failed reads. */
export function uncheckedText(run: TestRun): string | undefined {
  const { result, verdict } = run;
  if (verdict.conclusion !== 'valid') return undefined;
  const unread = Object.values(result.parts ?? {})
    .flatMap((part) => failedReadsText(part) ?? [])
    .filter((clause) => !quotes(verdict.sentence, clause));
  const { summary, checkedCount } = workloadResult(result);
  const counted = checkedCount === undefined || quotes(verdict.sentence, summary) ? [] : asSentence(summary);
  const sentences = [counted, rejectedText(run) ?? [], unread.map(asSentence)].flat();
  return sentences.length === 0 ? undefined : sentences.join(' ');
}

/** Why the checker counts fewer operations than the run recorded. */
function rejectedText({ result, history }: TestRun): string | undefined {
  const { details, checkedCount } = workloadResult(result);
  // A result that was read from results.json has only its details.
  const { operations, keys } = isJsonObject(details) ? details : {};
  const checked = checkedCount?.operations ?? operations;
  if (typeof checked !== 'number') return undefined;
  const facts = runFacts(history);
  const rejected = facts.operations - checked;
  if (rejected <= 0) return undefined;
  const mismatches = facts.outcomes.fail - rejected;
  if (mismatches < 0)
    return `Of the ${plural(facts.operations, 'operation')}, ${countText(facts.outcomes.fail)} failed, and this check does not cover at least ${plural(-mismatches, 'other')}.`;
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
