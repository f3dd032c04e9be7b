import { describe, expect, it } from 'vitest';
import { type Conclusion, notShown } from '../../../checkers/checklist.ts';
import type { Attempt } from '../runner/attempt.ts';
import { attempt, testCase } from './gate.fixture.ts';
import type { TestCase } from './gate.ts';
import { runTests, type Schedule } from './run-tests.ts';

/** Runs tests that each take one second on a fake clock. */
async function ran(
  tests: readonly TestCase[],
  {
    answers = {},
    ...changes
  }: Partial<Schedule> & { answers?: Record<string, readonly (Conclusion | Attempt)[]> },
  stopAt?: string,
) {
  let now = 0;
  const tries = new Map<string, number>();
  const results: Record<string, readonly Attempt[]> = {};
  const ended = await runTests(
    tests,
    {
      jobsIn: () => 1,
      budgetMs: Number.POSITIVE_INFINITY,
      retries: 1,
      signal: new AbortController().signal,
      now: () => now,
      ...changes,
    },
    {
      run({ name, faults }) {
        const failover = faults.includes('partition') && { failoverMs: 500 };
        now += 1000;
        const nth = tries.get(name) ?? 0;
        tries.set(name, nth + 1);
        const answer = answers[name]?.[nth] ?? 'valid';
        return Promise.resolve(
          typeof answer === 'string' ? attempt(answer, { ms: 1000, ...failover }) : answer,
        );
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

const [a, b, c] = [testCase('a'), testCase('b'), testCase('c')];

describe('runTests', () => {
  it('retries only harness failures, a limited number of times', async () => {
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

  it('never retries a harness failure in which the store may be at fault', async () => {
    const checklist = [notShown({ kind: 'run', name: 'start' }, 'n1 exited during startup', 'stall')];
    const answers = { a: [attempt('harness-failure', { checklist })] };
    expect((await ran([a], { answers })).conclusions).toEqual(['a: harness-failure']);
  });

  it('skips a test that would exceed the budget, but runs later ones that fit', async () => {
    const slow = testCase('slow', { environment: 'local', timeLimitMs: 60_000 });
    expect(await ran([a, slow, b, c], { budgetMs: 2500 })).toEqual({
      ended: 'budget',
      conclusions: ['a: valid', 'b: valid'],
    });
  });

  it.each([
    ['partition', 'pause', 1500, undefined],
    ['partition', 'pause', 900, 'budget'],
    ['partition', 'partition', 1500, 'budget'],
    ['kill', 'pause', 1500, 'budget'],
  ])(
    'leaves failovers out of the budget for a new fault: %s, then %s in %d ms',
    async (first, second, budgetMs, ended) => {
      const tests = [first, second].map((fault, i) =>
        testCase(`t${i}`, { faults: [fault], timeLimitMs: 20_000 }),
      );
      expect((await ran(tests, { budgetMs })).ended).toBe(ended);
    },
  );

  it('stops when onResult returns true', async () => {
    expect(await ran([a, b, c], {}, 'b')).toEqual({
      ended: 'failure',
      conclusions: ['a: valid', 'b: valid'],
    });
  });

  it('runs simulated tests concurrently, and a real-time test alone', async () => {
    const running = new Set<string>();
    const started: string[] = [];
    const local = testCase('local', { environment: 'local' });
    const schedule: Schedule = {
      jobsIn: (environment) => (environment === 'local' ? 1 : 2),
      budgetMs: Number.POSITIVE_INFINITY,
      retries: 0,
      signal: new AbortController().signal,
      now: () => 0,
    };
    await runTests([a, b, local, c, testCase('d')], schedule, {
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

  it('discards the result of an interrupted test', async () => {
    const answers = { b: ['interrupted'] } as const;
    expect(await ran([a, b, c], { answers })).toEqual({ ended: 'interrupted', conclusions: ['a: valid'] });
  });
});
