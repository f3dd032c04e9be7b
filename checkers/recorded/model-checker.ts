// The checker for a file's calls and a model.

import type { Checker } from '../checker.ts';
import type { CheckOptions } from '../linearizability/check.ts';
import { linearizable } from '../linearizability/linearizable.ts';
import type { Model } from '../model.ts';
import type { KnownCalls } from './recorded-calls.ts';

/** `model` starts from the initial value of `calls`. */
export function modelChecker({ initial }: KnownCalls, model: Model<unknown>, search: CheckOptions): Checker {
  return linearizable({ ...search, model, initial, assumptions: true });
}
