// The model that the command line asks for.

import type { Model } from '../../checkers/model.ts';
import { bankTotal, bankTotalFrom } from '../../checkers/objects/bank/bank-total.ts';
import type { ObjectAnalysis } from '../../checkers/objects/object-checker.ts';
import { type ModelEntry, modelNamed, models } from '../../checkers/objects/registry.ts';
import { InitialValueError } from '../../checkers/objects/unsupported-input.ts';
import { UsageError } from '../core/errors.ts';
import { entryNamed } from '../core/unknown-name.ts';
import { isModelFile } from '../plan/user-files/model-path.ts';
import type { CheckFileOptions } from './check-file-options.ts';

/** Elle's names. */
const transactionModels = ['list-append', 'rw-register'];

/** Throws UsageError for an unknown name. */
export function modelOf(name: string): ModelEntry {
  if (transactionModels.includes(name))
    throw new UsageError(
      `--model: transactions such as ${name} need no model; omit the flag, and choose a level with --consistency`,
    );
  return modelNamed(name) ?? entryNamed('--model', name, models);
}

/** The model that `--model` names. This may run a file, so the name must come from the user. Throws UsageError. */
export async function requestedModel(name: string): Promise<ModelEntry> {
  return isModelFile(name)
    ? (await import('../plan/user-files/model-file.ts')).modelFromFile(name)
    : modelOf(name);
}

/**
 * The model with the requested initial value. Throws UsageError if the model cannot start from that
 * value.
 */
export function startOf(model: ModelEntry, initial: CheckFileOptions['initial']): Model<unknown> {
  if (initial === 'unknown') {
    if (model.makeFromUnknown !== undefined) return model.makeFromUnknown();
    const supporting = models.filter(({ makeFromUnknown }) => makeFromUnknown !== undefined);
    throw new UsageError(
      `--initial: a ${model.name} cannot start from an unknown value; allowed: a JSON value, ` +
        `or unknown with --model ${supporting.map(({ name }) => name).join(' or ')}`,
    );
  }
  return withInitialFlag(() => model.make(initial?.value));
}

/** The bank's checker with the requested balances. Throws UsageError for another value. */
export function bankFrom(initial: NonNullable<CheckFileOptions['initial']>): ObjectAnalysis {
  return initial === 'unknown' ? bankTotal : withInitialFlag(() => bankTotalFrom(initial.value));
}

function withInitialFlag<Result>(make: () => Result): Result {
  try {
    return make();
  } catch (error) {
    if (error instanceof InitialValueError) throw new UsageError(`--initial: ${error.message}`);
    throw error;
  }
}

/** Whether recorded values may come with versions. */
export function hasVersions({ make }: ModelEntry): boolean {
  return make().type?.hasVersions === true;
}
