// The model of a LIFO stack.

import type { Call, Result } from '../../history/operation.ts';
import { canonicalJson, type Json, sameValue } from '../../json.ts';
import { type Done, illegal, legal, type Model, type Step } from '../../model.ts';
import { type ObjectType, withType } from '../../object-type.ts';
import { explainStack } from '../explain-taken-values.ts';
import { type Sequence, sequenceModel } from '../persistent-sequence.ts';
import { putsAndTakesOfOneValue } from '../removable-together.ts';
import { allowedCalls, isEmpty } from '../unsupported-input.ts';
import { uniqueStack } from './stack-order.ts';

const name = 'stack';

/**
 * Calls are `push` (of a value) and `pop` (returns the value; no value means that the stack was empty). `initial` is
 * a list of values, the top of the stack last.
 */
export function stack(initial?: Json): Model<Sequence> {
  const model = sequenceModel(initial, {
    name,
    step,
    isObserver: (call, result) =>
      result !== undefined && (result.mismatch === true || (call.f === 'pop' && result.value === undefined)),
    refuses: allowedCalls(name, { push: 'a value', pop: undefined }),
  });
  return withType(model, {
    ...stackType(initial),
    makeMutable: () => mutableStack(model.init().values()),
    source: { module: import.meta.url, make: stack },
  });
}

export function stackType(initial?: Json): ObjectType {
  return {
    initial,
    monitors: [uniqueStack],
    explain: explainStack,
    ...(isEmpty(initial) ? { removable: putsAndTakesOfOneValue, hasBacklog: true } : {}),
  };
}

function step(state: Sequence, call: Call, result: Result | undefined): Step<Sequence> {
  if (result?.mismatch === true) return legal(state);
  if (call.f === 'push' && call.value !== undefined) return legal(state.with(call.value));
  const { last } = state;
  if (result !== undefined && !sameValue(last, result.value)) {
    const returned = result.value === undefined ? 'nothing' : canonicalJson(result.value);
    return illegal(() =>
      last === undefined
        ? `it popped ${returned} where the stack was empty`
        : `it popped ${returned} where ${canonicalJson(last)} was on top`,
    );
  }
  return legal(state.before ?? state);
}

function mutableStack(values: Json[]): (operation: Done) => boolean {
  return ({ call, result }) => {
    if (result?.mismatch === true) return true;
    if (call.f === 'push' && call.value !== undefined) values.push(call.value);
    else if (result !== undefined && !sameValue(values.at(-1), result.value)) return false;
    else values.pop();
    return true;
  };
}
