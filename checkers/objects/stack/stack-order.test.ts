// Tests stacks with unique values. The tests in differential/ compare them with every order.

import { describe, expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Operation, Result } from '../../history/operation.ts';
import { decideKey } from '../../linearizability/portfolio.ts';
import { subhistoryOf } from '../../linearizability/subhistory.ts';
import { stacks } from './random-stack.fixture.ts';
import { stack } from './stack-model.ts';
import { uniqueStack } from './stack-order.ts';

const timeout = 600_000;
const unlimited = budget({});

describe('stacks with unique values', () => {
  it('are always decided if no pop crashed', { timeout }, () => {
    for (let seed = 1; seed <= 2000; seed++) {
      const { operations } = stacks.small(seed);
      const subhistory = subhistoryOf(
        stack(),
        operations.filter(({ call, result }) => call.f === 'push' || result !== undefined),
      );
      expect(uniqueStack.decide(subhistory, { budget: unlimited }).validity, `seed ${seed}`).not.toBe(
        'unknown',
      );
    }
  });

  it('are checked in long histories with crashed pops, and two exchanged results are detected', {
    timeout,
  }, () => {
    const checked = (operations: readonly Operation[]) =>
      decideKey(subhistoryOf(stack(), operations), { budget: unlimited });
    for (const crashed of [0, 0.02]) {
      const shape = { operations: 10_000, processes: 10, crashed, wrong: 0 };
      const { operations } = stacks.large(7, shape);
      expect(checked(operations)).toMatchObject({
        algorithm: 'unique-stack',
        decision: { validity: 'valid' },
      });
      const pops = operations.filter(({ call, result }) => call.f === 'pop' && result?.value !== undefined);
      const [first, second] = [pops.at(-1000), pops.at(-960)];
      const swapped = operations.map((operation) => {
        const other = operation === first ? second : operation === second ? first : undefined;
        return other?.result === undefined ? operation : { ...operation, result: other.result };
      });
      const { algorithm, decision } = checked(swapped);
      expect(algorithm).toBe('unique-stack');
      expect(decision.validity).toBe('invalid');
    }
  });

  it('are left to other algorithms if a value is pushed twice, a pop had a mismatch, or the stack is not empty at first', () => {
    const call = (id: number, f: string, value?: number, result: Result = {}): Operation => ({
      id,
      process: id,
      call: value === undefined ? { f } : { f, value },
      result,
      invokedAt: id * 2,
      completedAt: id * 2 + 1,
    });
    const applies = (...operations: Operation[]): boolean =>
      uniqueStack.applies(subhistoryOf(stack(), operations));
    expect(applies(call(0, 'push', 1), call(1, 'push', 2), call(2, 'pop', undefined, { value: 2 }))).toBe(
      true,
    );
    expect(applies(call(0, 'push', 1), call(1, 'push', 1))).toBe(false);
    expect(applies(call(0, 'pop', undefined, { mismatch: true }))).toBe(false);
    expect(uniqueStack.applies(subhistoryOf(stack([1]), [call(0, 'push', 2)]))).toBe(false);
  });
});
