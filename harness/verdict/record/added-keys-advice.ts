// Names the setting that a store with a limit on its keys needs, where a verdict may be due to the keys that Faultline adds. Pure.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import type { History } from '../../../checkers/history/history.ts';
import { isDeletableKey } from '../../../checkers/objects/register/deleted-keys.ts';
import { isLaterWriteOnceKey, isWriteOnceKey } from '../../../checkers/objects/register/write-once-keys.ts';
import { adds } from '../../facts/additions.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';

export function evictionAdvice(plan: PlanSummary, found: readonly Counterexample[]): readonly string[] {
  const isOfAddedKeys =
    found.length > 0 && found.every(({ key }) => isWriteOnceKey(key) || isDeletableKey(key));
  const addingKeys = (['write-once-keys', 'deletes'] as const).filter((name) => adds(plan, name));
  if (!isOfAddedKeys || addingKeys.length === 0 || plan.system.name === 'register') return [];
  return [`if the store evicts or expires keys by design, use --without ${addingKeys.join()}`];
}

/** A full store still serves its old keys, and refuses the added ones this often in a row. */
export const minRefusals = 10;

export function quotaAdvice(history: History): readonly string[] {
  const outcomes = addedWriteOutcomes(history);
  const refusals = outcomes.length - 1 - outcomes.lastIndexOf('ok');
  return refusals < minRefusals ? [] : [`if the store has a quota on keys, use --without write-once-keys`];
}

export function refusesAddedKeys(history: History): boolean {
  const outcomes = addedWriteOutcomes(history);
  return outcomes.length >= minRefusals && !outcomes.includes('ok');
}

function addedWriteOutcomes(history: History): readonly string[] {
  const outcomes: string[] = [];
  for (let index = 0; index < history.length; index++) {
    const type = history.type(index);
    if (type !== 'invoke' && history.f(index) === 'write' && isLaterWriteOnceKey(history.key(index)))
      outcomes.push(type);
  }
  return outcomes;
}
