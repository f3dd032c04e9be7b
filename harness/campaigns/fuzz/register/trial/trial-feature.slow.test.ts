import { afterEach, expect, test, vi } from 'vitest';
import { mutantNamed } from '../../../../../cluster/built-in/mutants/catalogue.ts';
import { Requests } from '../../../../../cluster/built-in/server/requests.ts';
import { SnapshotTaker } from '../../../../../cluster/built-in/server/storage/snapshot-taker.ts';
import { featureNames } from '../../../../../cluster/built-in/simulator/features/check-feature.ts';
import { outcomeOf } from '../../../runner/attempt.ts';
import { readTrial } from '../../corpus.ts';
import { runTrial } from './run-trial.ts';
import { drawTrial } from './trial.ts';
import { withFeature, withoutFaults } from './trial-feature.ts';

afterEach(() => void vi.restoreAllMocks());

const featuresOf = (from: number, count: number, firstSeed: number) =>
  new Set(Array.from({ length: count }, (_, i) => withFeature(drawTrial(from + i), firstSeed).feature));

test('the first seeds of a campaign check every feature, and so do the later ones', () => {
  const { length } = featureNames;
  expect(featuresOf(40, length, 40)).toEqual(new Set(featureNames));
  expect(featuresOf(100, 4 * length, 1)).toEqual(new Set([...featureNames, undefined]));
});

test('the trials of a mutant check no feature', () => {
  const trial = drawTrial(1, mutantNamed('stale-read'));
  expect(withFeature(trial, 1)).toEqual(trial);
});

test('a saved trial fails for as long as its feature is broken', async () => {
  const { trial, finding } = await readTrial(`${import.meta.dirname}/testdata/with-feature.json`);
  expect((await runTrial(trial)).findings).toEqual([]);
  vi.spyOn(SnapshotTaker.prototype, 'begin').mockReturnValue();
  expect((await runTrial(trial)).findings).toMatchObject([{ kind: finding.kind }]);
});

test('each failed check has its own signature, so that accepting one hides no other', async () => {
  vi.spyOn(SnapshotTaker.prototype, 'begin').mockReturnValue();
  const { run } = await runTrial({ ...withoutFaults(drawTrial(1)), feature: 'snapshots' });
  expect(outcomeOf(run).violations.map(({ signature }) => signature)).toEqual([
    'broken feature: snapshots keep the log short',
    'broken feature: a node takes a durable snapshot on request',
    'broken feature: a follower catches up from a large snapshot',
  ]);
});

test('a shutdown that hangs at the end of a run is a violation', async () => {
  vi.spyOn(Requests.prototype, 'drain').mockReturnValue(new Promise(() => {}));
  const { run } = await runTrial(withoutFaults(drawTrial(1)));
  expect(run.verdict).toMatchObject({
    conclusion: 'violation',
    sentence: expect.stringContaining('the shutdown of n1 hung'),
  });
});
