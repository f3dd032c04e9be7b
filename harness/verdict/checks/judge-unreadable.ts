// Checks that the healed store returns the data that it has acknowledged. A key that only gives errors is as lost as a missing one.

import type { CheckResult } from '../../../checkers/checker.ts';
import { unreadableKeys } from '../../../checkers/evidence/unreadable-keys.ts';
import { awaitRecoveryCall } from '../../../checkers/faults/liveness.ts';
import type { Call } from '../../../checkers/history/operation.ts';
import { plural } from '../../../checkers/plural.ts';
import { defined } from '../../core/defined.ts';
import { clientNodes } from '../../core/roles.ts';
import { nanosPerSecond } from '../../core/time/clock.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import { excuseOutage } from '../excuses/excuses.ts';
import { excusedEvent, itemOfFailure, type Judgement } from '../judgement.ts';
import { errorOf } from '../laps/call-errors.ts';
import { unreadableSignature as signature, unreadableCheck } from '../signatures.ts';

/** A key may be locked for a while, as by a transaction whose client has crashed. */
const minSeconds = 20;

/** For a run that has not ended. Nothing is asked of a system whose last lap did not pass. */
export function readsToRepeat({ timeline }: JudgedRun): readonly Call[] {
  const { history, calls } = timeline;
  const lastLap = calls.findLast(({ f }) => f === awaitRecoveryCall);
  if (lastLap !== undefined && lastLap.outcome.status !== 'applied') return [];
  const failures = [...unreadableKeys(history, timeline.indexOf('final')).values()];
  const indexes = new Set(failures.flatMap((reads) => reads.at(-1)?.index ?? []));
  return [...indexes].map((index) => {
    const { f, key, value } = history.op(history.partner(index));
    return { f, ...defined({ key, value }) };
  });
}

/** Undefined unless all final reads of some acknowledged key have failed. */
export function judgeUnreadable(run: JudgedRun): Judgement | undefined {
  const { history } = run.timeline;
  // Only a run that waits for its recovery repeats its reads.
  const isChecked = !run.isPartial && run.plan.recoveryTimeoutMs !== undefined;
  const unreadable = isChecked ? [...unreadableKeys(history, run.timeline.indexOf('final'))] : [];
  // One transaction may read several of them.
  const byIndex = new Map(unreadable.flatMap(([, its]) => its.map((op) => [op.index, op] as const)));
  const reads = [...byIndex.values()].toSorted((a, b) => a.index - b.index);
  const [[key] = [], first, last] = [unreadable[0], reads[0], reads.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const seconds = (last.time - history.time(history.partner(first.index))) / nanosPerSecond;
  const others = unreadable.length === 1 ? '' : ` and ${plural(unreadable.length - 1, 'other key')}`;
  const subject = key === 'null' ? '' : ` of ${key}${others}`;
  const sentence = `${signature}: after the last heal, all ${plural(reads.length, 'read')}${subject} failed for ${Math.floor(seconds)} s, the last with: ${errorOf(last)}`;
  const ruling = excuseOutage({ nodes: clientNodes(run.plan), isCutShort: seconds < minSeconds }, run);
  const item = itemOfFailure({ kind: 'check', name: unreadableCheck }, sentence, ruling);
  const result: CheckResult = ruling
    ? { validity: 'unknown', summary: item.detail }
    : {
        validity: 'invalid',
        summary: sentence,
        violations: [{ name: signature, sentence, time: last.time }],
      };
  return { name: unreadableCheck, result, items: [item], excused: excusedEvent(signature, sentence, ruling) };
}
