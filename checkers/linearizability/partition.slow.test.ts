// Splitting a history directly from its columns must give the same result as splitting its operations.

import { describe, expect, it } from 'vitest';
import { History, type NewOp } from '../history/history.ts';
import type { Json } from '../json.ts';
import type { Model } from '../model.ts';
import { casRegister } from '../objects/register/cas-register-model.ts';
import { type RegisterState, register } from '../objects/register/register-model.ts';
import { type Partition, partition, partitionOperations } from './partition.ts';
import { type Moves, movesOf } from './subhistory.ts';
import { scripted } from './testing/history-script.fixture.ts';
import { randomNumbers } from './testing/random-history.fixture.ts';

const splitColumns = <State>(history: History, model: Model<State>): Partition<State> | undefined =>
  model.type?.partition?.(history, model);

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 40_000_000);

/** Number of histories for each model. */
const histories = process.env['FAULTLINE_LONG'] === undefined ? 400 : 20_000;

const values: Json[] = [null, 0, 1, 2, -3, 2 ** 31, 2 ** 40, 1.5, '1', '', 'x', [1, 2], { a: 1, b: [null] }];

/**
 * A random history with everything that a register history can contain: keys, nemesis ops, all outcomes, and values
 * of every type.
 */
function drawn(seed: number, functions: readonly string[]): History {
  const random = randomNumbers(seed);
  const integer = (bound: number): number => Math.floor(random() * bound);
  const pick = <T>(from: readonly T[]): T => from[integer(from.length)] as T;
  const keys = [undefined, 'a', 'b', 'c'].slice(0, 1 + integer(4));
  const some = values.slice(integer(6), 6 + integer(8));
  const open = new Map<number, Omit<NewOp, 'time'>>();
  const ops: Omit<NewOp, 'time'>[] = [];
  let processes = 4;
  for (let i = 0; i < 40; i++) {
    if (random() < 0.05) ops.push({ process: 'nemesis', type: 'info', f: 'cut' });
    const process = processes - 1 - integer(4);
    const call = open.get(process);
    if (call === undefined) {
      const f = pick(functions);
      const key = pick(keys);
      const value = f === 'read' ? undefined : f === 'cas' ? [pick(some), pick(some)] : pick(some);
      const asked = { process, f, ...(key === undefined ? {} : { key }) };
      open.set(process, { ...asked, type: 'invoke', ...(value === undefined ? {} : { value }) });
      ops.push(open.get(process) as NewOp);
      continue;
    }
    open.delete(process);
    const type = pick(['ok', 'ok', 'fail', 'info'] as const);
    const { value: _, ...rest } = call;
    const told = random() < 0.2 ? {} : { value: pick(some) };
    const found = type === 'fail' && random() < 0.6 ? { found: told } : {};
    if (type === 'info') processes = Math.max(processes, process + 5);
    ops.push({ ...(call.f === 'read' && type === 'ok' ? { ...rest, ...told } : rest), type, ...found });
  }
  return History.of(ops.map((op, index) => ({ ...op, time: index })));
}

/** Renumbers the states in the order of their appearance, so that equivalent numberings become equal. */
function renamed({ needs, leaves, invoked, completed, states }: Moves): unknown {
  const numbers = new Map([[0, 0]]);
  const number = (state: number): number => {
    if (state === -1) return state;
    numbers.set(state, numbers.get(state) ?? numbers.size);
    return numbers.get(state) as number;
  };
  const named = Array.from(needs, (state, row) => [number(state), number(leaves[row] ?? -1)]);
  expect(Math.max(0, ...numbers.keys())).toBeLessThan(states);
  return { named, invoked: [...invoked], completed: [...completed] };
}

/** The order of the subhistories has no meaning. */
function sortedByKey(partition: Partition<RegisterState> | undefined): Partition<RegisterState> {
  if (partition === undefined) throw new Error('not read off the columns');
  const subhistories = partition.subhistories.toSorted((a, b) => ((a.key ?? '') < (b.key ?? '') ? -1 : 1));
  return { ...partition, subhistories };
}

describe('a history split by key', () => {
  it.each([
    ['a register', register(), ['read', 'write']],
    ['a register of 1', register(1), ['read', 'write']],
    ['a cas-register', casRegister(), ['read', 'write', 'cas']],
    ['a cas-register of a list', casRegister([1, 2]), ['read', 'write', 'cas']],
    [
      'one register without keys',
      { ...casRegister(), keyed: false, type: casRegister().type },
      ['read', 'write', 'cas'],
    ],
  ] as [string, Model<RegisterState>, string[]][])(
    'is the same from columns and from operations: %s',
    (_, model, fs) => {
      for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
        const history = drawn(seed, fs);
        const byColumns = sortedByKey(splitColumns(history, model));
        const byObjects = sortedByKey(
          partitionOperations(history.operations(), model) as Partition<RegisterState>,
        );
        const where = `seed ${seed}`;
        expect({ ...byColumns, subhistories: 0 }, where).toEqual({ ...byObjects, subhistories: 0 });
        expect(
          byColumns.subhistories.map(({ key, size }) => ({ key, size })),
          where,
        ).toEqual(byObjects.subhistories.map(({ key, size }) => ({ key, size })));
        for (const [i, subhistory] of byColumns.subhistories.entries()) {
          const other = byObjects.subhistories[i];
          const moves = subhistory.moves();
          if (moves === undefined || other === undefined) throw new Error(where);
          expect(subhistory.operation(0), where).toEqual(other.operation(0));
          expect(subhistory.operations(), where).toEqual(other.operations());
          expect(renamed(moves), where).toEqual(renamed(movesOf(model, other.operations()) as Moves));
        }
      }
    },
  );

  it('is split from its operations if the model was changed, or if it does not support a call', () => {
    const history = scripted('0 invoke write 1\n0 ok write 1');
    expect(splitColumns(history, casRegister())).toBeDefined();
    const model = register();
    expect(splitColumns(history, { ...model, step: (...args) => model.step(...args) })).toBeUndefined();
    expect(partition(history, { ...register(), refuses: () => 'no' })).toEqual({
      refusal: 'cannot be checked: operation 0 is write, but no',
    });
    for (const script of ['0 invoke cas [1,2]', '0 invoke write', '0 invoke append 1']) {
      expect(splitColumns(scripted(script), register()), script).toBeUndefined();
      expect(partition(scripted(script), register()), script).toHaveProperty('refusal');
    }
    expect(splitColumns(scripted('0 invoke cas [1,2,3]'), casRegister())).toBeUndefined();
  });
});
