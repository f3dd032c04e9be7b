import type { Checker } from '../checker.ts';
import { type CountOptions, countWrites } from '../evidence/count-writes.ts';
import { requireEvidence } from '../evidence/evidence.ts';
import { objectCalls } from '../evidence/object-calls.ts';
import type { Model } from '../model.ts';
import { type CheckOptions, check } from './check.ts';
import { withoutNilReads } from './explain/nil-reads.ts';

export interface LinearizableOptions<State> extends CheckOptions {
  readonly model: Model<State>;
  /** The state that a built-in model starts from, if it is not empty. */
  readonly initial?: CountOptions['initial'];
  /** Set for a model that is derived from the built-in one of its name. */
  readonly isBuiltIn?: true;
}

/** Checks every key of the history against the model. See {@link check} for the verdicts. */
export function linearizable<State>(options: LinearizableOptions<State>): Checker {
  const { model, initial, nilReads } = options;
  // Only a custom model knows which of its calls write.
  const isBuiltIn = options.isBuiltIn === true || model.type?.source !== undefined || initial === 'unknown';
  const calls = isBuiltIn ? objectCalls[model.name] : undefined;
  return {
    name: 'linearizable',
    async check(history, budget) {
      const found = await check(history, model, budget, options);
      const result =
        calls === undefined
          ? found
          : requireEvidence(found, () => {
              const recorded = history.readingFailures(model);
              return countWrites(nilReads === 'unknown' ? withoutNilReads(recorded) : recorded, calls, {
                initial,
              });
            });
      return result.validity === 'valid' ? { ...result, claim: 'is linearizable' } : result;
    },
  };
}
