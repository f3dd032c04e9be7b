// The model of a map whose calls read, write and compare-and-set several keys at once.

import type { Call, Result } from '../../history/operation.ts';
import { canonicalJson, type Json, sameValue } from '../../json.ts';
import { guidedBy } from '../../linearizability/guided/guided-search.ts';
import { illegal, legal, type Model, type Step } from '../../model.ts';
import { type ObjectType, withType } from '../../object-type.ts';
import { PersistentMap } from '../persistent-map.ts';
import { registerKey } from '../register/register-model.ts';
import { allowedCalls, refuseInitial } from '../unsupported-input.ts';
import { keysAsRegisters } from './each-key.ts';
import { accessOf } from './map-calls.ts';
import { MapGuide } from './map-guide.ts';
import { type Members, membersOf } from './map-members.ts';

/** By key, the `registerKey` of its value, which is never null. */
type MapState = PersistentMap<string | number>;

const name = 'map';

/**
 * Calls are `read` (of a list of keys; returns `{key: value}` without absent keys), `write` (of `{key: value}`,
 * atomically) and `cas` (of `{key: [from, to]}`, all or nothing; a mismatch returns the same as a read of these
 * keys). A key may be a number: 0 is the same as "0". Null means absent, so writing it deletes a key. `initial` is `{key: value}`.
 */
export function map(initial: Json = {}): Model<MapState> {
  const members = membersOf(initial);
  if (members === undefined) throw refuseInitial(name, initial, 'an object of keys and values');
  const start = withMembers(PersistentMap.empty(), members);
  const model: Model<MapState> = {
    name,
    keyed: false,
    init: () => start,
    step,
    key: (state) => state.number,
    describe,
    isObserver,
    parts: (call) => accessOf(call)?.keys ?? [],
    refuses: allowedCalls(
      name,
      {
        read: 'a list of keys',
        write: 'an object of keys and values',
        cas: 'an object of keys and pairs [from, to]',
      },
      (call) => accessOf(call) !== undefined,
      {
        read: { allowed: 'an object of keys and values', fits: (answer) => membersOf(answer) !== undefined },
      },
    ),
  };
  return withType(model, { ...mapType(initial), source: { module: import.meta.url, make: map } });
}

export function mapType(initial: Json = {}): ObjectType {
  return {
    initial,
    monitors: [guidedBy((subhistory) => new MapGuide(subhistory, initial))],
    projections: (operations) => keysAsRegisters(operations, initial),
  };
}

function describe(state: MapState): string {
  const members = state.sortedEntries().map(([key, value]) => `${JSON.stringify(key)}:${value}`);
  return `{${members.join(',')}}`;
}

function withMembers(state: MapState, members: Members): MapState {
  return members.reduce((after, [key, value]) => after.with(key, storedForm(value)), state);
}

function storedForm(value: Json): string | number | undefined {
  return value === null ? undefined : registerKey(value);
}

function step(state: MapState, call: Call, result: Result | undefined): Step<MapState> {
  const { keys, expected, written } = accessOf(call) ?? { keys: [], expected: [], written: [] };
  const isFailedCas = call.f === 'cas' && result?.mismatch === true;
  // A cas from null may create the key. Not every store allows that, so its failure proves nothing.
  const other = expected.find(
    ([key, from]) => state.get(key) !== storedForm(from) || (isFailedCas && from === null),
  );
  if (result === undefined && (call.f === 'read' || other !== undefined)) return legal(state);
  if (isFailedCas && other === undefined)
    return illegal(() => `its cas failed although the map was ${describe(state)}, as expected`);
  if (call.f === 'read' || isFailedCas) {
    const seen = result?.value ?? {};
    if (holds(state, keys, seen)) return legal(state);
    const subject = call.f === 'read' ? 'it read' : 'its cas found';
    return illegal(() => `${subject} ${canonicalJson(seen)} where the map was ${describe(state)}`);
  }
  if (other !== undefined) {
    const [key, from] = other;
    return illegal(
      () =>
        `its cas of ${JSON.stringify(key)} from ${canonicalJson(from)} succeeded where the map was ${describe(state)}`,
    );
  }
  if (result?.mismatch === true) return legal(state);
  return legal(withMembers(state, written));
}

/** Whether `seen` has the current values of these keys, and no others. */
function holds(state: MapState, keys: readonly string[], seen: Json): boolean {
  const members = membersOf(seen);
  const others = new Map(members);
  return (
    members?.every(([key]) => keys.includes(key)) === true &&
    keys.every((key) => state.get(key) === storedForm(others.get(key) ?? null))
  );
}

function isObserver(call: Call, result: Result | undefined): boolean {
  if (call.f === 'read' || result?.mismatch === true) return true;
  const { expected, written } = accessOf(call) ?? { expected: [], written: [] };
  return call.f === 'cas' && expected.every(([, from], at) => sameValue(from, written[at]?.[1]));
}
