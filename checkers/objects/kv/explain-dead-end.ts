// Explains a history that the search refuted and no rule did, from the point at which the search got furthest.

import { BudgetError, checkpointOf } from '../../budget/checkpoint.ts';
import type { Budget } from '../../checker.ts';
import { operationRef } from '../../operation-reference.ts';
import { Facts } from './facts/facts.ts';
import { kvClause, operationAt } from './kv-text.ts';
import type { Finding, Findings } from './rules/findings.ts';
import type { DeadEnd } from './search/depth-first.ts';
import { WitnessSearch } from './search/witness-search.ts';
import type { KvCall, KvHistory } from './specification/kv-history.ts';
import { verifyKvWitness } from './specification/verify-witness.ts';

const maxRivals = 4;

export function explainDeadEnd(
  { step, blocked }: DeadEnd,
  facts: Facts,
  allow: readonly string[],
  found: Findings,
  budget: Budget,
): Finding {
  const { kv, writes, provedBy, byRevision } = facts;
  const call = kv.calls[step.call];
  // An indeterminate write is only wrong because of the operation that saw it.
  const id = (
    call === undefined
      ? byRevision.get(step.stamp)?.shownBy
      : call.outcome === 'unknown'
        ? provedBy[step.call]
        : call.id
  ) as number;
  const last = kv.calls[blocked?.lastWrite ?? -1];
  const rivals = (writes.byKey.get(blocked?.key ?? '')?.all ?? [])
    .map((write) => write.call)
    .filter(
      ({ invokedAt, completedAt }) =>
        invokedAt < step.deadline && completedAt > step.invokedAt && completedAt !== Infinity,
    );
  const operations = [last, ...rivals.slice(-maxRivals), call]
    .map((each) => each?.id)
    .filter((each) => each !== -1);
  const state =
    blocked === undefined || call === undefined || last === undefined || last.id === -1 || call.id === -1
      ? []
      : [
          `the search got furthest with an order in which ${operationRef(call.id)} would follow ${operationRef(last.id)} on ${blocked.key}`,
        ];
  const finding: Finding = {
    shape: 'other',
    title: 'no valid order',
    happened: `${found.actor(id)} ${kvClause(operationAt(found.history, id))}, and no order of the operations explains all results`,
    because: ['every order that real time allows was ruled out', ...state],
    operations: [...operations, id],
    element: 'the result',
    fault: 'unexpected',
  };
  if (!allow.includes('unchanged') && isQuicklyValid(kv, [...allow, 'unchanged'], budget)) {
    const because = [
      'the history would be valid if a write of the current value could keep its version; if the store skips such writes, use --allow unchanged',
    ];
    found.add('unchanged', () => ({ ...finding, because }));
    return { ...finding, because };
  }
  if (call === undefined || (call.outcome !== 'rejected' && call.entries === undefined)) return finding;
  const isValidWith = (replacement: readonly KvCall[]): boolean =>
    isQuicklyValid({ ...kv, calls: kv.calls.toSpliced(step.call, 1, ...replacement) }, allow, budget);
  const isRejection = call.outcome === 'rejected';
  if (!isValidWith(isRejection ? [] : [{ ...call, revision: undefined, isAtomic: false, mayBeStale: true }]))
    return finding;
  const isSnapshot = call.isAtomic === true;
  const named: Finding = isRejection
    ? {
        ...finding,
        shape: 'stale-read',
        title: 'spurious rejection',
        happened: `the ${call.f} of ${call.key} by ${found.actor(id)} was rejected, which fits no order of the other operations`,
        because: ['without this rejection, the history is valid', ...state],
        element: 'the rejection',
      }
    : {
        ...finding,
        shape: isSnapshot ? 'torn-read' : 'stale-read',
        title: isSnapshot ? `inconsistent ${call.f}` : 'stale read',
        happened: `${found.actor(id)} ${kvClause(operationAt(found.history, id))}, which fits no order of the other operations`,
        because: [`the history would be valid if this ${call.f} could return earlier states`, ...state],
      };
  found.add(isRejection ? 'spurious' : isSnapshot ? 'inconsistent' : 'stale', () => named);
  return named;
}

/** One linear pass. False if the budget runs out, which must cost only a detail of the explanation, and not the verdict. */
function isQuicklyValid(kv: KvHistory, allow: readonly string[], budget: Budget): boolean {
  const checkpoint = checkpointOf(budget);
  try {
    const witness = new WitnessSearch(new Facts(kv, checkpoint), allow, budget).quickly();
    return witness !== undefined && verifyKvWitness(kv, witness, allow, checkpoint) === undefined;
  } catch (error) {
    if (error instanceof BudgetError) return false;
    throw error;
  }
}
