// Histories from other tools may omit the object's initial value, and may record nil for a read with an unknown result. An
// invalid key is checked again under each assumption, so that the report can suggest the matching option.

import type { Assumption } from '../../counterexample.ts';
import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import type { Model } from '../../model.ts';
import type { Share } from '../shrink/share.ts';
import { type Subhistory, subhistoryOf } from '../subhistory.ts';
import { isNilRead, isRead } from './nil-reads.ts';

const MAX_OPERATIONS = 200_000;
const MAX_CONFIGURATIONS = 20_000;

/**
 * The assumption under which the key is linearizable; undefined if there is none or the limits are reached. `model`
 * is the model of the whole history; the key may have been checked with a simpler one.
 */
export function assumptionFor<State>(
  subhistory: Subhistory<State>,
  model: Model<State>,
  culprit: Operation,
  share: Share,
): Assumption | undefined {
  if (subhistory.size > MAX_OPERATIONS) return undefined;
  const isValid = (seededModel: Model<unknown>, candidates: readonly Operation[]): boolean =>
    share.decide(subhistoryOf(seededModel, candidates), MAX_CONFIGURATIONS)?.validity === 'valid';
  const operations = subhistory.operations();
  for (const value of initialValues(model, operations, culprit)) {
    const seededModel = startingWith(model, value);
    if (seededModel === undefined || !isValid(seededModel, operations)) continue;
    const canBeUnknown = model.type?.source?.canBeUnknown === true;
    return { of: 'initial', value, object: objectOf(model), canBeUnknown };
  }
  const known = operations.filter((operation) => !isNilRead(operation));
  if (known.length === 0 || known.length === operations.length || !isValid(model, known)) return undefined;
  return { of: 'nil-reads' };
}

/** `register`, `set`. Models with composed names check the content of a key. */
function objectOf(model: Model<unknown>): string {
  if (model.move !== undefined) return 'register';
  return model.name.includes('-') ? 'key' : model.name;
}

/** The state that the culprit needs, and the result of the first read if no change completed before it began. */
function initialValues<State>(
  model: Model<State>,
  operations: readonly Operation[],
  culprit: Operation,
): readonly Json[] {
  const needed = model.move?.(culprit.call, culprit.result).needs?.state as Json | undefined;
  const first = operations.find((operation) => isRead(operation) && operation.result !== undefined);
  const isEarly = operations.every(
    (operation) => isRead(operation) || first === undefined || operation.completedAt > first.invokedAt,
  );
  const read = isEarly ? first?.result?.value : undefined;
  // A set model takes its initial content as a list, while EDN recordings contain the set itself.
  const elements = (read as { readonly 'edn/set'?: Json } | null | undefined)?.['edn/set'];
  return [needed, elements ?? read].filter((value) => value !== undefined);
}

/** Undefined if the model cannot start from the value. */
function startingWith<State>(model: Model<State>, value: Json): Model<unknown> | undefined {
  try {
    return model.type?.source?.make(value);
  } catch {
    return undefined;
  }
}
