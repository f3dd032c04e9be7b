// Lists what a run saw that is not a violation by itself: logged exceptions, faults that missed their moment, and shutdowns that needed SIGKILL.

import { type ExcusedEvent, exceptionText } from '../../../checkers/excused-event.ts';
import { faultsOnNodes } from '../../../checkers/faults/fault-effects.ts';
import { exceptionKey } from '../../core/crash-logs/summarize-exception.ts';
import { type JudgedRun, roleOf } from '../excuses/excuse.ts';
import {
  absentKeyError,
  loggedException,
  slowShutdown,
  turnedOff,
  unaimedFault,
} from '../excuses/listed-excuses.ts';
import { excusedEvent } from '../judgement.ts';
import { findAbsentKeyErrors } from '../laps/absent-key-errors.ts';
import { uncheckedDeletes } from '../notes/unchecked-deletes.ts';
import { uncomparedLaps } from '../notes/uncompared-laps.ts';
import { unusedSettings } from '../notes/unused-settings.ts';

export function harmlessEvents(run: JudgedRun): readonly ExcusedEvent[] {
  const { loggedExceptions = [], hungAtEnd = [], plan, timeline } = run;
  const hung = plan.faults
    .flatMap((band) => faultsOnNodes(timeline.calls, band))
    .flatMap(({ node, injection }) => (injection.neededSigkill === true ? node : []));
  const waits = { ...slowShutdown, reason: 'a shutdown may wait for peers or clients' };
  return [
    ...missedMoments(run),
    ...unusedSettings(run),
    ...uncheckedDeletes(run),
    ...errorsForAbsentKeys(run),
    ...additionsLeftOut(run),
    ...uncomparedLaps(run),
    ...loggedExceptions
      .filter(({ kind }) => kind !== 'assertion')
      .map(({ count, ...exception }) => ({
        excuse: loggedException.id,
        signature: `${roleOf(exception.node, run)} logged ${exceptionKey(exception)}${exception.recurs === false ? ', before the last heal' : ''}`,
        sentence: exceptionText(exception),
        reason: `a logged exception is not a violation by itself${exception.recurs ? ', although it still occurred after the last heal' : ''}`,
        count,
        exception,
      })),
    ...[...hung, ...hungAtEnd].flatMap((node) =>
      excusedEvent(
        `${roleOf(node, run)} needed SIGKILL`,
        `${node} did not stop in time, and needed SIGKILL`,
        waits,
      ),
    ),
  ];
}

/** Faults that wait for a message, and never got the one that they need. */
function missedMoments({ plan, timeline }: JudgedRun): readonly ExcusedEvent[] {
  return plan.faults.flatMap(({ name, from }) => {
    const applied = timeline.calls.filter(
      ({ f, outcome }) => from.includes(f) && outcome.status === 'applied',
    );
    const [reason, ...others] = applied.map(({ outcome }) => outcome.evidence.unaimed);
    if (typeof reason !== 'string' || others.includes(undefined)) return [];
    const sentence = `${name} could not aim, so no voter is known to have crashed between two vote requests`;
    return excusedEvent(`${name} between two vote requests`, sentence, { ...unaimedFault, reason });
  });
}

function additionsLeftOut({ plan }: JudgedRun): readonly ExcusedEvent[] {
  const ruling = { ...turnedOff, reason: '--without turns it off' };
  // A run that does not stop early checks no less.
  const leftOut = (plan.turnedOff ?? []).filter((name) => name !== 'raft-stop');
  return leftOut.flatMap((name) =>
    excusedEvent(`the addition ${name}`, `the addition ${name} was left out`, ruling),
  );
}

function errorsForAbsentKeys({ plan, timeline }: JudgedRun): readonly ExcusedEvent[] {
  return findAbsentKeyErrors(timeline.history, plan).map(({ f, example, count }) => {
    const signature = `\`${f}\` fails for an absent key`;
    const result = f === 'cas' ? 'return `false`' : 'return without a value';
    const reason = `it is only the store's answer; make the adapter's \`${f}\` ${result} in that case`;
    return { excuse: absentKeyError.id, signature, sentence: `${signature}: ${example}`, reason, count };
  });
}
