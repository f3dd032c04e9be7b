// The library's checking functions, which accept the same models as `--model FILE`.

import type { Budget, Checker, CheckResult } from '../checker.ts';
import { withMissingData } from '../consistency/missing-data.ts';
import type { History } from '../history/history.ts';
import { type CheckOptions, check as checkComplete } from '../linearizability/check.ts';
import { linearizable as linearizableComplete } from '../linearizability/linearizable.ts';
import { type CustomModel, completeModel } from './complete-model.ts';
import { ModelError } from './model-error.ts';

/**
 * Checks that the history is linearizable. Invalid is a proof, given a correct recording. The verdict is unknown if the budget
 * ran out, no operation succeeded, or the model does not support a call. Rejects with a ModelError if the model is broken.
 */
export async function check<State>(
  history: History,
  model: CustomModel<State>,
  budget: Budget,
  options: CheckOptions = {},
): Promise<CheckResult> {
  const result = await checkComplete(history, completeModel(model), budget, options);
  return withMissingData('linearizable', result, history);
}

/** {@link check} as a checker. Throws ModelError. */
export function linearizable<State>(options: { readonly model: CustomModel<State> } & CheckOptions): Checker {
  if (typeof Object(options).step === 'function')
    throw new ModelError('linearizable takes options, not a model; write linearizable({ model })');
  const model = completeModel(options?.model);
  return {
    name: 'linearizable',
    hasCustomModel: model.type === undefined && model.readsFailure === undefined,
    async check(history, budget, recording) {
      const checker = linearizableComplete({ known: recording?.known, ...options, model });
      const result = withMissingData(checker.name, await checker.check(history, budget), history);
      // No later operation can make a history linearizable.
      return recording?.isPartial && result.validity === 'invalid' ? { ...result, conclusive: true } : result;
    },
  };
}
