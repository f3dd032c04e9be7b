import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { History, type NewOp } from '../history/history.ts';
import { illegal, legal } from '../model.ts';
import { checkModel } from '../model-test/check-model.ts';
import { OnlineChecker } from '../online/online-checker.ts';
import { check } from './check-custom.ts';
import type { CustomModel } from './complete-model.ts';

type Event = Omit<NewOp, 'time' | 'type' | 'process'>;

/** Calls one after another, each with the members that its completion adds. */
const sequential = (...calls: readonly (readonly [Event, Partial<Event>?])[]): History =>
  History.of(
    calls.flatMap(([call, completion], time): NewOp[] => [
      { time, type: 'invoke', process: 0, ...call },
      { time, type: 'ok', process: 0, ...call, ...completion },
    ]),
  );
const write = (value: number, key = 'a') => [{ f: 'write', key, value }] as const;
const read = (value: number, key = 'a') => [{ f: 'read', key }, { value }] as const;
const checked = <State>(history: History, model: CustomModel<State>) => check(history, model, budget({}));

const cell: CustomModel<unknown> = {
  init: () => 0,
  step(state, call, result) {
    if (call.f === 'write') return legal(call.value);
    return result === undefined || result.value === state
      ? legal(state)
      : illegal(() => `it held ${JSON.stringify(state)}`);
  },
};

/** A write may be lost, but the next read shows whether it was. */
const lossy: CustomModel<unknown> = {
  init: () => 0,
  step(state, call, result) {
    if (call.f === 'write') return [legal(state), legal(call.value)];
    return result === undefined || result.value === state ? [legal(state)] : [];
  },
};

describe('a model with only init and step', () => {
  const twoKeys = sequential(write(1), read(0, 'b'));

  it('gets a verdict on several keys only if it is the same with and without `keyed`', async () => {
    expect(await checked(twoKeys, cell)).toEqual({
      validity: 'unknown',
      summary: expect.stringContaining('valid with keyed: true, and invalid with keyed: false'),
    });
    expect((await checked(twoKeys, { ...cell, keyed: true })).validity).toBe('valid');
    expect((await checked(twoKeys, { ...cell, keyed: false })).validity).toBe('invalid');
    expect((await checked(sequential(write(1), read(1, 'b')), cell)).validity).toBe('unknown');
    expect((await checked(sequential(write(1), read(2, 'b')), cell)).validity).toBe('invalid');
    expect((await checked(sequential(read(0), read(0, 'b')), cell)).validity).toBe('valid');
  });

  it('is unknown online once there is a second key', () => {
    const online = new OnlineChecker(cell);
    for (const op of sequential(write(1), read(1, 'b'))) online.append(op);
    expect(online.finish()).toMatchObject({
      validity: 'unknown',
      sentence: expect.stringContaining('keyed'),
    });
  });

  it('works online and in checkModel', () => {
    const online = new OnlineChecker(cell);
    for (const op of sequential(write(1), read(2))) online.append(op);
    expect(online.finish().validity).toBe('invalid');
    const calls = [{ f: 'read' }, { f: 'write', value: 1 }];
    expect([cell, lossy].flatMap((model) => checkModel(model, { calls }))).toEqual([]);
  });

  it('may be an instance with private members and a Map as its state', async () => {
    class Cells {
      readonly keyed = false;
      readonly #empty = new Map<unknown, unknown>();
      init = () => this.#empty;
      step(state: Map<unknown, unknown>, ...[call, result]: [Event, { value?: unknown } | undefined]) {
        if (call.f === 'write') return legal(new Map(state).set(call.key, call.value));
        return result?.value === (state.get(call.key) ?? this.#empty.size)
          ? legal(state)
          : illegal(() => 'no');
      }
    }
    expect((await checked(sequential(write(1), read(1), read(0, 'b')), new Cells())).validity).toBe('valid');
    expect((await checked(sequential(write(1), read(0)), new Cells())).validity).toBe('invalid');
  });

  it('searches no longer for a field that it does not read', async () => {
    const stepsWith = async (extOf: (process: number) => Pick<Event, 'ext'>): Promise<number> => {
      const adds = Array.from(
        { length: 10 },
        (_, n): NewOp => ({ time: 0, type: 'invoke', process: n + 1, f: 'add', key: 'a', ...extOf(n) }),
      );
      const reads = Array.from(sequential(read(5), read(4)), (op) => ({
        ...op,
        index: op.index + adds.length,
      }));
      let steps = 0;
      const { validity } = await checked(History.of([...adds, ...reads]), {
        init: () => 0,
        step(count: number, { f }, result) {
          steps++;
          if (f === 'add') return legal(count + 1);
          return result === undefined || result.value === count ? legal(count) : [];
        },
      });
      expect(validity).toBe('invalid');
      return steps;
    };
    expect(await stepsWith((id) => ({ ext: { id } }))).toBe(await stepsWith(() => ({})));
  });

  it('gets the extra fields of both events', async () => {
    const seen: unknown[] = [];
    const history = sequential([{ f: 'cas', ext: { old: 1 } }, { ext: { revision: 2, mismatch: true } }]);
    await checked(history, {
      init: () => 0,
      step(state, call, result) {
        seen.push([call, result]);
        return legal(state);
      },
    });
    expect(seen).toContainEqual([{ f: 'cas', old: 1 }, { revision: 2 }]);
  });
});

describe('a nondeterministic model', () => {
  it.each([
    [[write(1), read(0)], 'valid'],
    [[write(1), write(2), read(1), read(1)], 'valid'],
    [[write(1), read(0), read(1)], 'invalid'],
    [[write(1), read(2)], 'invalid'],
  ])('finds %j %s', async (calls, validity) => {
    expect((await checked(sequential(...calls), lossy)).validity).toBe(validity);
  });

  it('may declare observers, unless they lead to a new state', () => {
    const calls = [{ f: 'read' }, { f: 'write', value: 1 }];
    const results = () => [{ value: 0 }, { value: 1 }];
    const problemsWith = (f: string) =>
      checkModel({ ...lossy, isObserver: (call) => call.f === f }, { calls, results });
    expect(problemsWith('read')).toEqual([]);
    expect(JSON.stringify(problemsWith('write'))).toContain('is declared an observer');
  });

  it('may have several initial states', async () => {
    const model = { initialStates: () => [1, 2], step: cell.step.bind(cell) };
    expect((await checked(sequential(read(2), read(2)), model)).validity).toBe('valid');
    expect((await checked(sequential(read(2), read(1)), model)).validity).toBe('invalid');
  });
});

it.each<[string, () => unknown, (state: never) => unknown]>([
  ['step changed its state', () => [], (state: number[]) => legal(state.push(1) && state)],
  [
    'step changed its state',
    () => ({ all: new Set() }),
    (state: { all: Set<number> }) => legal({ all: state.all.add(1) }),
  ],
  ['step returned no step', () => 0, (state) => [true, state]],
  ['step returned no step', () => 0, () => {}],
  ['step threw for write', () => null, (state: number[]) => state.length],
  ['add a function key', () => new Date(0), legal],
])('a broken model is an error: %s', async (message, init, step) => {
  const model = { init, step } as CustomModel<unknown>;
  await expect(checked(sequential(write(1)), model)).rejects.toMatchObject({
    name: 'ModelError',
    message: expect.stringContaining(message),
  });
});
