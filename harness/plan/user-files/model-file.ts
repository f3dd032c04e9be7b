// A model from a user's JavaScript file, for `--model ./FILE` or a workload.

import { basename, extname, resolve } from 'node:path';
import { type CustomModel, completeModel } from '../../../checkers/custom-model/complete-model.ts';
import { ModelError } from '../../../checkers/custom-model/model-error.ts';
import type { Json } from '../../../checkers/json.ts';
import type { Model } from '../../../checkers/model.ts';
import type { ModelEntry } from '../../../checkers/objects/registry.ts';
import { InitialValueError } from '../../../checkers/objects/unsupported-input.ts';
import { errorText } from '../../core/error-text.ts';
import { UsageError } from '../../core/errors.ts';
import { provideFaultline } from './provide-faultline.ts';
import { defaultExportOf } from './user-file.ts';

/** The default export is a model, or a function from the initial value to a model. `flag` names the file's purpose in messages. Throws UsageError. */
export async function modelFromFile(path: string, flag = '--model'): Promise<ModelEntry> {
  provideFaultline(resolve(path));
  const exported = await defaultExportOf(path, flag);
  const subject = `${flag} ${path}`;
  const name = basename(path, extname(path));
  const make = (initial?: Json): Model<unknown> => {
    if (typeof exported === 'function' && (initial === undefined || exported.length > 0)) {
      return modelOf(subject, name, callFactory(subject, exported as (initial?: Json) => unknown, initial));
    }
    if (initial === undefined) return modelOf(subject, name, exported);
    throw new InitialValueError(
      `${path} has its own init; export a function (initial) => model to receive the value`,
    );
  };
  const model = make();
  const makeFromUnknown = model.fromAnyState?.bind(model);
  return { name: path, description: model.name, make, ...(makeFromUnknown && { makeFromUnknown }) };
}

function callFactory(
  subject: string,
  factory: (initial?: Json) => unknown,
  initial: Json | undefined,
): unknown {
  try {
    return factory(initial);
  } catch (error) {
    throw new UsageError(`${subject}: its function threw: ${errorText(error)}`, { cause: error });
  }
}

function modelOf(subject: string, name: string, exported: unknown): Model<unknown> {
  try {
    return completeModel(exported as CustomModel<unknown>, name);
  } catch (error) {
    if (!(error instanceof ModelError)) throw error;
    throw new UsageError(`${subject}: its default export is wrong: ${error.message}`);
  }
}
