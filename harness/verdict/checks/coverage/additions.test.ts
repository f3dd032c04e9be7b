import { expect, test } from 'vitest';
import { History } from '../../../../checkers/history/history.ts';
import { writeOnceKey } from '../../../../checkers/objects/register/write-once-keys.ts';
import { sorted } from '../../outcomes/outcome.fixture.ts';
import { judgedRun } from '../../record/judged-run.ts';
import { checkAdditions } from './additions.ts';

function detailsAfter(f: string, types: readonly ('ok' | 'fail')[]) {
  const ops = types.flatMap((type, time) => {
    const call = { process: 0, f, key: writeOnceKey(2), time };
    return [{ ...call, type: 'invoke' } as const, { ...call, type }];
  });
  const plan = {
    nodes: ['n1'],
    faults: [],
    environment: 'sim',
    additions: ['write-once-keys', 'deletes'],
  } as const;
  const run = judgedRun(plan, History.of(ops), { exits: [] }, false);
  return sorted(checkAdditions(run)).checklist.map(({ detail }) => detail);
}

test.each([
  ['write', '--without write-once-keys'],
  ['delete', '--without deletes'],
])('a store that refuses every added %s does not pass', (f, advice) => {
  const refusals = Array<'fail'>(10).fill('fail');
  expect(detailsAfter(f, refusals)).toEqual([expect.stringContaining(advice)]);
  expect(detailsAfter(f, ['ok', ...refusals])).toEqual([]);
  expect(detailsAfter(f, refusals.slice(1))).toEqual([]);
});
