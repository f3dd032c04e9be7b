import type { Call, Result } from '../../history/operation.ts';
import { canonicalJson, type Json } from '../../json.ts';
import { illegal, legal, type Model, type Step } from '../../model.ts';
import { type ObjectType, withType } from '../../object-type.ts';
import { readableJson } from '../../readable-json.ts';
import { explainSet } from '../explain-collected-values.ts';
import { growingContradiction } from '../growing/contradiction.ts';
import { growingOrder } from '../growing/growing-order.ts';
import { PersistentMap } from '../persistent-map.ts';
import { registerKey } from '../register/register-model.ts';
import { callsOfOneValue } from '../removable-together.ts';
import { allowedCalls, initialArray, isEmpty } from '../unsupported-input.ts';
import { elementsRead, listAnswer } from './elements-read.ts';

interface SetState {
  /** By the `registerKey` of an element, whether it is in the set. */
  readonly known: PersistentMap<boolean>;
  /** Whether any other elements are unknown. If not, they are not in the set, and `known` has only those that are. */
  readonly isPartial: boolean;
}

const name = 'set';

/**
 * Calls are `add` and `remove` (of an element; `true` or `false` means whether the set changed, any other value is
 * ignored), `contains` (of an element; returns `true` or `false`) and `read` (returns all elements in any order; no
 * value means the empty set). `initial` is a list of elements.
 */
export function set(initial?: Json): Model<SetState> {
  const empty = PersistentMap.empty<boolean>();
  const start = withElements(empty, initialArray(name, initial));
  const model: Model<SetState> = {
    name,
    keyed: true,
    init: () => start,
    step,
    key: ({ known, isPartial }) => 2 * known.number + Number(isPartial),
    describe,
    isObserver,
    parts: (call) => (call.f === 'read' ? undefined : [canonicalJson(call.value ?? null)]),
    refuses: allowedCalls(
      name,
      { add: 'a value', remove: 'a value', contains: 'a value', read: undefined },
      undefined,
      { read: listAnswer },
    ),
  };
  const fromAnyState = (): Model<SetState> => ({
    ...model,
    init: () => ({ known: empty, isPartial: true }),
    // A result can determine whether an element was in the set, so the operations before it matter.
    isObserver: (call, result) => result === undefined && isObserver(call, result),
  });
  return withType(
    { ...model, fromAnyState },
    { ...setType(initial), source: { module: import.meta.url, make: set } },
  );
}

export function setType(initial?: Json): ObjectType {
  return {
    initial,
    monitors: [growingOrder('growing-set', 'add')],
    explain: explainSet,
    ...(isEmpty(initial) ? { removable: callsOfOneValue, contradiction: growingContradiction('add') } : {}),
  };
}

function withElements(known: SetState['known'], elements: readonly Json[]): SetState {
  const all = elements.reduce<SetState['known']>(
    (after, element) => after.with(registerKey(element), true),
    known,
  );
  return { known: all, isPartial: false };
}

function describe({ known, isPartial }: SetState): string {
  const texts = known.sortedEntries().map(([text, isIn]) => (isIn ? text : `not ${text}`));
  return `{${[...texts, ...(isPartial ? ['…'] : [])].join(', ')}}`;
}

function step(state: SetState, { f, value }: Call, result: Result | undefined): Step<SetState> {
  const seen = result?.value;
  if (result?.mismatch === true || (f === 'read' && result === undefined)) return legal(state);
  if (f === 'read') {
    const read = readFrom(state, seen ?? []);
    return read === undefined
      ? illegal(() => `it read ${textOf(seen)} where the set was ${describe(state)}`)
      : legal(read);
  }
  const { known, isPartial } = state;
  const text = registerKey(value ?? null);
  // If the result does not show whether an unknown element was in the set, both cases lead to the same state.
  const isIn = known.get(text) ?? (isPartial && seen === (f !== 'add'));
  const changes = isIn === (f === 'remove');
  const was = isIn ? 'was in it' : 'was not in it';
  if (f === 'contains' && result !== undefined && seen !== isIn)
    return illegal(() => `it returned ${textOf(seen)} for ${text}, which ${was}`);
  if (f !== 'contains' && typeof seen === 'boolean' && seen !== changes)
    return illegal(() => `its ${f} returned ${textOf(seen)} where ${text} ${was}`);
  const isInAfter = f === 'contains' ? isIn : f === 'add';
  const after = known.with(text, isInAfter || isPartial ? isInAfter : undefined);
  return legal(after === known ? state : { known: after, isPartial });
}

/** The set that was read; undefined if the state does not allow that. */
function readFrom(state: SetState, seen: Json): SetState | undefined {
  const { known, isPartial } = state;
  const elements = elementsRead(seen);
  if (elements === undefined || (!isPartial && elements.length !== known.size)) return undefined;
  const keys = new Set(elements.map(registerKey));
  if (keys.size !== elements.length) return undefined;
  const entries = known.entries();
  if (entries.some(([key, isIn]) => isIn !== keys.has(key))) return undefined;
  if (!isPartial) return state;
  const present = entries.reduce((after, [key, isIn]) => (isIn ? after : after.with(key, undefined)), known);
  return withElements(present, elements);
}

function textOf(value: Json | undefined): string {
  return value === undefined ? 'nothing' : readableJson(value);
}

/** An add or remove that returned `false` did not change the set. */
function isObserver({ f }: Call, result: Result | undefined): boolean {
  return f === 'read' || f === 'contains' || result?.mismatch === true || result?.value === false;
}
