import { describe, expect, it } from 'vitest';
import { budget, type Checker, compose, join, type Validity, withMaxPolls, worst } from './checker.ts';
import { History } from './history/history.ts';

const empty = History.of([]);
const says = (validity: Validity, summary: string = validity): Checker => ({
  name: summary,
  check: async () => ({ validity, summary }),
});

describe('worst', () => {
  it('invalid outranks unknown, which outranks valid, and without results it is unknown', () => {
    expect(worst([])).toBe('unknown');
    expect(worst(['valid'])).toBe('valid');
    expect(worst(['valid', 'unknown', 'valid'])).toBe('unknown');
    expect(worst(['unknown', 'invalid', 'valid'])).toBe('invalid');
  });
});

describe('compose', () => {
  it('joins the sentences of the decisive parts', async () => {
    const checker = compose({
      a: says('valid', 'fine'),
      b: says('invalid', 'broken'),
      c: says('unknown', 'tired'),
    });
    const result = await checker.check(empty, budget({}));
    expect(result).toMatchObject({ validity: 'invalid', summary: 'broken' });
    expect(Object.keys(result.parts ?? {})).toEqual(['a', 'b', 'c']);
  });

  it.each(['fine', undefined, {}, { validity: 'VALID' }])(
    'a checker that returns %j is unknown',
    async (answer) => {
      const untyped = { name: 'untyped', check: async () => answer } as unknown as Checker;
      const result = await compose({ untyped, other: says('valid') }).check(empty, budget({}));
      expect(result).toMatchObject({
        validity: 'unknown',
        summary: 'the untyped checker returned no validity; expected valid, unknown or invalid',
      });
    },
  );

  it('a checker that throws is reported as unknown and does not hide the result of another one', async () => {
    const broken: Checker = {
      name: 'broken',
      check: async () => {
        throw new Error('no such column');
      },
    };
    const alone = await compose({ broken }).check(empty, budget({}));
    expect(alone.validity).toBe('unknown');
    expect(alone.summary).toContain('no such column');
    const both = await compose({ broken, other: says('invalid') }).check(empty, budget({}));
    expect(both.validity).toBe('invalid');
  });

  it('is unknown without checkers, because nothing was checked', async () => {
    expect(await compose({}).check(empty, budget({}))).toMatchObject({ validity: 'unknown' });
    expect(join({}).summary).toBe('nothing was checked');
  });
});

describe('budget', () => {
  it('gives up for memory, time or an interruption, and reports the reason', () => {
    expect(budget({ memoryBytes: 100 }).giveUp(100)).toBeUndefined();
    expect(budget({ memoryBytes: 100 }).giveUp(101)).toBe('memory');
    expect(budget({ timeMs: -1 }).giveUp(0)).toBe('time');
    expect(budget({ timeMs: 60_000 }).giveUp(1e12)).toBeUndefined();
    expect(budget({ timeMs: -1, memoryBytes: 0, interrupted: () => true }).giveUp(1)).toBe('interrupted');
  });
});

it('a budget of polls runs out while the clock stands still', () => {
  const limit = withMaxPolls(2, budget({ memoryBytes: 2 ** 40 }));
  expect([0, 2 ** 41, 0].map((bytes) => limit.giveUp(bytes))).toEqual([undefined, 'memory', 'time']);
});
