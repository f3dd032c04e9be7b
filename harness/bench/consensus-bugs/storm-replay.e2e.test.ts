// `why` minimizes a storm as a list of its calls, so that list must repeat the run.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { workplace } from '../../cli/end-to-end/compiled-tool.fixture.ts';
import { invokedFaultCalls, withFaultCalls } from '../../plan/faults/variations.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { readSet } from './bug-sets.ts';

test.skipIf(!canSimulate())('the list of its calls repeats a storm', { timeout: 600_000 }, async () => {
  await using place = await workplace();
  await readSet(join(import.meta.dirname, '..'), 'correct')
    .find(({ name }) => name === 'go')
    ?.setUp(place.path);
  async function run(...flags: string[]) {
    await place.start(
      ...'test register --system ./store.mjs --env sim --nodes 3 --seed 1 --rate 20'.split(' '),
      ...'--nemesis storm,partition,hold,pause,power,transfer --time-limit 15s --warm-up 1s'.split(' '),
      ...flags,
    );
    return (await readSavedRun(join(place.path, 'faultline-runs/latest'))).history;
  }
  const original = await run();
  const calls = invokedFaultCalls(original);
  const repeated = await run(
    '--fault-calls',
    withFaultCalls({ workload: 'register' }, calls).faultCalls ?? '',
  );

  const limitMs = 15_000;
  const [expected, actual] = [original, repeated].map((history) =>
    [...history]
      .filter(({ time }) => time < limitMs * 1e6)
      .map(({ time, process, f }) => [time, process, f].join()),
  );
  expect(calls.filter(({ trigger, atMs }) => trigger && atMs < limitMs).length).toBeGreaterThan(3);
  expect(actual).toEqual(expected);
});
