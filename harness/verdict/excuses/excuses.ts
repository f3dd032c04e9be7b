// The table of excuses: everything that a run may see go wrong without calling it a violation. The first row that applies decides.

import { exitKind } from '../../core/crash-logs/exit-kind.ts';
import type { RecordedExit } from '../../facts/recorded-facts.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import { endExcuses } from './end-excuses.ts';
import type { Excuse, Rule, Ruling } from './excuse.ts';
import { exitExcuses } from './exit-excuses.ts';
import { openCallExcuses } from './open-call-excuses.ts';
import { outageExcuses } from './outage-excuses.ts';

export const excuses: readonly Excuse[] = [
  ...exitExcuses,
  ...outageExcuses,
  ...openCallExcuses,
  ...endExcuses,
];

/** Returns a function that finds the first row for an event. Without one, the event stands. */
function firstRow<Event>(ruleOf: (excuse: Excuse) => Rule<Event> | undefined) {
  return (event: Event, run: JudgedRun): Ruling | undefined => {
    for (const excuse of excuses) {
      const reason = ruleOf(excuse)?.(event, run);
      const { id, level, effect = 'valid' } = excuse;
      if (typeof reason === 'string') return { id, level, effect, reason };
    }
    return undefined;
  };
}

const firstExitRow = firstRow(({ exit }) => exit);

/** Nothing excuses a memory fault or a programming error. */
export function excuseExit(exit: RecordedExit, run: JudgedRun): Ruling | undefined {
  return run.plan.strictExits === true || exitKind(exit) === 'bug' ? undefined : firstExitRow(exit, run);
}

export const excuseOutage = firstRow(({ outage }) => outage);
export const excuseOpenCall = firstRow(({ openCall }) => openCall);
export const excuseEndFailure = firstRow(({ endFailure }) => endFailure);
