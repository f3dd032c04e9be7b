import { expect, it } from 'vitest';
import { budget, type Checker, type CheckResult } from './checker.ts';
import type { History } from './history/history.ts';
import { inTurn } from './in-turn.ts';

const returning = (result: CheckResult): Checker => ({ name: 'fixed', check: () => Promise.resolve(result) });

it('says what the first checker showed if the second runs out of time', async () => {
  const bounds = returning({ validity: 'valid', summary: 'the bounds hold' });
  const search = returning({ validity: 'unknown', summary: 'out of time', lacks: [{ of: 'time' }] });
  expect(await inTurn(bounds, search).check({} as History, budget({}))).toMatchObject({
    validity: 'unknown',
    summary: 'out of time; a weaker check passed: the bounds hold',
    lacks: [{ of: 'time' }],
  });
});
