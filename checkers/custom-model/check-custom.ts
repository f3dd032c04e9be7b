// The library's checking functions, which accept the same models as `--model FILE`.

import type { Budget, Checker, CheckResult } from '../checker.ts';
import { withMissingData } from '../consistency/missing-data.ts';
import { phases } from '../faults/fault-spans.ts';
import type { History } from '../history/history.ts';
import { operationKinds } from '../history/operation-kinds.ts';
import { bare } from '../json-errors.ts';
import type { CheckOptions } from '../linearizability/check.ts';
import type { Model } from '../model.ts';
import { origins } from '../recorded/history-origin.ts';
import { type CustomModel, completeModel } from './complete-model.ts';
import { ModelError } from './model-error.ts';

/**
 * Checks that the history is linearizable. Invalid is a proof, given a correct recording. The verdict is unknown if the budget
 * ran out, no operation succeeded, or the model does not support a call. A history from `readHistoryFile` is checked as
 * `faultline check` checks its file. Rejects with a ModelError if the model is broken.
 */
export async function check<State>(
  history: History,
  model: CustomModel<State>,
  budget: Budget,
  options: CheckOptions = {},
): Promise<CheckResult> {
  const complete = completeModel(model);
  const ofFile = await checkIfRead(history, complete, budget, options);
  if (ofFile !== undefined) return ofFile;
  // Loaded lazily, because a file with a model imports this module and checks nothing.
  const { check: checkComplete } = await import('../linearizability/check.ts');
  return withMissingData('linearizable', await checkComplete(history, complete, budget, options), history);
}

/** Undefined unless the library has read the history from a file or a text. */
async function checkIfRead(
  history: History,
  model: Model<unknown>,
  budget: Budget,
  options: CheckOptions,
): Promise<CheckResult | undefined> {
  const origin = origins.get(history);
  if (origin === undefined) return undefined;
  const { checkWithModel } = await import('../recorded/check-origin.ts');
  return checkWithModel(origin, model, budget, options);
}

/** {@link check} as a checker. Throws ModelError. */
export function linearizable<State>(options: { readonly model: CustomModel<State> } & CheckOptions): Checker {
  if (typeof Object(options).step === 'function')
    throw new ModelError('linearizable takes options, not a model; write linearizable({ model })');
  const model = completeModel(options?.model);
  const hasCustomModel = model.type === undefined && model.readsFailure === undefined;
  return {
    name: 'linearizable',
    hasCustomModel,
    async check(history, budget, recording) {
      const { linearizable: linearizableComplete } = await import('../linearizability/linearizable.ts');
      const search = { known: recording?.known, ...options, model };
      const checker = linearizableComplete(search);
      const result =
        (await checkIfRead(history, model, budget, search)) ??
        withMissingData(checker.name, await checker.check(history, budget), history);
      if (hasCustomModel && result.validity === 'valid') return unlessUnanswered(result, history);
      // No later operation can make a history linearizable.
      return recording?.isPartial && result.validity === 'invalid' ? { ...result, conclusive: true } : result;
    },
  };
}

/** The model sees no failed call, so a store could pass a run by failing every call of one function. */
function unlessUnanswered(valid: CheckResult, history: History): CheckResult {
  const kinds = operationKinds(history);
  const answered = new Set(kinds.filter(({ outcome }) => outcome === 'ok').map(({ f }) => f));
  const unanswered = kinds.find(({ f }) => !answered.has(f));
  if (unanswered === undefined || phases(history).length === 0) return valid;
  return {
    validity: 'unknown',
    summary: `no call of ${bare(unanswered.f)} succeeded, so the model checked none`,
  };
}
