import { expect, it } from 'vitest';
import { History } from '../../../../checkers/history/history.ts';
import type { Json } from '../../../../checkers/json.ts';
import { judgedRun } from '../../record/judged-run.ts';
import { uncomparedLaps } from './uncompared-laps.ts';

const applied = (keepsCrashing: boolean) => ({ status: 'applied', evidence: { keepsCrashing } });
const crashed = { status: 'skipped', evidence: { afterCrash: true } };

function eventsOf(outcome: Json, errors: readonly (string | undefined)[]) {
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
      { ...lap, type: 'info', value: outcome } as const,
    ].map((op, time) => ({ ...op, time })),
  );
  return uncomparedLaps(
    judgedRun({ nodes: ['n1'], faults: [], environment: 'sim' }, history, { exits: [] }, false),
  );
}

it('names the errors of a lap that recurring exits kept from being compared', () => {
  const errors = ['closed', 'pool is broken', undefined, 'pool is broken'];
  expect(eventsOf(applied(true), errors)).toMatchObject([
    { why: expect.stringMatching(/3 of 4 calls .* pool is broken; closed$/) },
  ]);
  expect(eventsOf(applied(false), errors)).toEqual([]);
  expect(eventsOf(applied(true), [undefined])).toEqual([]);
});

it('lists what the other nodes replied after a crash, even if it is not the most frequent error', () => {
  const unreached = 'connect ECONNREFUSED 10.0.0.3:7000';
  expect(eventsOf(crashed, [unreached, unreached, 'the session has expired'])).toMatchObject([
    { why: expect.stringMatching(/^a node crashed; 3 of 3 calls .*; the session has expired$/) },
  ]);
  expect(eventsOf(crashed, [unreached, undefined])).toEqual([]);
});

it('says how many errors it does not quote', () => {
  const errors = ['full', 'locked', 'stale', 'denied', 'corrupt', 'expired', 'frozen'];
  expect(eventsOf(crashed, errors)[0]?.why).toMatch(/corrupt; 2 other errors$/);
});
