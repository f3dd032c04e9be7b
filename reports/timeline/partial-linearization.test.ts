import { expect, it } from 'vitest';
import { budget } from '../../checkers/checker.ts';
import { History } from '../../checkers/history/history.ts';
import { isLinearizable } from '../../checkers/linearizability/check.ts';
import type { Model } from '../../checkers/model.ts';
import { modelNamed } from '../../checkers/objects/registry.ts';
import { type ObjectUnderTest, objects } from '../fact-check/buggy-objects.fixture.ts';
import { BuggyStore } from '../fact-check/buggy-store.fixture.ts';
import { partialLinearization } from './partial-linearization.ts';

const model = modelNamed('cas-register')?.make() as Model<unknown>;

function sequence(...calls: readonly (readonly [f: string, value: number, type?: 'ok' | 'info'])[]): History {
  return History.of(
    calls.flatMap(([f, value, type], process) => [
      { type: 'invoke', process, f, time: 2 * process, ...(f === 'write' && { value }) } as const,
      { type: type ?? 'ok', process, f, value, time: 2 * process + 1 } as const,
    ]),
  );
}

function stepsOf(history: History): string[] {
  const { steps } = partialLinearization(model, history.operations(), { remaining: 1e5 });
  return steps.map(({ id, state, isIllegal }) => `${isIllegal ? '!' : ''}${id / 2}=${model.describe(state)}`);
}

it('continues after an operation that cannot be linearized', () => {
  const history = sequence(['write', 1], ['write', 2], ['read', 1], ['write', 3], ['read', 3]);
  expect(stepsOf(history)).toEqual(['0=1', '1=2', '!2=2', '3=3', '4=3']);
});

it('places an operation with an unknown outcome only if a later one needs it', () => {
  const history = sequence(['write', 1, 'info'], ['write', 2, 'info'], ['write', 3], ['read', 1]);
  expect(stepsOf(history)).toEqual(['2=3', '0=1', '3=1']);
});

it('stays cheap with many unknown outcomes, and stops when its budget is spent', () => {
  const crashed = Array.from({ length: 30 }, (_, i) => ['write', i, 'info'] as const);
  const operations = sequence(...crashed, ['write', 99], ['read', 7], ['read', 8]).operations();
  expect(partialLinearization(model, operations, { remaining: 1e5 }).isComplete).toBe(true);
  expect(partialLinearization(model, operations, { remaining: 10 })).toEqual({
    steps: [],
    isComplete: false,
  });
});

it('agrees with the checker, and its order is legal and respects real time', async () => {
  const verdicts = new Set<boolean>();
  for (let seed = 1; seed <= 20; seed++) {
    const ops = new BuggyStore(objects['register'] as ObjectUnderTest, seed).ops;
    const history = History.of(ops.filter(({ key }) => key === ops.find((op) => op.key !== undefined)?.key));
    const { steps, isComplete } = partialLinearization(model, history.operations(), { remaining: 1e7 });
    const isValid = await isLinearizable(history, model, budget({}), {});
    expect([isComplete, steps.every(({ isIllegal }) => !isIllegal)], `seed ${seed}`).toEqual([true, isValid]);
    verdicts.add(isValid);
    let [state, latestInvocation] = [model.init(), -1];
    for (const operation of steps.flatMap(({ id, isIllegal }) =>
      isIllegal ? [] : (history.operation(id) ?? []),
    )) {
      const step = model.step(state, operation.call, operation.result);
      expect(step.ok && operation.completedAt > latestInvocation, `seed ${seed}`).toBe(true);
      if (step.ok) state = step.state;
      latestInvocation = Math.max(latestInvocation, operation.invokedAt);
    }
  }
  expect(verdicts.size).toBe(2);
});
