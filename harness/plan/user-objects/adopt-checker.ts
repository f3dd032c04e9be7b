// Validates the `checker` of a user's workload, and turns a custom model in it into a custom checker.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { linearizable } from '../../../checkers/custom-model/check-custom.ts';
import { ModelError } from '../../../checkers/custom-model/model-error.ts';
import { modelNamed, models } from '../../../checkers/objects/registry.ts';
import { objectCheckers } from '../../../checkers/registry.ts';
import type { Workload as PublicWorkload } from '../../api/workload.ts';
import { UsageError } from '../../core/errors.ts';
import { allowedInstead } from '../../core/nearest-word.ts';
import type { Workload } from '../../generator/workload.ts';
import { isModelFile } from '../user-files/model-path.ts';

const kinds: readonly string[] = [
  'linearizable',
  'custom',
  'transactions',
  'consistency',
  'actions',
  ...objectCheckers,
];

/** A model's path is relative to `directory`. Throws UsageError. */
export function adoptChecker(given: PublicWorkload['checker'], directory: string): Workload['checker'] {
  const { check, checker: kind, model, step } = Object(given) as Readonly<Record<string, unknown>>;
  const unchanged = given as Workload['checker'];
  if (typeof check === 'function') return unchanged;
  if (typeof kind !== 'string') {
    const problem = typeof step === 'function' ? 'is a model' : 'is not valid';
    throw new UsageError(`its checker ${problem}; write checker: { checker: 'linearizable', model }`);
  }
  if (!kinds.includes(kind))
    throw new UsageError(`the checker "${kind}" does not exist; ${allowedInstead(kind, kinds)}`);
  if (kind === 'linearizable' && typeof model !== 'string') return checkerOfModel(model);
  if (model === undefined) return unchanged;
  if (typeof model !== 'string' || (kind !== 'linearizable' && isModelFile(model)))
    throw new UsageError(`a custom model needs checker: 'linearizable', not '${kind}'`);
  if (isModelFile(model)) return checkerOfFile(resolve(directory, model));
  if (modelNamed(model) !== undefined) return unchanged;
  const names = models.map(({ name }) => name);
  throw new UsageError(
    `the model "${model}" does not exist; ${allowedInstead(model, names)}; for a custom model, give a path such as ./model.mjs`,
  );
}

function checkerOfFile(file: string): Workload['checker'] {
  if (!existsSync(file)) throw new UsageError(`the model ${file} does not exist`);
  return { checker: 'custom', file, isModel: true };
}

function checkerOfModel(model: unknown): Workload['checker'] {
  try {
    return linearizable({ model: model as Parameters<typeof linearizable>[0]['model'] });
  } catch (error) {
    if (!(error instanceof ModelError)) throw error;
    throw new UsageError(error.message);
  }
}
