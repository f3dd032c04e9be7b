// The table of excuses: everything that a run may see go wrong without calling it a violation. The first row that applies decides.

import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import type { RemarkLevel } from '../../../checkers/remark.ts';
import { exitKind } from '../../core/crash-logs/exit-kind.ts';
import type { RecordedExit } from '../../facts/recorded-facts.ts';
import { endExcuses } from './end-excuses.ts';
import type { Excuse, JudgedRun, Rule } from './excuse.ts';
import { exitExcuses } from './exit-excuses.ts';
import { listedExcuses } from './listed-excuses.ts';
import { openCallExcuses } from './open-call-excuses.ts';
import { outageExcuses } from './outage-excuses.ts';

export const excuses: readonly Excuse[] = [
  ...exitExcuses,
  ...outageExcuses,
  ...openCallExcuses,
  ...endExcuses,
  ...listedExcuses,
];

/** A stored run may name a row that no longer exists. */
export function levelOf(event: ExcusedEvent): RemarkLevel {
  const level = excuses.find(({ id }) => id === event.excuse)?.level ?? 'detail';
  return typeof level === 'function' ? level(event) : level;
}

export interface Ruling extends Required<Pick<Excuse, 'id' | 'effect'>> {
  readonly reason: string;
}

/** Returns a function that finds the first row for an event. Without one, the event stands. */
function firstRow<Event>(ruleOf: (excuse: Excuse) => Rule<Event> | undefined) {
  return (event: Event, run: JudgedRun): Ruling | undefined => {
    for (const excuse of excuses) {
      const reason = ruleOf(excuse)?.(event, run);
      if (typeof reason === 'string') return { id: excuse.id, effect: excuse.effect ?? 'valid', reason };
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
