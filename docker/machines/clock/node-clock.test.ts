import { expect, test } from 'vitest';
import { ImpossibleFaultError } from '../../../harness/core/errors.ts';
import type { Shell } from '../../../harness/core/process/shell.ts';
import { dockerEnvironment } from '../../provider.ts';
import { chooseClock } from './node-clock.ts';

/** A container in which `faultline-clock` may not trace. */
const withoutPtrace = (library: string): Shell => ({
  async run(script) {
    if (script.endsWith('faultline-clock check')) return { status: 1, stdout: 'ptrace is not permitted\n' };
    return { status: 0, stdout: script.startsWith('ls ') ? library : '' };
  },
});
const request = { monotonic: false, whyFaketime: undefined };

test('where faultline-clock does not work, libfaketime is used', async () => {
  const library = '/usr/lib/faketime/libfaketimeMT.so.1';
  const clock = await chooseClock('n1', withoutPtrace(library), request);
  expect(await clock.wrap({ argv: ['server'] })).toMatchObject({
    argv: ['server'],
    env: { LD_PRELOAD: library },
  });
});

test('without either, the refusal names both reasons and the alternative', async () => {
  const chosen = chooseClock('n1', withoutPtrace(''), request);
  await expect(chosen).rejects.toThrow(ImpossibleFaultError);
  await expect(chosen).rejects.toThrow(/libfaketime is not installed.*ptrace is not permitted.*--env sim/);
});

test('monotonic clock faults for a Go package are rejected before an engine is contacted', () => {
  const provider = dockerEnvironment();
  expect(provider.never?.('clock-monotonic', { packages: ['etcd-server'] })).toMatch(
    /written in Go.*--env sim/,
  );
  expect(provider.never?.('clock-monotonic', { packages: ['postgresql-15'] })).toBeUndefined();
});
