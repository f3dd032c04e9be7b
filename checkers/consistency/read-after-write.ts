// Read-after-write consistency: Lamport's regular register. For several writers it is the weakest variant of Shao, Welch, Pierce and
// Lee (2011), in which each read fits some real-time order of the writes, and different reads may use different orders. A write with
// an unknown outcome never ends, so it may be read at any later time, and replaces nothing. One such write can thus explain
// any number of stale reads, so those are listed, and are no evidence.

import { BudgetError, checkpointOf } from '../budget/checkpoint.ts';
import { checkedCountOf } from '../checked-count.ts';
import { type Budget, type CheckResult, type GaveUp, withCaveat } from '../checker.ts';
import { countWrites } from '../evidence/count-writes.ts';
import { objectCalls } from '../evidence/object-calls.ts';
import type { History } from '../history/history.ts';
import { lostDataShapes } from '../known-violations.ts';
import { withoutNilReads } from '../linearizability/explain/nil-reads.ts';
import { requireFinalRead } from '../objects/object-checker.ts';
import { operationRef } from '../operation-reference.ts';
import { plural } from '../plural.ts';
import { explainWrongRead } from './explain-wrong-read.ts';
import { hasReadAfterWrite, objectKind } from './object-kind.ts';
import type { RecordingSettings } from './objects.ts';
import { checkRegularRegisters } from './regular-registers.ts';
import { checkRegularSets } from './regular-sets.ts';
import type { CheckedReads, OvertakenRead } from './wrong-read.ts';

const name = 'read-after-write consistency';

interface Undecided {
  /** A clause that fits after "because". */
  readonly reason: string;
  readonly gaveUp?: GaveUp;
}

/** `model` is the name of the objects' model. If the register `suspect` has wrong reads, the others are not checked. */
export function findWrongReads(
  recorded: History,
  model: string,
  { initial, nilReads }: RecordingSettings,
  budget: Budget,
  suspect?: string,
): CheckedReads | Undecided {
  if (!hasReadAfterWrite(model)) return { reason: `a ${model} has no such guarantee` };
  const history = nilReads === 'unknown' ? withoutNilReads(recorded) : recorded;
  const check = objectKind(model) === 'set' ? checkRegularSets : checkRegularRegisters;
  const stopped = budget.giveUp(0);
  if (stopped !== undefined) return outOfBudget(stopped);
  try {
    if (suspect !== undefined && check === checkRegularRegisters) {
      const ofSuspect = checkRegularRegisters(history, initial, checkpointOf(budget), suspect);
      if (typeof ofSuspect === 'object' && ofSuspect.wrong.length > 0) return ofSuspect;
    }
    const checked = check(history, initial, checkpointOf(budget));
    return typeof checked === 'string' ? { reason: checked } : checked;
  } catch (error) {
    if (error instanceof BudgetError) return outOfBudget(error.reason);
    throw error;
  }
}

function outOfBudget(gaveUp: GaveUp): Undecided {
  return { reason: gaveUp === 'interrupted' ? 'the check was interrupted' : `${gaveUp} ran out`, gaveUp };
}

type ReadAfterWriteResult = CheckResult & Pick<CheckedReads, 'overtaken'>;

export function checkReadAfterWrite(
  history: History,
  model: string,
  settings: RecordingSettings,
  budget: Budget,
): ReadAfterWriteResult {
  const checked = findWrongReads(history, model, settings, budget);
  if ('reason' in checked) {
    const { reason, gaveUp } = checked;
    const lacks = gaveUp === 'time' || gaveUp === 'memory' ? { lacks: [{ of: gaveUp }] } : {};
    return { validity: 'unknown', summary: `${name} cannot be checked, because ${reason}`, ...lacks };
  }
  const { operations, wrong, overtaken = [] } = checked;
  const counterexamples = wrong
    .map((read) => explainWrongRead(history, read, objectKind(model) === 'set', settings.initial))
    .sort((a, b) => Number(lostDataShapes.includes(b.shape)) - Number(lostDataShapes.includes(a.shape)));
  const [worst] = counterexamples;
  const details = { operations };
  if (worst !== undefined) return { validity: 'invalid', summary: worst.sentence, details, counterexamples };
  const checkedCount = checkedCountOf(operations);
  const summary = `${name} holds${checkedCount.clause}`;
  const result: CheckResult = {
    validity: 'valid',
    summary,
    checkedCount,
    claim: `provides ${name}`,
    details,
  };
  return overtaken.length === 0 ? result : { ...result, overtaken };
}

/** Counts the evidence for a valid result without the overtaken reads, and lists those. */
export function requireTimelyReads(
  { overtaken = [], ...result }: ReadAfterWriteResult,
  history: History,
  model: string,
  settings: RecordingSettings,
): CheckResult {
  const judged = requireFinalReads(result, history, model, settings);
  if (overtaken.length === 0 || judged.validity !== 'valid') return judged;
  const remark = describeOvertaken(overtaken);
  const reads = overtaken.filter(({ read }) => history.f(read) === 'read');
  const others = history.withOutcomes(
    reads.map(({ read }) => history.partner(read)),
    'info',
  );
  const { validity, afterFailedReads: _, ...counted } = requireFinalReads(result, others, model, settings);
  if (validity === 'valid') return withCaveat({ ...judged, ...counted }, remark);
  return { validity: 'unknown', summary: `too little was checked: ${remark}` };
}

/** Only this guarantee promises that the final reads have every acknowledged write. */
function requireFinalReads(
  result: CheckResult,
  history: History,
  model: string,
  settings: RecordingSettings,
): CheckResult {
  const calls = objectCalls[model];
  if (calls === undefined) return result;
  const counted = settings.nilReads === 'unknown' ? withoutNilReads(history) : history;
  return requireFinalRead(result, history, countWrites(counted, calls, settings));
}

function describeOvertaken(overtaken: readonly OvertakenRead[]): string {
  const [{ read, write }] = overtaken as readonly [OvertakenRead];
  const writes = new Set(overtaken.map((each) => each.write)).size;
  const reads = `${plural(overtaken.length, 'read')} ${overtaken.length === 1 ? 'is' : 'are'}`;
  const example = `first ${operationRef(read)}, which saw ${operationRef(write)}`;
  return `${reads} legal only because of ${plural(writes, 'write')} with an unknown outcome that acknowledged writes had overtaken (${example})`;
}
