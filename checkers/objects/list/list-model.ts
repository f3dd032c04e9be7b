// The model of an append-only list.

import type { Call, Result } from '../../history/operation.ts';
import { canonicalJson, type Json, sameValue } from '../../json.ts';
import { illegal, legal, type Model, type Step } from '../../model.ts';
import { type ObjectType, withType } from '../../object-type.ts';
import { explainList } from '../explain-collected-values.ts';
import { growingContradiction } from '../growing/contradiction.ts';
import { growingOrder } from '../growing/growing-order.ts';
import { Sequence, sequenceModel } from '../persistent-sequence.ts';
import { registerKey } from '../register/register-model.ts';
import { callsOfOneValue } from '../removable-together.ts';
import { listAnswer } from '../set/elements-read.ts';
import { allowedCalls, isEmpty } from '../unsupported-input.ts';

const name = 'list';

/**
 * Calls are `append` (of a value) and `read` (returns the whole list; no value means the empty list). `initial` is a
 * list of values.
 */
export function list(initial?: Json): Model<Sequence> {
  const model = sequenceModel(initial, {
    name,
    step,
    isObserver: (call, result) => call.f === 'read' || result?.mismatch === true,
    refuses: allowedCalls(name, { append: 'a value', read: undefined }, undefined, { read: listAnswer }),
  });
  return withType(
    { ...model, fromAnyState: () => withUnknownStart(model) },
    { ...listType(initial), source: { module: import.meta.url, make: list } },
  );
}

export function listType(initial?: Json): ObjectType {
  return {
    initial,
    monitors: [growingOrder('append-only-list', 'append')],
    explain: explainList,
    removable: callsOfOneValue,
    ...(isEmpty(initial) && { contradiction: growingContradiction('append') }),
  };
}

/** Until a read shows the whole list, only the values that were appended to its unknown start are known. */
interface ListEnd {
  readonly values: Sequence;
  readonly isWhole: boolean;
}

function withUnknownStart(model: Model<Sequence>): Model<ListEnd> {
  const empty = new Sequence();
  return {
    name,
    keyed: model.keyed,
    init: () => ({ values: empty, isWhole: false }),
    step({ values, isWhole }, call, result) {
      const seen = result?.value ?? [];
      if (isWhole || call.f !== 'read' || result === undefined || result.mismatch === true) {
        const next = step(values, call, result);
        return next.ok ? legal({ values: next.state, isWhole }) : next;
      }
      if (!Array.isArray(seen) || !hasAll(seen, values))
        return illegal(() => `it read ${canonicalJson(seen)} where the list was ${describeEnd(values)}`);
      return legal({ values: seen.reduce<Sequence>((start, one) => start.with(one), empty), isWhole: true });
    },
    key: ({ values, isWhole }) => 2 * values.number + Number(isWhole),
    describe: ({ values, isWhole }) => (isWhole ? model.describe(values) : describeEnd(values)),
    // A read determines the state, so the operations before it matter.
    isObserver: (call, result) => result === undefined && model.isObserver(call, result),
  };
}

function describeEnd(appended: Sequence): string {
  return `[${['…', ...appended.values().map(canonicalJson)].join()}]`;
}

function step(state: Sequence, call: Call, result: Result | undefined): Step<Sequence> {
  if (result?.mismatch === true) return legal(state);
  if (call.f === 'append' && call.value !== undefined) return legal(state.with(call.value));
  if (result === undefined || holds(state, result.value ?? [])) return legal(state);
  return illegal(
    () => `it read ${canonicalJson(result.value ?? [])} where the list was ${canonicalJson(state.values())}`,
  );
}

function holds(state: Sequence, seen: Json): boolean {
  if (!Array.isArray(seen) || seen.length !== state.size) return false;
  // Different lists usually differ at the end.
  for (let at = state; at.before !== undefined; at = at.before) {
    if (!sameValue(at.last, seen[at.size - 1] as Json)) return false;
  }
  return true;
}

/** Their order is left out, because a proof of a wrong order is clearer with both appends. */
function hasAll(seen: readonly Json[], appended: Sequence): boolean {
  const keys = new Set(seen.map(registerKey));
  return appended.values().every((value) => keys.has(registerKey(value)));
}
