// Lists what a run saw that is not a violation by itself: logged exceptions, faults that found no leader, and shutdowns that needed SIGKILL.

import { type ExcusedEvent, exceptionText } from '../../../checkers/excused-event.ts';
import { faultsOnNodes } from '../../../checkers/faults/fault-effects.ts';
import { countWriteOnceKeys } from '../../../checkers/objects/register/write-once-keys.ts';
import { exceptionKey } from '../../core/crash-logs/summarize-exception.ts';
import { type JudgedRun, roleOf } from '../excuses/excuse.ts';
import type { Ruling } from '../excuses/excuses.ts';
import {
  absentKeyError,
  loggedException,
  slowLap,
  slowShutdown,
  slowUnderLoad,
  turnedOff,
  unaimedFault,
  unknownLeader,
  unreadKeys,
} from '../excuses/listed-excuses.ts';
import { excusedEvent } from '../judgement.ts';
import { findAbsentKeyErrors } from '../laps/absent-key-errors.ts';
import { isSlowWithoutFaults, lastingSlowdowns, type Slowdown } from '../laps/slowdowns.ts';
import { refusesAddedKeys } from '../notes/added-keys-advice.ts';
import { uncheckedDeletes } from '../notes/unchecked-deletes.ts';
import { uncomparedLaps } from '../notes/uncompared-laps.ts';
import { unusedSettings } from '../notes/unused-settings.ts';

export function harmlessEvents(run: JudgedRun, hasNamedLeader = false): readonly ExcusedEvent[] {
  const { loggedExceptions = [], hungAtEnd = [], plan, timeline } = run;
  const hung = plan.faults
    .flatMap((band) => faultsOnNodes(timeline.calls, band))
    .flatMap(({ node, injection }) => (injection.neededSigkill === true ? node : []));
  // Between two leaders, there is none to aim at even with `leads`.
  const unaimed = (hasNamedLeader ? [] : plan.faults).filter(({ from }) => {
    const bases = timeline.calls.flatMap(
      ({ f, outcome }) => (from.includes(f) && outcome.evidence.leaderBasis) || [],
    );
    return bases.length > 0 && bases.every((basis) => basis === 'none');
  });
  const noLeader = {
    ...unknownLeader,
    reason: 'nothing showed which node leads; add `leads` to the adapter, or set `leaderless: true`',
  };
  const waits = { ...slowShutdown, reason: 'a shutdown may wait for peers or clients' };
  return [
    ...unaimed.flatMap(({ name }) =>
      excusedEvent(
        `${name} on the leader`,
        `${name} on the leader was not checked: it hit a random node`,
        noLeader,
      ),
    ),
    ...missedMoments(run),
    ...unusedSettings(run),
    ...keysRefused(run),
    ...keysLeftUnread(run),
    ...uncheckedDeletes(run),
    ...errorsForAbsentKeys(run),
    ...additionsLeftOut(run),
    ...uncomparedLaps(run),
    ...slowCalls(run),
    ...loggedExceptions.map(({ count, ...exception }) => ({
      excuse: loggedException.id,
      signature: `${roleOf(exception.node, run)} logged ${exceptionKey(exception)}${exception.recurs === false ? ', before the last heal' : ''}`,
      sentence: exceptionText(exception),
      reason: `a logged exception is no violation by itself${exception.recurs ? ', although it still occurred after the last heal' : ''}`,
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

function slowCalls(run: JudgedRun): readonly ExcusedEvent[] {
  return lastingSlowdowns(run.timeline.history).flatMap((slowdown) => {
    const signature = `"${slowdown.f}" stayed slow`;
    const sentence = `${signature} until the recovery timeout: its median was ${slowdown.usualMs} ms in the warm-up, and ${slowdown.ms} ms in the last closing lap`;
    return excusedEvent(signature, sentence, excuseSlowdown(slowdown, run));
  });
}

function excuseSlowdown(slowdown: Slowdown, { plan, timeline, control }: JudgedRun): Ruling {
  if (!timeline.hasFaults || isSlowWithoutFaults(slowdown, control))
    return { ...slowUnderLoad, reason: 'it also happens without faults' };
  if (plan.isAttached || control?.isPartial)
    return { ...slowUnderLoad, reason: 'no control run shows whether it also happens without faults' };
  return { ...slowLap, reason: "only a limit makes that a violation: --at-most, or a gate's maxRecoveryMs" };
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

function keysRefused({ plan, timeline, isPartial }: JudgedRun): readonly ExcusedEvent[] {
  if (plan.workload !== 'register' || isPartial || !refusesAddedKeys(timeline.history)) return [];
  const reason = 'the store accepted none after k0; if it limits its keys, use --without write-once-keys';
  return excusedEvent('write-once keys', 'the write-once keys were not checked for lost writes', {
    ...unreadKeys,
    reason,
  });
}

function keysLeftUnread({ plan, timeline, isPartial }: JudgedRun): readonly ExcusedEvent[] {
  if (plan.workload !== 'register' || isPartial) return [];
  const { written, unread } = countWriteOnceKeys(timeline.history);
  if (unread === 0) return [];
  const sentence = `${unread} of the ${written} keys that were written once were not checked for lost writes`;
  const reason = `${unread} of ${written} were not read; reading ends after ten missing keys, after repeated errors, or at --final-timeout`;
  return excusedEvent('some keys that were written once', sentence, { ...unreadKeys, reason });
}
