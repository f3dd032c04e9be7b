import { describe, expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Counterexample } from '../../counterexample.ts';
import { completeModel } from '../../custom-model/complete-model.ts';
import { illegal, legal, type Model } from '../../model.ts';
import { counter } from '../../objects/counter/counter-model.ts';
import { list } from '../../objects/list/list-model.ts';
import { queue } from '../../objects/queue/queue-model.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { kvAppend } from '../../objects/strings/kv-append-model.ts';
import { type CheckOptions, check } from '../check.ts';
import { scripted } from '../testing/history-script.fixture.ts';

/** Steps are separated by semicolons. One without a process is a whole call of process 0, such as `read → 1`. */
function expand(steps: string, key?: string): string {
  const lines = steps.split('; ').flatMap((step) => {
    if (/^\d/.test(step)) return step;
    const [call = '', result] = step.split(' → ');
    return [`0 invoke ${call}`, `0 ok ${result === undefined ? call : `${call.split(' ')[0]} ${result}`}`];
  });
  return lines.map((line) => (key ? line.replace(/^(\d+ \w+)/, `$1 ${key}:`) : line)).join('\n');
}

async function violationsOf(
  model: Model<unknown>,
  script: string,
  options: CheckOptions = {},
): Promise<readonly Counterexample[]> {
  const result = await check(scripted(script), model, budget({}), { threads: 0, ...options });
  expect(result.validity).toBe('invalid');
  return result.counterexamples ?? [];
}

const stock = completeModel<number>({
  keyed: true,
  init: () => 5,
  step(left, { f, value }, result) {
    if (f === 'take') return legal(left - Number(value));
    return result === undefined || result.value === left ? legal(left) : illegal(() => `${left} were left`);
  },
});

const deleteTwice = 'write 1; 1 invoke delete; read → absent; write 2; read → 2; read → absent';
const staleRead = 'write 1; write 2; read → 1';

describe('a call that took effect twice', () => {
  it.each<[string, Model<unknown>, string, number]>([
    ['a delete that timed out', casRegister(), deleteTwice, 2],
    ['a slow write', casRegister(), '1 invoke write 1; read → 1; write 2; 1 ok write 1; read → 1', 0],
    [
      'a slow cas',
      casRegister(),
      'write 1; 1 invoke cas [1,2]; read → 2; write 1; 1 ok cas [1,2]; read → 2',
      2,
    ],
    ['an addition', counter(), 'add 2; add 3; read → 8', 2],
    ['an addition that returns the sum of its retry', counter(), 'add 2 → 2; add 3 → 8', 2],
    ['an append to a string', kvAppend(), 'append "a"; append "b"; get → "aab"', 0],
    ['a call of a custom model', stock, 'take 1; read → 4; take 2; read → 0', 4],
  ])('is named: %s', async (_, model, steps, repeated) => {
    const [found] = await violationsOf(model, expand(steps));
    expect(found).toMatchObject({ shape: 'applied-twice', repeated });
    expect(found?.sentence).toMatch(
      /^call applied twice: .*; this history is valid if .* took effect twice$/,
    );
  });

  it('names the operation, and the shape that a gate may have accepted', async () => {
    const [found] = await violationsOf(casRegister(), expand(deleteTwice));
    expect(found?.symptoms).toEqual(['other']);
    expect(found?.because.at(-1)).toBe(
      'this history is valid if the delete (operation 2) took effect twice; look for a retry in the client or between the nodes',
    );
  });

  it.each<[string, Model<unknown>, string]>([
    ['appended-twice', list(), 'append 1; append 2; read → [1,1,2]'],
    ['taken-twice', queue(), 'enqueue 1; dequeue → 1; dequeue → 1'],
    ['stale-read', casRegister(), '1 invoke write 1; read → 1; write 2; read → 1'],
  ])('is mentioned under the shape %s, which fits as well', async (shape, model, steps) => {
    const [found] = await violationsOf(model, expand(steps));
    expect(found).toMatchObject({ shape, repeated: 0 });
    expect(found?.because.at(-1)).toMatch(/^this history is valid if .* \(operation 0\) took effect twice$/);
  });

  it('may be a cas that failed because of its own first attempt', async () => {
    const steps = 'write 1; 1 invoke cas [1,2]; 1 fail cas [1,2] unmatched; read → 2';
    const [found] = await violationsOf(casRegister(), expand(steps));
    expect(found?.because.at(-1)).toBe(
      'this history is valid if the cas from 1 to 2 (operation 2) was executed twice',
    );
  });

  it('claims only its own key', async () => {
    const script = `${expand(deleteTwice, 'a')}\n${expand(staleRead, 'b')}`;
    const found = await violationsOf(casRegister(), script);
    expect(found.map(({ shape }) => shape)).toEqual(['stale-read', 'applied-twice']);
    expect(found[1]?.sentence).toContain('the history of this key is valid if');
  });
});

describe('no repeat is claimed', () => {
  it.each<[string, Model<unknown>, string]>([
    ['after the acknowledgement', casRegister(), staleRead],
    ['after the acknowledgement, in a custom model', stock, 'take 1; read → 4; read → 3'],
    ['if a later read contradicts it', casRegister(), `${deleteTwice}; read → 2`],
    [
      'if a failed cas contradicts it',
      casRegister(),
      `write 7; 2 invoke cas [7,8]; 2 fail cas [7,8] unmatched; ${deleteTwice}`,
    ],
    ['if the call would have to take effect three times', counter(), 'add 2; read → 6'],
    ['for a lost addition', counter(), 'add 2; add 3; read → 3'],
  ])('%s', async (_, model, steps) => {
    const [found] = await violationsOf(model, expand(steps));
    expect(found?.shape).not.toBe('applied-twice');
    expect(found).not.toHaveProperty('repeated');
  });

  it('if most keys show another bug', async () => {
    const script = [expand(deleteTwice, 'a'), expand(staleRead, 'b'), expand(staleRead, 'c')].join('\n');
    const found = await violationsOf(casRegister(), script);
    expect(found.map(({ repeated }) => repeated)).toEqual([undefined, undefined, undefined]);
  });

  it('if a custom model cannot handle an unknown outcome', async () => {
    const strict = completeModel<number>({
      keyed: true,
      init: () => 0,
      step: (sum, _, result) => ((result as { value: number }).value === sum + 1 ? legal(sum + 1) : []),
    });
    expect(await violationsOf(strict, expand('next → 1; next → 3'))).toMatchObject([{ shape: 'other' }]);
  });
});

it('a known repeat hides no other violation, even behind the keys that are explained', async () => {
  const repeats = ['a', 'b', 'c', 'd', 'e'].map((key) => expand('add 2; read → 4', key));
  const loss = expand('add 2; add 3; add 4; read → 1', 'f');
  const shapesOf = async (scripts: readonly string[]): Promise<Set<string>> => {
    const found = await violationsOf(counter(), scripts.join('\n'), { known: ['applied-twice'] });
    return new Set(found.map(({ shape }) => shape));
  };
  expect(await shapesOf(repeats)).toEqual(new Set(['applied-twice']));
  expect(await shapesOf([...repeats, loss])).toEqual(new Set(['applied-twice', 'impossible-count']));
});

it('a cas whose repeat may have had no effect leaves the initial state open', async () => {
  const steps =
    '3 invoke cas [5,0]; 4 invoke cas [1,0]; 0 invoke cas [0,1]; 2 invoke read; 4 fail cas [1,0] unmatched; 2 ok read 1; 0 ok cas [0,1]; 3 ok cas [5,0]';
  expect(await violationsOf(casRegister(), expand(steps))).toHaveLength(1);
});
