import { describe, expect, it } from 'vitest';
import type { Json } from '../checkers/json.ts';
import { completionOf } from '../harness/controller/interpreter/completion.ts';
import { pipe } from '../harness/generator/generator.ts';
import { limit } from '../harness/generator/order.ts';
import { simulate } from '../harness/generator/simulate.ts';
import { onClients } from '../harness/generator/threads.ts';
import type { TestConfig } from '../harness/plan/config/test-config.ts';
import { planTest } from '../harness/plan/plan-test.ts';

describe.each(['append', 'wr', 'txn-list-append'])('the workload %s', (name) => {
  const workloadOf = (config: Partial<TestConfig>) =>
    planTest({ workload: name, seed: 1, ...config }).workload;

  it.each([
    [{ opsPerKey: 6 }, 6],
    [{}, 256],
  ])('with %j replaces a key after %i writes', (config, expected) => {
    const ops = simulate(pipe(workloadOf(config).generator, limit(1500), onClients), { threads: 2 });
    const writes = new Map<Json, number>();
    for (const { type, value } of ops) {
      if (type !== 'invoke') continue;
      for (const [f, key] of value as [string, Json][])
        if (f !== 'r') writes.set(key, (writes.get(key) ?? 0) + 1);
    }
    expect(Math.max(...writes.values())).toBe(expected);
    // Most keys are short-lived.
    expect([...writes.values()].filter((count) => count <= 8).length).toBeGreaterThan(writes.size / 2);
  });

  const call = {
    f: 'txn',
    value: [
      ['r', 4, null],
      ['w', 5, 1],
    ],
  };
  const record = (value: Json | undefined) =>
    completionOf(
      call,
      { kind: 'returned', outcome: { type: 'ok', ...(value !== undefined && { value }) } },
      workloadOf({}),
    );

  it('records a reply that has the requested micro-operations', () => {
    const value = [
      ['r', 4, 9],
      ['w', 5, 1],
    ];
    expect(record(value)).toEqual({ completion: { type: 'ok', value }, clientIsSpent: false });
  });

  it.each<[Json | undefined, string]>([
    [undefined, 'the reply is missing'],
    [[], 'the reply has 0 micro-operations, but the request has 2'],
    [
      [
        ['w', 5, 1],
        ['r', 4, 9],
      ],
      'the reply has ["w",5,1] where the request has ["r",4,null]',
    ],
    [
      [
        ['r', '4', 9],
        ['w', 5, 1],
      ],
      'the reply has ["r","4",9]',
    ],
    [
      [
        ['r', 4, 9],
        ['w', 5, 2],
      ],
      'the reply has ["w",5,2]',
    ],
  ])('ends the run at the reply %j', (value, reason) => {
    const { completion, problem } = record(value);
    expect(completion.type).toBe('info');
    expect(problem?.message).toContain(reason);
  });
});
