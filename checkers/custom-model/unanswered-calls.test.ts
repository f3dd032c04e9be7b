import { expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { History, type NewOp } from '../history/history.ts';
import { linearizable } from './check-custom.ts';

const checker = linearizable({
  model: { keyed: false, init: () => 0, step: (state: number) => ({ ok: true, state }) },
});

async function checkRun(bookOutcome: 'ok' | 'info' | 'fail') {
  const ops: Omit<NewOp, 'time'>[] = [
    { type: 'invoke', process: 'nemesis', f: 'phase', value: 'main' },
    { type: 'info', process: 'nemesis', f: 'phase', value: { status: 'applied', evidence: {} } },
    { type: 'invoke', process: 0, f: 'book', value: 1 },
    { type: bookOutcome, process: 0, f: 'book', value: 1 },
    { type: 'invoke', process: 1, f: 'count' },
    { type: 'ok', process: 1, f: 'count', value: 0 },
  ];
  return checker.check(History.of(ops.map((op, time) => ({ ...op, time }))), budget({}));
}

it('a run is unknown if one function never succeeded', async () => {
  expect(await checkRun('ok')).toMatchObject({ validity: 'valid' });
  for (const outcome of ['info', 'fail'] as const)
    expect(await checkRun(outcome)).toEqual({
      validity: 'unknown',
      summary: 'no call of book succeeded, so the model checked none',
    });
});
