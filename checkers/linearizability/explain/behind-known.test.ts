import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { done, invoke, ok, type ScriptedOp, scripted } from '../../history/scripted-history.fixture.ts';
import { builtInChecker } from '../../registry.ts';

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
