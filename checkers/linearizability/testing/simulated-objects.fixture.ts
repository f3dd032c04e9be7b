// Simulations of the objects that the library has models for, with few values, so that calls of small histories
// interact. They are written independently of the models, which must accept their results.

import type { Call, Result } from '../../history/operation.ts';
import { type Json, sameValue } from '../../json.ts';
import type { Dice, SimulatedObject } from './random-model-history.fixture.ts';

type Make = (dice: Dice) => SimulatedObject;

const seen = (value: Json | undefined): Result => (value === undefined ? {} : { value });

function registerWith(functions: readonly string[]): Make {
  return (dice) => {
    let state: Json | undefined;
    const values = [1, 2, 3].slice(0, 1 + dice.below(3));
    return {
      call() {
        const f = dice.pick(functions);
        if (f === 'read') return { f };
        return { f, value: f === 'cas' ? [dice.pick(values), dice.pick(values)] : dice.pick(values) };
      },
      apply({ f, value }) {
        if (f === 'read') return seen(state);
        const [from, to] = f === 'cas' ? (value as [Json, Json]) : [state, value];
        if (from !== state) return { ...seen(state), mismatch: true };
        state = to;
        return {};
      },
      anyAnswer({ f }) {
        if (f === 'write') return {};
        if (f === 'cas' && dice.chance(0.5)) return {};
        const reported = dice.chance(0.1) ? {} : { value: dice.pick(values) };
        return f === 'cas' ? { ...reported, mismatch: true } : reported;
      },
    };
  };
}

/** Most cas operations that fail do not report the value found. */
function strictRegister(dice: Dice): SimulatedObject {
  const object = registerWith(['read', 'write', 'cas', 'cas'])(dice);
  const reportRate = dice.chance(0.7) ? 0 : dice.random();
  const silenced = (result: Result): Result =>
    result.mismatch !== true || dice.chance(reportRate) ? result : { mismatch: true, untold: true };
  return {
    call: object.call,
    apply: (call) => silenced(object.apply(call) as Result),
    anyAnswer: (call) => silenced(object.anyAnswer(call)),
  };
}

function versionedRegister(dice: Dice, increment = () => 1): SimulatedObject {
  let version = 0;
  let state: Json | undefined;
  const values = [1, 2];
  const reportRate = dice.random();
  const now = (): Result => (state === undefined ? {} : { value: [version, state] });
  const any = (): Result =>
    dice.chance(0.1) ? {} : { value: [1 + dice.below(Math.max(2, version)), dice.pick(values)] };
  return {
    call() {
      const f = dice.pick(['read', 'write', 'cas']);
      if (f === 'read') return { f };
      return { f, value: f === 'cas' ? [dice.pick(values), dice.pick(values)] : dice.pick(values) };
    },
    apply({ f, value }) {
      if (f === 'read') return now();
      const [from, to] = f === 'cas' ? (value as [Json, Json]) : [state, value];
      if (from !== state) return { ...now(), mismatch: true };
      version += increment();
      state = to;
      return dice.chance(reportRate) ? now() : {};
    },
    anyAnswer({ f, value }) {
      if (f === 'read') return any();
      if (f === 'cas' && dice.chance(0.4)) return { ...any(), mismatch: true };
      const to = (f === 'cas' ? (value as [Json, Json])[1] : value) as Json;
      return dice.chance(0.3) ? {} : { value: [1 + dice.below(version + 1), to] };
    },
  };
}

function kvAppend(dice: Dice): SimulatedObject {
  let state = '';
  return {
    call() {
      const f = dice.pick(['get', 'get', 'put', 'append']);
      return f === 'get' ? { f } : { f, value: dice.pick(['a', 'b', '']) };
    },
    apply({ f, value }) {
      if (f === 'get') return { value: state };
      state = f === 'put' ? (value as string) : state + (value as string);
      return {};
    },
    anyAnswer: ({ f }) => (f === 'get' ? { value: dice.pick(['', 'a', 'b', 'ab', 'ba', state]) } : {}),
  };
}

function map(dice: Dice): SimulatedObject {
  const state = new Map<string, Json>();
  const keys = ['a', 'b', 'c', 'd'].slice(0, 1 + dice.below(4));
  const several = dice.random() * 0.5;
  const some = (): string[] => {
    const one = dice.pick(keys);
    const other = dice.pick(keys);
    return other === one || !dice.chance(several) ? [one] : [one, other];
  };
  const of = (names: readonly string[], value: (key: string) => Json | undefined): Json =>
    Object.fromEntries(names.flatMap((key) => (value(key) === undefined ? [] : [[key, value(key) as Json]])));
  const number = (): Json => 1 + dice.below(2);
  const namesIn = ({ value }: Call): string[] =>
    Array.isArray(value) ? (value as string[]) : Object.keys(value as object);
  return {
    call() {
      const f = dice.pick(['read', 'read', 'write', 'cas']);
      const names = some();
      if (f === 'read') return { f, value: names };
      const members = names.map((key) => [key, f === 'cas' ? [number(), number()] : number()]);
      return { f, value: Object.fromEntries(members) as Json };
    },
    apply(call) {
      const names = namesIn(call);
      const found = of(names, (key) => state.get(key));
      if (call.f === 'read') return { value: found };
      const members = Object.entries(call.value as { [key: string]: Json });
      if (call.f === 'cas') {
        if (members.some(([key, pair]) => !sameValue(state.get(key), (pair as [Json, Json])[0]))) {
          return { value: found, mismatch: true };
        }
      }
      for (const [key, value] of members)
        state.set(key, call.f === 'cas' ? (value as [Json, Json])[1] : value);
      return {};
    },
    anyAnswer(call) {
      const answers = new Map(namesIn(call).map((key) => [key, dice.chance(0.2) ? undefined : number()]));
      const reported = { value: of([...answers.keys()], (key) => answers.get(key)) };
      if (call.f === 'read') return reported;
      return call.f === 'cas' && dice.chance(0.5) ? { ...reported, mismatch: true } : {};
    },
  };
}

function lock(isFenced: boolean): Make {
  return (dice) => {
    const isNamed = dice.chance(0.6);
    let holder: Json | undefined = 'free';
    let token = 0;
    const acquired = new Set<number>();
    return {
      call(process) {
        // Usually the process that called acquire also calls release.
        const f = acquired.has(process) !== dice.chance(0.15) ? 'release' : 'acquire';
        if (f === 'acquire') acquired.add(process);
        else acquired.delete(process);
        return isNamed ? { f, value: `p${process}` } : { f };
      },
      apply({ f, value }) {
        if (f === 'acquire') {
          if (holder !== 'free') return undefined;
          holder = value;
          token += 1 + dice.below(2);
          return isFenced && dice.chance(0.8) ? { value: token } : {};
        }
        if (holder === 'free' || holder !== value) return undefined;
        holder = 'free';
        return {};
      },
      anyAnswer: ({ f }) =>
        f === 'acquire' && isFenced && dice.chance(0.9) ? { value: 1 + dice.below(token + 2) } : {},
    };
  };
}

function counter(dice: Dice): SimulatedObject {
  let state = 0;
  const reportRate = dice.random();
  return {
    call() {
      if (dice.chance(0.4)) return { f: 'read' };
      if (dice.chance(0.2)) return { f: dice.pick(['increment', 'decrement']) };
      return { f: 'add', value: dice.pick([-1, 0, 1, 1, 2]) };
    },
    apply({ f, value }) {
      if (f === 'read') return { value: state };
      state += f === 'add' ? (value as number) : f === 'increment' ? 1 : -1;
      return dice.chance(reportRate) ? { value: state } : {};
    },
    anyAnswer: ({ f }) =>
      f !== 'read' && !dice.chance(reportRate) ? {} : { value: state + dice.below(5) - 2 },
  };
}

function set(dice: Dice): SimulatedObject {
  const state = new Set<Json>();
  const elements = [1, 'x', 3].slice(0, 1 + dice.below(3));
  const wholeReads = dice.chance(0.5) ? 0 : dice.random() * 0.5;
  const reportRate = dice.random();
  return {
    call: () =>
      dice.chance(wholeReads)
        ? { f: 'read' }
        : { f: dice.pick(['add', 'remove', 'contains']), value: dice.pick(elements) },
    apply({ f, value }) {
      if (f === 'read') return { value: [...state].reverse() };
      const element = value as Json;
      const isIn = state.has(element);
      if (f === 'contains') return { value: isIn };
      if (f === 'add') state.add(element);
      else state.delete(element);
      return dice.chance(reportRate) ? { value: isIn === (f === 'remove') } : {};
    },
    anyAnswer({ f }) {
      if (f === 'read') return { value: elements.filter(() => dice.chance(0.5)) };
      return f !== 'contains' && !dice.chance(reportRate) ? {} : { value: dice.chance(0.5) };
    },
  };
}

/** A sequence of values. `take` removes one value from the appropriate end. */
function sequence(put: string, get: string, take: (values: Json[]) => Json | undefined): Make {
  return (dice) => {
    const state: Json[] = [];
    const isUnique = dice.chance(0.5);
    let last = 0;
    return {
      call: () => (dice.chance(0.5) ? { f: get } : { f: put, value: isUnique ? ++last : 1 + dice.below(2) }),
      apply({ f, value }) {
        if (f === get) return seen(take(state));
        state.push(value as Json);
        return {};
      },
      anyAnswer({ f }) {
        if (f === put || dice.chance(0.2)) return {};
        return { value: 1 + dice.below(isUnique ? Math.max(1, last) : 2) };
      },
    };
  };
}

function list(dice: Dice): SimulatedObject {
  const state: Json[] = [];
  const values = [1, 2, 3];
  return {
    call: () => (dice.chance(0.6) ? { f: 'read' } : { f: 'append', value: dice.pick(values) }),
    apply({ f, value }) {
      if (f === 'read') return { value: [...state] };
      state.push(value as Json);
      return {};
    },
    anyAnswer({ f }) {
      if (f === 'append') return {};
      const cut = state.slice(0, dice.below(state.length + 1));
      return dice.chance(0.3) ? { value: [...cut, dice.pick(values)] } : { value: cut };
    },
  };
}

/** The simulations by name of the model. */
export const simulatedObjects: Readonly<Record<string, Make>> = {
  register: registerWith(['read', 'write']),
  'cas-register': registerWith(['read', 'write', 'cas']),
  'weak-cas-register': registerWith(['read', 'write', 'cas']),
  'strict-cas-register': strictRegister,
  'versioned-register': versionedRegister,
  'revision-register': (dice) => versionedRegister(dice, () => 1 + dice.below(3)),
  'kv-append': kvAppend,
  map,
  mutex: lock(false),
  'fenced-lock': lock(true),
  counter,
  set,
  queue: sequence('enqueue', 'dequeue', (values) => values.shift()),
  stack: sequence('push', 'pop', (values) => values.pop()),
  list,
};
