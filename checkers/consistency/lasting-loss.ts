// Tells lost data from data that a new leader has in its log and has not applied yet. Committing a write makes it apply that log,
// so data is lost only if it is still missing after another write.

import type { Counterexample } from '../counterexample.ts';
import { type FaultCall, faultCalls, phases } from '../faults/fault-spans.ts';
import type { History } from '../history/history.ts';
import type { Operation } from '../history/operation.ts';
import { isRead } from '../history/reads.ts';
import { sameValue } from '../json.ts';
import { isLoss, losesAcknowledgedWrite } from '../known-violations.ts';
import { casStates } from '../objects/register/cas-pair.ts';

/** Data that had only been read counts only if no acknowledged data is missing. */
export function hasLastingLoss(history: History, violations: readonly Counterexample[]): boolean {
  const acknowledged = violations.filter(losesAcknowledgedWrite);
  const losses = acknowledged.length > 0 ? acknowledged : violations.filter(isLoss);
  return losses.some((loss) => isGoneAfterWrite(history, loss));
}

type Loss = Pick<Counterexample, 'shape' | 'operations' | 'culprit'>;

interface Scope {
  /** Only operations that began before this index count. */
  readonly end?: number | undefined;
  /** For grounds to suspect a loss, which prove nothing: a write before the first miss counts too, and only a kill voids it. */
  readonly isSuspicion?: boolean;
}

export function isGoneAfterWrite(history: History, loss: Loss, end?: number): boolean {
  return missesAfterWrite(history, loss, { end }).some(() => true);
}

/**
 * The operations that show the data still gone after another write, in order. That write may go to any key. A fault between it and
 * the read voids it, because the leader may be new again.
 */
export function* missesAfterWrite(history: History, loss: Loss, scope: Scope): Generator<Operation> {
  const { end = history.length, isSuspicion = false } = scope;
  const miss = loss.operations.find(({ id }) => id === loss.culprit);
  if (miss === undefined) return;
  if (isWrite(miss)) yield miss;
  const found = new Set<unknown>(Array.isArray(miss.result?.value) ? miss.result.value : []);
  const missed = loss.operations.filter(
    ({ call, completedAt }) => completedAt < miss.id && !found.has(call.value),
  );
  const storedAt = Math.max(-1, ...missed.map(({ completedAt }) => completedAt));
  const finalIndex = phases(history).find(({ name }) => name === 'final')?.index ?? Infinity;
  const faults = faultCalls(history).filter(isSuspicion ? isKill : hasStruck);
  let lastWrite = -1;
  for (let index = storedAt + 1; index < end; index++) {
    if (history.isNemesis(index)) continue;
    const isInvocation = history.type(index) === 'invoke';
    const id = isInvocation ? index : history.partner(index);
    const operation = id > storedAt ? history.operation(id) : undefined;
    if (operation?.result === undefined) continue;
    if (!isInvocation) {
      if (isWrite(operation)) lastWrite = Math.max(lastWrite, id);
      continue;
    }
    if (operation.call.key !== miss.call.key) continue;
    const isRepeat = id >= miss.id && repeatsMiss(operation, miss, loss);
    if (isWrite(operation)) {
      // A collection shows the later write itself.
      if (found.has(operation.call.value) || (isRepeat && id !== miss.id)) yield operation;
      continue;
    }
    // Until the cluster has settled, a write before the first miss may have gone to the old leader.
    if (!isRepeat || lastWrite <= (isSuspicion || id > finalIndex ? storedAt : miss.completedAt)) continue;
    if (faults.every((fault) => fault.completion < lastWrite || fault.index > operation.completedAt))
      yield operation;
  }
}

function hasStruck({ outcome: { status, evidence } }: FaultCall): boolean {
  return status !== 'skipped' && (evidence.targets ?? evidence.nodes ?? evidence.links) !== undefined;
}

export function isKill({ outcome }: FaultCall): boolean {
  return Object.values(outcome.evidence.nodes ?? {}).some(({ now }) => now === 'dead');
}

/** Whether the operation is known to have changed the store. */
export function isWrite({ call, result }: Operation): boolean {
  const hasSucceeded = result !== undefined && result.mismatch !== true && result.untold !== true;
  return hasSucceeded && !isRead(call) && call.f !== 'contains';
}

/** An element is only called lost if no later read has it. A register must still hold the old value. */
function repeatsMiss(later: Operation, miss: Operation, { shape }: Loss): boolean {
  const { call, result } = later;
  if (shape !== 'lost-write')
    return isRead(call) || (call.f === miss.call.f && sameValue(call.value, miss.call.value));
  if (!isWrite(later)) return result?.untold !== true && sameValue(result?.value, miss.result?.value);
  const states = casStates(call);
  return states !== undefined && sameValue(states[0], miss.result?.value);
}
