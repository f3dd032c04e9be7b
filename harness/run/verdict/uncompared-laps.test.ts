import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import { judgedRun } from './check-run.ts';
import { uncomparedLaps } from './uncompared-laps.ts';

function eventsOf(keepsCrashing: boolean, errors: readonly (string | undefined)[]) {
  const lap = { process: 'nemesis', f: 'await-recovery' } as const;
  const call = { process: 0, f: 'write', node: 'n1', value: 1 };
  const history = History.of(
    [
      { ...lap, type: 'invoke', value: 'lap' } as const,
      ...errors.flatMap((message) => [
        { ...call, type: 'invoke' } as const,
        message
          ? ({ ...call, type: 'fail', error: { code: 'refused', message } } as const)
          : ({ ...call, type: 'ok' } as const),
      ]),
      { ...lap, type: 'info', value: { status: 'applied', evidence: { keepsCrashing } } } as const,
    ].map((op, time) => ({ ...op, time })),
  );
  return uncomparedLaps(
    judgedRun({ nodes: ['n1'], faults: [], environment: 'sim' }, history, { exits: [] }, false),
  );
}

it('names the most frequent error of a lap that recurring exits kept from being compared', () => {
  const errors = ['closed', 'pool is broken', undefined, 'pool is broken'];
  expect(eventsOf(true, errors)).toMatchObject([
    { reason: expect.stringMatching(/3 of 4 calls .* pool is broken$/) },
  ]);
  expect(eventsOf(false, errors)).toEqual([]);
  expect(eventsOf(true, [undefined])).toEqual([]);
});
