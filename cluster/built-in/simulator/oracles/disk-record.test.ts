import { expect, it } from 'vitest';
import { Raft } from '../../raft/raft.ts';
import { paperRules } from '../../raft/rules.ts';
import { DiskRecord } from './disk-record.ts';

const membership = { voters: ['n1'], learners: [], addresses: {} };
const started = {
  id: 'n1',
  membership,
  heartbeatMs: 50,
  electionMs: 300,
  random: () => 0.5,
  rules: paperRules,
  now: 0,
  hardState: { term: 1, votedFor: null },
  entries: [],
};

it('entries stay on the disk while a snapshot that covers them is written', () => {
  const disk = new DiskRecord(new Raft(started), false);
  const append = [1, 2, 3].map((index) => ({ index, term: 1, data: '' }));
  disk.onWriteStart({ append });
  disk.onWriteEnd({ append });
  disk.onWriteStart({ snapshot: { index: 2, term: 1, membership, data: '' }, append: [] });
  expect([1, 2, 3].map((index) => disk.has(index, 1))).toEqual([true, true, false]);
});

it('a node misses what it had written, unless the record of it began during a write', () => {
  const ahead = new Raft({ ...started, hardState: { term: 2, votedFor: null } });
  const restarted = new DiskRecord(new Raft(started), false);
  expect(restarted.missing(new DiskRecord(ahead, false))).toBe('term 2');
  expect(restarted.missing(new DiskRecord(ahead, true))).toBeUndefined();
});
