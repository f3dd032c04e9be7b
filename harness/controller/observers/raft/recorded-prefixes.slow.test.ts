import { join } from 'node:path';
import { expect, test } from 'vitest';
import { settledInPrefixes } from '../../../../checkers/raft/prefixes.fixture.ts';
import { readRaftRecording } from '../../../run-directory/raft/recording-file.ts';

// Three simulated nodes of etcd 3.4, with seven elections under partitions and a kill.
test('no prefix of a storm convicts etcd', async () => {
  const recording = await readRaftRecording(join(import.meta.dirname, 'testdata/etcd-storm'));
  expect(recording && settledInPrefixes(recording)).toEqual([]);
});
