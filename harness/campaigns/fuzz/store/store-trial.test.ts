import { expect, it } from 'vitest';
import { EnvironmentError } from '../../../core/errors.ts';
import { runStoreTrial, TrialStopped } from './store-trial.ts';

async function lineAfter(failure: Error) {
  const executor = { run: () => Promise.reject(failure), async [Symbol.asyncDispose]() {} };
  const config = { workload: 'register', environment: 'sim', seed: 1 };
  return (await runStoreTrial(config, executor, 'corpus', { signal: new AbortController().signal })).line;
}

it('a trial that reaches its CPU limit before it has recorded anything is unknown', async () => {
  const line = await lineAfter(new TrialStopped({ reason: 'stopped at the CPU limit', wasHealthy: false }));
  expect(line).toMatchObject({ isUnknown: true, note: 'stopped at the CPU limit' });
  expect(line.finding).toBeUndefined();
});

it('a trial that leaves no run for another reason is a harness failure', async () => {
  expect((await lineAfter(new EnvironmentError('no simulator'))).finding?.kind).toBe('harness');
});
