// Lists the exceptions that the nodes logged. Servers log the errors that they handle, so only a failed assertion is a violation.

import { exceptionText, excused } from '../../../../checkers/excused-event.ts';
import { exceptionKey } from '../../../core/crash-logs/summarize-exception.ts';
import type { Outcome } from '../../outcomes/outcome.ts';
import { type JudgedRun, roleOf } from '../../record/judged-run.ts';

export function checkExceptions(run: JudgedRun): Outcome {
  const exceptions = (run.loggedExceptions ?? []).filter(({ kind }) => kind !== 'assertion');
  const items = exceptions.map(({ count, ...exception }) => {
    const { node, kind, recurs } = exception;
    return excused({
      excuse: 'logged-exception',
      level: kind === 'bug' || kind === 'dead-thread' ? 'warning' : 'detail',
      signature: `${roleOf(node, run)} logged ${exceptionKey(exception)}${recurs === false ? ', before the last heal' : ''}`,
      sentence: exceptionText(exception),
      reason: `a logged exception is not a violation by itself${recurs ? ', although it still occurred after the last heal' : ''}`,
      count,
      exception,
    });
  });
  return { items };
}
