// Warns of an adapter that reports the store's answer for an absent key as an error.

import { excused } from '../../../../checkers/excused-event.ts';
import type { Outcome } from '../../outcomes/outcome.ts';
import { findAbsentKeyErrors } from '../../record/absent-key-errors.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

export function checkAbsentKeys({ plan, timeline }: JudgedRun): Outcome {
  const items = findAbsentKeyErrors(timeline.history, plan).map(({ f, example, count }) => {
    const signature = `\`${f}\` fails for an absent key`;
    const sentence = `${signature}: ${example}`;
    const result = f === 'cas' ? 'return `false`' : 'return without a value';
    const reason = `it is only the store's answer; make the adapter's \`${f}\` ${result} in that case`;
    return excused({ excuse: 'absent-key-error', level: 'warning', signature, sentence, reason, count });
  });
  return { items };
}
