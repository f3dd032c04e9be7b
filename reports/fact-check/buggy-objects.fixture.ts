// The objects of the workloads as small state machines, for generated histories.

import type { Json } from '../../checkers/json.ts';
import type { BuiltInChecker } from '../../checkers/registry.ts';

export interface Request {
  readonly f: string;
  readonly value?: Json;
}

export interface Draw {
  /** An integer below `limit`. */
  readonly below: (limit: number) => number;
  /** A positive integer that no other call of the history uses. */
  readonly unique: () => number;
  readonly process: number;
}

/** `refused`: the call fails without an effect. `found`: the value that a refused cas saw. */
export interface Response {
  readonly result?: Json | undefined;
  readonly refused?: true;
  readonly found?: { readonly value?: Json };
}

export interface ObjectUnderTest<State = unknown> {
  readonly checkers: readonly BuiltInChecker[];
  /** Absent: all calls use one object without a key. */
  readonly keys?: readonly string[];
  /** Made before all others. */
  readonly setUp?: Request;
  initial(): State;
  draw(random: Draw, state: State): Request;
  /** Changes `state` in place. */
  apply(state: State, request: Request): Response;
}

const define = <State>(object: ObjectUnderTest<State>): ObjectUnderTest => object;
const keys = ['a', 'b'];
const read = { f: 'read' };
const linearizable = (model: string): BuiltInChecker => ({ checker: 'linearizable', model });
const causal = (model: string): BuiltInChecker => ({ checker: 'consistency', model, level: 'causal' });
const readAfterWrite = (model: string): BuiltInChecker => ({
  checker: 'consistency',
  model,
  level: 'read-after-write',
});

function register(checkers: readonly BuiltInChecker[], nextValue: (random: Draw) => number): ObjectUnderTest {
  return define<{ value?: Json }>({
    checkers,
    keys,
    initial: () => ({}),
    draw: (random, { value = 0 }) =>
      [
        read,
        read,
        { f: 'write', value: nextValue(random) },
        { f: 'cas', value: [value, nextValue(random) + 1000] },
      ][random.below(4)] ?? read,
    apply(state, { f, value = null }) {
      if (f === 'read') return { result: state.value };
      const [from, to = null] = f === 'cas' ? (value as readonly Json[]) : [state.value, value];
      if (from !== state.value) return { refused: true, found: { ...state } };
      state.value = to;
      return {};
    },
  });
}

const deletedRegister = define<{ value?: Json | undefined }>({
  checkers: [linearizable('register'), readAfterWrite('register')],
  keys,
  initial: () => ({}),
  // Writes and deletes take turns, so that a stale value has usually been deleted.
  draw({ below, unique }, { value }) {
    if (below(3) > 0) return read;
    return value === undefined ? { f: 'write', value: unique() } : { f: 'delete' };
  },
  apply(state, { f, value }) {
    if (f === 'read') return { result: state.value };
    state.value = value;
    return {};
  },
});

/** Like the workload's ordinary keys, with more deletes. */
const oftenDeletedRegister = define<{ value?: Json | undefined }>({
  checkers: [linearizable('cas-register'), readAfterWrite('cas-register')],
  keys,
  initial: () => ({}),
  draw: ({ below, unique }, { value = 0 }) =>
    [{ f: 'write', value: unique() }, { f: 'cas', value: [value, unique()] }, { f: 'delete' }][below(6)] ??
    read,
  apply(state, { f, value }) {
    if (f === 'read') return { result: state.value };
    const [from, to] = f === 'cas' ? (value as readonly Json[]) : [state.value, value];
    if (from !== state.value)
      return { refused: true, found: state.value === undefined ? {} : { value: state.value } };
    state.value = to;
    return {};
  },
});

/** `take` removes and returns an element; without it, reads return all of them. */
function collection(checkers: readonly BuiltInChecker[], put: string, take?: string): ObjectUnderTest {
  return define<Json[]>({
    checkers,
    keys,
    initial: () => [],
    draw: ({ below, unique }) => (below(2) === 0 ? { f: put, value: unique() } : { f: take ?? 'read' }),
    apply(state, { f, value = null }) {
      if (f === 'read') return { result: [...state] };
      if (f !== put) return { result: f === 'pop' ? state.pop() : state.shift() };
      state.push(value);
      return {};
    },
  });
}

const counter = define<{ count: number }>({
  checkers: [
    { checker: 'counter' },
    linearizable('counter'),
    { checker: 'consistency', model: 'counter', level: 'eventual' },
  ],
  keys,
  initial: () => ({ count: 0 }),
  draw: ({ below }) => (below(2) === 0 ? { f: 'add', value: 2 + below(4) } : read),
  apply(state, { f, value }) {
    if (f === 'read') return { result: state.count };
    state.count += Number(value);
    return {};
  },
});

const lock = define<{ owner: Json; token: number }>({
  checkers: [linearizable('fenced-lock')],
  keys: ['a'],
  initial: () => ({ owner: null, token: 100 }),
  draw: ({ process, below }, { owner }) => ({
    f: owner === `c${process}` || below(8) === 0 ? 'release' : 'acquire',
    value: `c${process}`,
  }),
  apply(state, { f, value = null }) {
    if (state.owner !== (f === 'acquire' ? null : value)) return { refused: true };
    state.owner = f === 'acquire' ? value : null;
    return f === 'acquire' ? { result: ++state.token } : {};
  },
});

const fencing = define<{ token: number; newest: number }>({
  checkers: [{ checker: 'fencing' }],
  keys: ['a'],
  initial: () => ({ token: 100, newest: 0 }),
  draw: ({ below, process }, { token }) =>
    below(3) === 0 ? { f: 'acquire', value: `c${process}` } : { f: 'put', value: token - below(3) },
  apply(state, { f, value }) {
    if (f === 'acquire') return { result: ++state.token };
    if (Number(value) < state.newest) return { refused: true };
    state.newest = Number(value);
    return {};
  },
});

const bank = define<Record<string, number>>({
  checkers: [{ checker: 'bank' }],
  keys: ['bank'],
  setUp: { f: 'open', value: { a: 10, b: 10 } },
  initial: () => ({ a: 10, b: 10 }),
  draw({ below }) {
    const [from, to] = below(2) === 0 ? ['a', 'b'] : ['b', 'a'];
    return below(2) === 0 ? read : { f: 'transfer', value: { from, to, amount: 1 + below(5) } };
  },
  apply(state, { f, value }) {
    if (f !== 'transfer') return f === 'read' ? { result: { ...state } } : {};
    const { from, to, amount } = value as { from: string; to: string; amount: number };
    state[from] = (state[from] ?? 0) - amount;
    // Every transfer of 5 loses its second half.
    if (amount < 5) state[to] = (state[to] ?? 0) + amount;
    return {};
  },
});

const ids = define<{ last: number }>({
  checkers: [{ checker: 'ids' }],
  initial: () => ({ last: 0 }),
  draw: () => ({ f: 'generate' }),
  apply: (state) => ({ result: ++state.last }),
});

const echo = define<null>({
  checkers: [{ checker: 'echo' }],
  initial: () => null,
  draw: ({ unique }) => ({ f: 'echo', value: unique() }),
  apply: (_, { value }) => ({ result: value }),
});

const log = define<Json[]>({
  checkers: [{ checker: 'log' }],
  keys,
  initial: () => [],
  draw: ({ below, unique }, { length }) =>
    below(2) === 0 ? { f: 'send', value: 100 + unique() } : { f: 'poll', value: below(length + 1) },
  apply(state, { f, value = null }) {
    if (f === 'send') return { result: state.push(value) - 1 };
    return {
      result: state.map((record, offset) => [offset, record]).slice(Number(value), Number(value) + 4),
    };
  },
});

function transactions(write: 'append' | 'w'): ObjectUnderTest {
  return define<Record<string, Json[]>>({
    checkers: [{ checker: 'transactions' }],
    initial: () => ({ x: [], y: [], z: [] }),
    draw({ below, unique }) {
      const step = (): Json =>
        below(2) === 0 ? ['r', 'xyz'.charAt(below(3)), null] : [write, 'xyz'.charAt(below(3)), unique()];
      return { f: 'txn', value: Array.from({ length: 1 + below(3) }, step) };
    },
    apply(state, { value }) {
      const result = (value as readonly (readonly [string, string, Json])[]).map(([f, key, element]) => {
        const list = state[key] ?? [];
        if (f === 'r') return [f, key, write === 'w' ? (list.at(-1) ?? null) : [...list]];
        list.push(element);
        return [f, key, element];
      });
      return { result };
    },
  });
}

export const objects: Readonly<Record<string, ObjectUnderTest>> = {
  'register with deletes': deletedRegister,
  'register with deletes and cas': oftenDeletedRegister,
  register: register(
    [linearizable('cas-register'), causal('cas-register'), readAfterWrite('cas-register')],
    ({ unique }) => unique(),
  ),
  'register with repeated values': register(
    [linearizable('cas-register'), readAfterWrite('cas-register')],
    ({ below }) => 1 + below(4),
  ),
  set: collection(
    [
      { checker: 'set' },
      linearizable('set'),
      readAfterWrite('set'),
      { checker: 'consistency', model: 'set', level: 'eventual' },
    ],
    'add',
  ),
  list: collection([linearizable('list'), causal('list')], 'append'),
  queue: collection([{ checker: 'queue' }, linearizable('queue')], 'enqueue', 'dequeue'),
  stack: collection([linearizable('stack')], 'push', 'pop'),
  counter,
  lock,
  fencing,
  bank,
  ids,
  echo,
  log,
  append: transactions('append'),
  wr: transactions('w'),
};
