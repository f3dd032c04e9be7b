// Checks the exceptions that the nodes logged after a fault. Servers log the errors that they handle, so most are only listed.

import { distinctViolations } from '../../../../checkers/checker.ts';
import { type ExcusedEvent, exceptionText, excused } from '../../../../checkers/excused-event.ts';
import { oneRun } from '../../../../checkers/item-evidence.ts';
import { exceptionKey, exceptionSite } from '../../../core/crash-logs/summarize-exception.ts';
import type { CountedException } from '../../../facts/recorded-facts.ts';
import { exceptionsCheck } from '../../names/signatures.ts';
import { asOneCheck, type Outcome, withItems } from '../../outcomes/outcome.ts';
import { type JudgedRun, roleOf } from '../../record/judged-run.ts';

export function checkExceptions(run: JudgedRun): Outcome {
  const exceptions = (run.loggedExceptions ?? []).filter(({ kind }) => kind !== 'assertion');
  // A run that was cut short may have ended during a fault.
  const bugs = exceptions.filter(
    ({ kind, outlastsFaults }) => kind === 'bug' && outlastsFaults && !run.isPartial,
  );
  const items = exceptions.filter((each) => !bugs.includes(each)).map((each) => listed(each, run));
  const violations = distinctViolations(
    bugs.map((bug) => ({
      name: exceptionSite(bug),
      sentence: `${exceptionText(bug)}; it began after a fault, and still occurred after the last heal`,
    })),
  );
  const summary = violations[0]?.sentence;
  if (summary === undefined) return { items };
  return withItems(asOneCheck(exceptionsCheck, { validity: 'invalid', summary, violations }, oneRun), items);
}

function listed(logged: CountedException, run: JudgedRun): ExcusedEvent {
  const { count, outlastsFaults: _, ...exception } = logged;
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
}
