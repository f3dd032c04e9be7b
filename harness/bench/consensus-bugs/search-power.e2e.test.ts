// Notices a search that has become weaker or costlier. README.md has the method.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { workplace } from '../../cli/end-to-end/compiled-tool.fixture.ts';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { readSet } from './bug-sets.ts';

const faults = 'storm,partition,reset,hold,pause,kill,power,snapshot,transfer,membership';
const settings = 'snapshotEntries=20,segmentBytes=8192,maxBatchEntries=4,maxInflight=4';

/** For each 100,000 system calls, as the mean of several seeds. */
const recorded = { strikes: 56, kinds: 36 };

test.skipIf(!canSimulate())('storms keep two thirds of their reach', { timeout: 600_000 }, async () => {
  await using place = await workplace();
  await readSet(join(import.meta.dirname, '..'), 'correct')
    .find(({ name }) => name === 'go')
    ?.setUp(place.path);
  const { exitCode, stdout } = await place.start(
    ...`test register --system ./store.mjs --env sim --nodes 3 --seed 1 --settings ${settings}`.split(' '),
    ...`--nemesis ${faults} --nemesis-interval 800ms --time-limit 100s --failover-timeout 0`.split(' '),
    ...'--rate 20 --concurrency 4n --avoid-refusals --warm-up 300ms --kill-at-end'.split(' '),
  );
  expect(exitCode, stdout).toBe(0);

  const read = (file: string) => readFile(join(place.path, 'faultline-runs/latest', file), 'utf8');
  const scale = 100_000 / JSON.parse(await read('simulation.json')).calls;
  const strikes = (await read('history.jsonl'))
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .filter(({ f, value }) => f !== 'burst' && value?.evidence?.trigger)
    .map(({ f, value: { evidence } }) => `${f} ${evidence.trigger.when} ${evidence.trigger.event}`);
  expect(strikes.length * scale).toBeGreaterThan((2 / 3) * recorded.strikes);
  expect(new Set(strikes).size * scale).toBeGreaterThan((2 / 3) * recorded.kinds);
});
