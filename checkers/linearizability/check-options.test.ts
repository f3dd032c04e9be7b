import { describe, expect, it } from 'vitest';
import { type Budget, budget } from '../checker.ts';
import { casRegister } from '../objects/register/cas-register-model.ts';
import { register } from '../objects/register/register-model.ts';
import { check } from './check.ts';
import { algorithmNames } from './check-subhistory.ts';
import { historyOf, scripted } from './testing/history-script.fixture.ts';
import { randomHistory } from './testing/random-history.fixture.ts';

const unlimited = budget({});
const repeated = scripted(
  '0 invoke write 1\n0 ok write 1\n0 invoke write 1\n0 ok write 1\n0 invoke read\n0 ok read 1',
);
const hard = historyOf(randomHistory(5, { operations: 400, processes: 30, writes: 0.7, values: 5 }), 'k');

describe('the algorithm option', () => {
  it('makes this algorithm the only one that checks', async () => {
    const result = await check(repeated, register(), unlimited, { algorithm: 'search' });
    expect(result).toMatchObject({ validity: 'valid', details: { algorithm: 'search' } });
  });

  it('leaves the history undecided if the algorithm does not apply', async () => {
    const result = await check(repeated, register(), unlimited, { algorithm: 'unique-writes' });
    expect(result).toMatchObject({
      validity: 'unknown',
      summary: 'unique-writes does not apply',
      details: { perKey: [{ validity: 'unknown', cause: 'unique-writes does not apply' }] },
    });
  });

  it.each(['magic', 'unique-queue'])('checks nothing if the model has no algorithm %s', async (algorithm) => {
    const names = algorithmNames(register());
    expect(names).toContain('search');
    expect(await check(repeated, register(), unlimited, { algorithm })).toEqual({
      validity: 'unknown',
      summary: `there is no ${algorithm} algorithm for a register; allowed: ${names.join(', ')}`,
      lacks: [{ of: 'algorithm' }],
    });
  });
});

describe('the orders callback', () => {
  it('receives the order of each key as operation ids', async () => {
    const history = scripted(`
      0 invoke a: write 1
      1 invoke b: write 7
      0 ok a: write 1
      2 invoke a: write 2
      1 ok b: write 7
      3 invoke a: read
      3 ok a: read 1
      2 ok a: write 2`);
    const told = new Map<string, number[]>();
    await check(history, casRegister(), unlimited, {
      orders: (key, order) => told.set(key ?? '', [...order]),
    });
    expect(Object.fromEntries(told)).toEqual({ a: [0, 5, 3], b: [1] });
  });

  it('is not called for an invalid key', async () => {
    const bad = scripted('0 invoke read\n0 ok read 2');
    const told: unknown[] = [];
    await check(bad, register(), unlimited, { orders: (key) => told.push(key) });
    expect(told).toEqual([]);
  });
});

describe('the summary after the budget ran out', () => {
  it('names the limit', async () => {
    const noTime = await check(hard, casRegister(), budget({ timeMs: -1 }));
    expect(noTime.summary).toBe('key k ran out of time (0 s allowed)');
    const noMemory = await check(hard, casRegister(), budget({ memoryBytes: 2 ** 10 }));
    expect(noMemory.summary).toBe('key k ran out of memory (0.001 MB allowed)');
    const { perKey } = noMemory.details as { perKey: { cause: string; bytes: number }[] };
    expect(perKey[0]).toMatchObject({ cause: 'memory' });
    expect(perKey[0]?.bytes).toBeGreaterThan(2 ** 10);
  });

  it('also names memory if an array exceeds the limits of JavaScript', async () => {
    const greedy: Budget = {
      giveUp: (bytes) => {
        if (bytes > 0) throw new RangeError('Array buffer allocation failed');
        return undefined;
      },
    };
    const result = await check(hard, casRegister(), greedy);
    expect(result).toMatchObject({
      validity: 'unknown',
      summary: 'key k: hit a memory limit (Array buffer allocation failed)',
    });
  });
});
