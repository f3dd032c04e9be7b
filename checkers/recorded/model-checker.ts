// The checker for a file's calls and a model.

import { type Budget, type Checker, isOutOfBudget, withDeadline, withMaxPolls } from '../checker.ts';
import { asAbsentReads } from '../formats/calls/absent-reads.ts';
import { restoringDeleteResults } from '../formats/calls/delete-calls.ts';
import { type CheckOptions, isLinearizable } from '../linearizability/check.ts';
import { withoutNilReads } from '../linearizability/explain/nil-reads.ts';
import { type LinearizableOptions, linearizable } from '../linearizability/linearizable.ts';
import type { Model } from '../model.ts';
import type { RegisterState } from '../objects/register/register-model.ts';
import { modelNamed } from '../objects/registry.ts';
import type { KnownCalls } from './recorded-calls.ts';

export interface CallsToCheck extends KnownCalls {
  readonly checker: Checker;
}

/** `model` starts from the initial value of `calls`. */
export async function withModelChecker(
  calls: KnownCalls,
  model: Model<unknown>,
  search: CheckOptions,
  budget: Budget,
): Promise<CallsToCheck> {
  const options = { ...search, model, initial: calls.initial, assumptions: true };
  const withResults = (await doDeletesReportExistence(calls, model, search, budget))
    ? await checkDeleteResults(calls, options, budget)
    : undefined;
  return withResults ?? { ...calls, checker: linearizable(options) };
}

/**
 * Many clients return true for any delete that succeeded, and false for one that did not. True means that the key existed only if
 * some deletes returned false, and all of those can have found the key absent.
 */
async function doDeletesReportExistence(
  { loaded: { history, deleteResults } }: KnownCalls,
  model: Model<unknown>,
  { nilReads, threads }: CheckOptions,
  budget: Budget,
): Promise<boolean> {
  if (deleteResults === undefined) return false;
  const known = nilReads === 'unknown' ? withoutNilReads(history) : history;
  return isLinearizable(asAbsentReads(known, deleteResults.negative, 'read'), model, budget, { threads });
}

/** A few seconds of search, and more for a long history. */
const [minPolls, pollsPerEvent] = [500, 0.02];

/**
 * Undefined if the search is too hard, as with dozens of concurrent calls on one key. The history is linearizable without the
 * results, which then stay listed as not checked.
 */
async function checkDeleteResults(
  calls: KnownCalls,
  { model, orders, ...options }: LinearizableOptions<unknown>,
  budget: Budget,
): Promise<CallsToCheck | undefined> {
  const { withReportingDeletes } = await import('../objects/register/reporting-deletes.ts');
  const isStartUnknown = calls.initial === 'unknown';
  const register = (isStartUnknown ? modelNamed(model.name)?.make() : model) as Model<RegisterState>;
  const found: Parameters<NonNullable<typeof orders>>[] = [];
  const checker = linearizable({
    ...options,
    model: withReportingDeletes(register, isStartUnknown),
    isBuiltIn: true,
    algorithm: undefined,
    orders: orders && ((...order) => void found.push(order)),
  });
  const loaded = restoringDeleteResults(calls.loaded);
  const halfTheTime = withDeadline((budget.timeLeftMs?.() ?? Infinity) / 2, budget);
  const limit = withMaxPolls(minPolls + pollsPerEvent * loaded.history.length, halfTheTime);
  const result = await checker.check(loaded.history.withTimes(), limit);
  if (isOutOfBudget(result)) return undefined;
  for (const order of found) orders?.(...order);
  return { ...calls, loaded, checker: { name: checker.name, check: async () => result } };
}
