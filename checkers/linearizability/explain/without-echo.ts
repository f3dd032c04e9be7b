// Clients often record the value of a call as its result as well. Where the model expects no answer, an explanation must not
// present it as one.

import type { Operation } from '../../history/operation.ts';
import { type Json, sameValue } from '../../json.ts';
import type { Model } from '../../model.ts';

/** A run records the real reply in the field `returned`, which a custom model sees. */
export function withoutEcho(
  { mayRepeat }: Pick<Model<unknown>, 'mayRepeat'>,
  operation: Operation,
): Operation {
  const { call, result } = operation;
  const isEcho =
    call.value !== undefined && sameValue(result?.value, call.value) && result?.mismatch !== true;
  if (mayRepeat !== undefined || !isEcho) return operation;
  const { returned } = result as { readonly returned?: Json };
  return { ...operation, result: returned === undefined ? {} : { value: returned } };
}
