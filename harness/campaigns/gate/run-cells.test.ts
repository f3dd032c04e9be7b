import { describe, expect, it } from 'vitest';
import type { Conclusion } from '../../run/finished-run.ts';
import { type Attempt } from '../runner/attempt.ts';
import { attempt, cell } from './gate.fixture.ts';
import type { Cell } from './gate.ts';
import { runCells, type Schedule } from './run-cells.ts';

/** Runs cells that take one second each on a clock of the test. */
async function ran(
  cells: readonly Cell[],
  { answers = {}, ...changes }: Partial<Schedule> & { answers?: Record<string, readonly Conclusion[]> },
  stopAt?: string,
) {
  let now = 0;
  const tries = new Map<string, number>();
  const results: Record<string, readonly Attempt[]> = {};
  const ended = await runCells(
    cells,
    {
      jobsIn: () => 1,
      budgetMs: Number.POSITIVE_INFINITY,
      retries: 1,
      signal: new AbortController().signal,
      now: () => now,
      ...changes,
    },
    {
      run({ name }) {
        now += 1000;
        const nth = tries.get(name) ?? 0;
        tries.set(name, nth + 1);
        return Promise.resolve(attempt(answers[name]?.[nth] ?? 'valid', { ms: 1000 }));
      },
      onResult({ name }, { attempts }) {
        results[name] = attempts;
        return name === stopAt;
      },
    },
  );
  return {
    ended,
    conclusions: Object.entries(results).map(
      ([name, attempts]) => `${name}: ${attempts.map(({ conclusion }) => conclusion).join(', ')}`,
    ),
  };
}

const [a, b, c] = [cell('a'), cell('b'), cell('c')];

describe('runCells', () => {
  it('tries only failures of the harness again, and not forever', async () => {
    const answers = {
      a: ['harness-failure', 'valid'],
      b: ['violation', 'valid'],
      c: ['harness-failure', 'harness-failure', 'valid'],
    } as const;
    expect(await ran([a, b, c], { answers })).toEqual({
      ended: undefined,
      conclusions: ['a: harness-failure, valid', 'b: violation', 'c: harness-failure, harness-failure'],
    });
  });

  it('starts no cell that would exceed the budget, but later ones that fit', async () => {
    const slow = cell('slow', { environment: 'local', timeLimitMs: 60_000 });
    expect(await ran([a, slow, b, c], { budgetMs: 2500 })).toEqual({
      ended: 'budget',
      conclusions: ['a: valid', 'b: valid'],
    });
  });

  it('ends when a result asks for it', async () => {
    expect(await ran([a, b, c], {}, 'b')).toEqual({
      ended: 'failure',
      conclusions: ['a: valid', 'b: valid'],
    });
  });

  it('runs simulated cells together, and a cell in real time alone', async () => {
    const running = new Set<string>();
    const started: string[] = [];
    const local = cell('local', { environment: 'local' });
    const schedule: Schedule = {
      jobsIn: (environment) => (environment === 'local' ? 1 : 2),
      budgetMs: Number.POSITIVE_INFINITY,
      retries: 0,
      signal: new AbortController().signal,
      now: () => 0,
    };
    await runCells([a, b, local, c, cell('d')], schedule, {
      async run({ name }) {
        started.push([...running.add(name)].join('+'));
        await new Promise((resolve) => setImmediate(resolve));
        running.delete(name);
        return attempt('valid');
      },
      onResult: () => false,
    });
    expect(started).toEqual(['a', 'a+b', 'local', 'c', 'c+d']);
  });

  it('keeps no result of an interrupted cell', async () => {
    const answers = { b: ['interrupted'] } as const;
    expect(await ran([a, b, c], { answers })).toEqual({ ended: 'interrupted', conclusions: ['a: valid'] });
  });
});
