import type { Call, Result } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { type Found, untilTold } from '../../linearizability/any-state.ts';
import { illegal, legal, type Model, type Step } from '../../model.ts';
import { type ObjectType, withType } from '../../object-type.ts';
import { describeRegister } from '../register/register-model.ts';
import { refuseInitial } from '../unsupported-input.ts';
import { amountOf, counterCalls, countRead, isInteger } from './amount.ts';
import { explainCounter } from './explain-counter.ts';
import { impossibleCount } from './impossible-count.ts';
import { counterSearch } from './search/counter-search.ts';

const name = 'counter';

/**
 * Calls are `add` (an integer, which may be negative), `increment`, `decrement` and `read`. If a changing call
 * returns an integer, it is the counter after the change. If every add returns its own amount, these values are not
 * taken as results. A read without a value found a counter that does not exist yet, which is 0. `initial` is an
 * integer, by default 0.
 */
export function counter(initial: Json = 0): Model<number> {
  if (!isInteger(initial)) throw refuseInitial(name, initial, 'an integer');
  const model: Model<number> = {
    name,
    keyed: true,
    init: () => initial,
    step,
    // Adding 0 turns -0 into 0, which would otherwise be a different key.
    key: (state) => state + 0,
    describe: String,
    isObserver: (call, result) => call.f === 'read' || result?.mismatch === true || amountOf(call) === 0,
    mayRepeat: ({ f, value }, returned) => f === 'add' && returned === value,
    refuses: counterCalls,
  };
  return withType(
    { ...model, fromAnyState: () => untilTold(model, before) },
    { ...counterType(initial), source: { module: import.meta.url, make: counter } },
  );
}

export function counterType(initial: Json = 0): ObjectType {
  return {
    initial,
    monitors: [impossibleCount, counterSearch],
    explain: explainCounter,
    readShapes: ['impossible-count', 'other'],
  };
}

function before(call: Call, { value, mismatch }: Result): Found<number> {
  if (mismatch === true || (call.f !== 'read' && !isInteger(value))) return undefined;
  return { state: isInteger(value) ? value - (amountOf(call) ?? 0) : 0 };
}

function step(state: number, call: Call, result: Result | undefined): Step<number> {
  if (result?.mismatch === true) return legal(state);
  if (call.f === 'read') {
    if (result === undefined || countRead(result) === state) return legal(state);
    return illegal(() => `it read ${describeRegister(countRead(result))} where the value was ${state}`);
  }
  const after = state + (amountOf(call) ?? 0);
  const returned = result?.value;
  return !isInteger(returned) || returned === after
    ? legal(after)
    : illegal(() => `its ${call.f} returned ${describeRegister(returned)} where ${state} became ${after}`);
}
