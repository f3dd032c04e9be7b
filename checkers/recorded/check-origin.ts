// The library's check of a history that it has read. The verdict is unknown where `faultline check` rejects the file.

import type { Budget, Checker, CheckResult } from '../checker.ts';
import { withMissingData } from '../consistency/missing-data.ts';
import { HistoryFileError } from '../history/history-file-error.ts';
import { sameValue } from '../json.ts';
import type { CheckOptions } from '../linearizability/check.ts';
import type { Model } from '../model.ts';
import { type ModelEntry, modelNamed } from '../objects/registry.ts';
import { operationRef } from '../operation-reference.ts';
import { decideReadings } from '../readings/decide-readings.ts';
import type { BuiltInChecker } from '../registry.ts';
import { type CheckedCalls, decideRecorded } from './decide-recorded.ts';
import type { HistoryOrigin } from './history-origin.ts';
import { type CallsToCheck, withModelChecker } from './model-checker.ts';
import {
  findRefused,
  type KnownCalls,
  knownCalls,
  type RecordedOptions,
  withFields,
  withSettledCalls,
} from './recorded-calls.ts';

/** Rejects with a ModelError if the model is broken. */
export function checkWithModel(
  origin: HistoryOrigin,
  model: Model<unknown>,
  budget: Budget,
  search: CheckOptions,
): Promise<CheckResult> {
  const entry = model.type?.source && modelNamed(model.name);
  const settings = {
    hasCustomModel: entry === undefined,
    hasVersions: model.type?.hasVersions === true,
    initial: entry && initialOf(model, entry),
    nilReads: search.nilReads,
  };
  const spec = { checker: 'linearizable', model: entry?.name ?? '' } as const;
  return checkOrigin(origin, spec, settings, budget, (calls, isDefault) => {
    const { initial } = calls;
    const started = entry === undefined || initial === settings.initial ? model : restarted(entry, initial);
    const orders = isDefault ? search.orders : undefined;
    return withModelChecker(calls, started, { ...search, orders }, budget);
  });
}

export function checkAsKv(origin: HistoryOrigin, checker: Checker, budget: Budget): Promise<CheckResult> {
  const settings = { hasCustomModel: false, hasVersions: false };
  return checkOrigin(origin, { checker: 'kv' }, settings, budget, async (calls) => ({ ...calls, checker }));
}

/** Undefined if the model starts as it does by default. */
function initialOf({ type }: Model<unknown>, entry: ModelEntry): RecordedOptions['initial'] {
  const value = type?.initial;
  return value === undefined || sameValue(value, entry.make().type?.initial) ? undefined : { value };
}

/** A reading tries an unknown start only for a model that has one. */
function restarted(entry: ModelEntry, initial: RecordedOptions['initial']): Model<unknown> {
  return initial === 'unknown' ? entry.makeFromUnknown!() : entry.make(initial?.value);
}

async function checkOrigin(
  { load, ...origin }: HistoryOrigin,
  spec: BuiltInChecker,
  settings: Omit<RecordedOptions, keyof HistoryOrigin>,
  budget: Budget,
  prepare: (calls: KnownCalls, isDefaultReading: boolean) => Promise<CallsToCheck>,
): Promise<CheckResult> {
  const options = { ...origin, ...settings };
  try {
    const recorded = await load(options.hasCustomModel);
    const { result } = await decideReadings(async (ofFields) => {
      const settled = withSettledCalls(withFields(recorded, options, ofFields), options);
      const decided = await decideRecorded(settled, options, async (reading, assumed) => {
        const isDefault = ofFields.assumed.length === 0 && reading.assumed.length === 0;
        const { checker, ...calls } = await prepare(knownCalls(settled, spec, reading, assumed), isDefault);
        const history = calls.loaded.history.withTimes();
        const result = withMissingData(checker.name, await checker.check(history, budget), history);
        return { ...calls, result };
      });
      return { result: concluded(decided) };
    }, options.assume);
    return result;
  } catch (error) {
    if (!(error instanceof HistoryFileError)) throw error;
    return { validity: 'unknown', summary: `cannot be checked: ${error.message}` };
  }
}

function concluded({ result, loaded, spec }: CheckedCalls): CheckResult {
  if (result.validity === 'valid' && loaded.truncated !== undefined)
    return {
      validity: 'unknown',
      summary: 'the file is truncated, so only a part of the history was checked',
    };
  const mayMisread = result.validity === 'invalid' && spec.checker !== 'kv';
  const refused = mayMisread ? findRefused(loaded.history, spec) : undefined;
  if (refused !== undefined) {
    const { id, f, why } = refused;
    return { validity: 'unknown', summary: `cannot be checked: ${operationRef(id)} is ${f}, but ${why}` };
  }
  const ignored = [...(loaded.ignored ?? []), ...(result.ignored ?? [])];
  return ignored.length === 0 ? result : { ...result, ignored };
}
