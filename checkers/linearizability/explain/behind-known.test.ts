import { expect, it } from 'vitest';
import { type Budget, budget } from '../../checker.ts';
import { done, fail, invoke, ok, type ScriptedOp, scripted } from '../../history/scripted-history.fixture.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { builtInChecker } from '../../registry.ts';
import { checkSubhistory } from '../check-subhistory.ts';
import { subhistoryOf } from '../subhistory.ts';
import { violationBehind } from './behind-known.ts';

const read = (value: number) => [invoke(1, 'read'), ok(1, 'read', value)];
const staleRead = (value: number) => [...done(0, 'write', value), ...read(value - 1), ...read(value)];

/** Eight keys have three stale reads each, and the last key ends with `ending`. */
async function kindsOf(ending: ScriptedOp[], known: string[]) {
  const ops = [1, 2, 3, 4, 5, 6, 7, 8].flatMap((n) =>
    [...done(0, 'write', 1), ...[2, 3, 4].flatMap(staleRead), ...(n === 8 ? ending : [])].map((op) => ({
      ...op,
      key: `k${n}`,
    })),
  );
  const checker = builtInChecker({ checker: 'linearizable', model: 'register' }, { known });
  const result = await checker?.check(scripted(...ops), budget({}));
  return [...new Set(result?.counterexamples?.map(({ shape }) => shape))];
}

it('finds a value that nobody wrote behind known stale reads', async () => {
  expect(await kindsOf(read(99), [])).toEqual(['stale-read']);
  expect(await kindsOf(read(99), ['stale-read'])).toEqual(['never-written', 'stale-read']);
});

it('finds nothing else if there are only stale reads', async () => {
  expect(await kindsOf(read(4), ['stale-read'])).toEqual(['stale-read']);
});

/** The kind of the first violation on one key that `known` does not explain. */
async function behind(known: string[], ops: ScriptedOp[], limit: Budget = budget({})): Promise<string> {
  const history = scripted(...ops);
  const subhistory = subhistoryOf(casRegister(), [...history.operations()]);
  const checked = checkSubhistory(subhistory, { budget: budget({}), configurations: Infinity });
  const hidden = await violationBehind(known, history, [{ ...checked, subhistory }], limit);
  return typeof hidden === 'string' ? hidden : hidden.shape;
}

const write = (value: number) => done(0, 'write', value);
const violations = {
  'stale-read': [...write(1), ...staleRead(2)],
  'reads-backwards': [...write(3), invoke(2, 'write', 4), ...read(4), ...read(3)],
  'lost-write': [...write(5), ...write(6), ...read(5), ...read(5), ...done(0, 'cas', [5, 9])],
  'never-written': read(99),
  'failed-took-effect': [...write(7), invoke(0, 'write', 8), fail(0, 'write'), ...read(8)],
};

it('a known stale read explains a write that is only missing', async () => {
  expect(await behind(['stale-read'], [...write(5), ...write(6), ...read(5), ...read(5)])).toBe('nothing');
});

it.each<[string, keyof typeof violations, boolean]>([
  ['stale-read', 'reads-backwards', true],
  ['stale-read', 'lost-write', false],
  ['stale-read', 'failed-took-effect', false],
  ['lost-write', 'stale-read', true],
  ['lost-write', 'never-written', false],
  ['lost-write', 'failed-took-effect', false],
  ['never-written', 'never-written', true],
  ['never-written', 'stale-read', false],
])('a known %s explains a %s: %s', async (known, kind, isExplained) => {
  expect(await behind([], violations[kind])).toBe(kind);
  expect(await behind([known], violations[kind])).toBe(isExplained ? 'nothing' : kind);
});

it('each violation needs only one of the known kinds', async () => {
  const ops = [...violations['stale-read'], ...violations['never-written']];
  expect(await behind(['never-written', 'stale-read'], ops)).toBe('nothing');
});

it('a write with a known wrong result may still take effect', async () => {
  const ops = [...write(1), ...write(2), ...done(0, 'cas', [1, 3]), ...write(1), ...read(3)];
  expect(await behind(['lost-write'], ops)).toBe('nothing');
});

it('a write with a known wrong result may take effect after its reply', async () => {
  const ops = [...write(1), ...done(0, 'cas', [2, 3]), ...write(2), ...read(3)];
  expect(await behind([], ops)).toBe('never-written');
  expect(await behind(['never-written'], ops)).toBe('nothing');
});

it('is undecided if the budget runs out', async () => {
  // Repeated values need a search, which polls the budget.
  const writers = Array.from({ length: 12 }, (_, i) => i + 2);
  const ops = [
    ...writers.map((process) => invoke(process, 'cas', [process % 3, (process + 1) % 3])),
    ...write(0),
    ...writers.map((process) => ok(process, 'cas', [process % 3, (process + 1) % 3])),
    ...read(1),
  ];
  expect(await behind(['lost-write'], ops, budget({ interrupted: () => true }))).toBe('undecided');
});

/** Every write is followed by a stale read. `middle` comes halfway. */
function lagging(rounds: number, middle: ScriptedOp[] = []): ScriptedOp[] {
  const half = (from: number) => Array.from({ length: rounds / 2 }, (_, i) => staleRead(from + i + 1)).flat();
  return [...write(100), ...half(100), ...middle, ...write(100_000), ...half(100_000)];
}

it('finds a lasting loss and an invented value among many stale reads', async () => {
  const otherKey = write(1).map((op) => ({ ...op, key: 'other' }));
  const loss = [...write(5), ...write(6), ...read(5), ...otherKey, ...read(5)];
  const kindsWith = async (middle: ScriptedOp[]) => {
    const checker = builtInChecker({ checker: 'linearizable', model: 'register' }, { known: ['stale-read'] });
    const result = await checker?.check(scripted(...lagging(100, middle)), budget({}));
    return result?.counterexamples?.[0]?.shape;
  };
  expect(await kindsWith([])).toBe('stale-read');
  expect(await kindsWith(loss)).toBe('lost-write');
  expect(await kindsWith(read(99))).toBe('never-written');
  expect(await behind(['stale-read'], lagging(100, violations['lost-write']))).toBe('lost-write');
});

it('takes ten times the work for ten times the stale reads', async () => {
  const workFor = async (rounds: number): Promise<number> => {
    let moves = 0;
    const register = casRegister();
    const model: typeof register = {
      ...register,
      move: (call, result) => (moves++, register.move!(call, result)),
    };
    const history = scripted(...lagging(rounds));
    const subhistory = subhistoryOf(model, history.operations());
    const checked = checkSubhistory(subhistory, { budget: budget({}) });
    expect(await violationBehind(['stale-read'], history, [{ ...checked, subhistory }], budget({}))).toBe(
      'nothing',
    );
    return moves;
  };
  expect(await workFor(1000)).toBeLessThan(13 * (await workFor(100)));
});
