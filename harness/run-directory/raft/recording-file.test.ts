import { mkdtempSync, rmSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkRaft } from '../../../checkers/raft/check-raft.ts';
import type { RaftEvent } from '../../../checkers/raft/events.ts';
import { undisturbed } from '../../../checkers/raft/rules/knowledge.ts';
import { isQuick } from '../../../checkers/sample-size.fixture.ts';
import { readRaftRecording, writeRaftRecording } from './recording-file.ts';

// From a run of a store that forgets its vote, without the later appends.
const kept = join(import.meta.dirname, 'testdata/format-1');

test('a recording of format 1 still shows its breach', async () => {
  const recording = await readRaftRecording(kept);
  expect(recording && checkRaft(recording).breaches).toMatchObject([{ rule: 'two-votes' }]);
});

test('a recording of many chunks is read as it was written, and refused if it is truncated', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const events = Array.from({ length: 3_000 }, (_, term): RaftEvent[] => [
    { kind: 'send', time: term, node: 'n1', peer: 'n2', message: { type: 'vote', term } },
    {
      kind: 'receive',
      time: term,
      node: 'n2',
      peer: 'n1',
      message: { type: 'vote', term },
      sentAs: 2 * term,
    },
  ]).flat();
  const written = { source: 'network', isCutOff: true, events } as const;
  writeRaftRecording(directory, written);
  const read = await readRaftRecording(directory);
  expect(read && { ...read, events: [...read.events] }).toEqual(written);
  truncateSync(join(directory, 'raft.jsonl.gz'), 1_000);
  await expect(readRaftRecording(directory)).rejects.toThrow("not a recording of Raft's messages");
});

test('so does one with omitted zeros, a heartbeat, an unread message and a last index', async () => {
  const recording = await readRaftRecording(`${kept}-omitted-zeros`);
  expect(recording && checkRaft(recording)).toMatchObject({
    messages: 10,
    unread: 1,
    breaches: [{ rule: 'entries-forgotten' }],
  });
});

test('so does one that ends at a gap, and says why', async () => {
  const recording = await readRaftRecording(`${kept}-gap`);
  expect(recording && checkRaft(recording)).toMatchObject({
    breaches: [{ rule: 'entries-forgotten' }],
    doubts: expect.arrayContaining([
      { what: expect.stringContaining('after'), why: 'the capture on n2 lost packets', isWide: true },
    ]),
  });
});

test('one with appends that were read in part keeps its advice', async () => {
  const recording = await readRaftRecording(`${kept}-unread-parts`);
  expect(recording && checkRaft(recording)).toMatchObject({
    breaches: [],
    unreadExamples: [{ origin: { method: '/append' }, hasUnreadEntries: true, mayHoldSnapshot: true }],
  });
});

test('a directory without a recording has none', async () => {
  expect(await readRaftRecording(import.meta.dirname)).toBeUndefined();
});

test.skipIf(isQuick)(
  "one of etcd's membership changes has no breach, until any one election loses its votes",
  async () => {
    const recording = await readRaftRecording(`${import.meta.dirname}/testdata/etcd-membership`);
    const events = [...(recording?.events ?? [])];
    const requestedChanges = [{ from: -Infinity, targets: ['n1', 'n2', 'n3'] }];
    const rulesWithoutVotesIn = (term: number) => {
      const mutated = events.map((event) =>
        event.kind !== 'start' && event.message.type === 'vote-reply' && event.message.term === term
          ? { ...event, message: { ...event.message, granted: false } }
          : event,
      );
      const { breaches } = checkRaft(
        { source: 'network', events: mutated },
        {
          ...undisturbed,
          firstFaultAt: 0,
          requestedChanges,
          stateLostAt: new Map(['n1', 'n2', 'n3'].map((node) => [node, 0])),
        },
      );
      return breaches.map(({ rule }) => rule);
    };
    const ledTerms = new Set(
      events.flatMap((event) =>
        event.kind === 'send' && event.message.type === 'append' ? event.message.term : [],
      ),
    );
    expect(rulesWithoutVotesIn(0)).toEqual([]);
    expect(ledTerms.size).toBeGreaterThan(5);
    for (const term of ledTerms) expect(rulesWithoutVotesIn(term)).toEqual(['leader-without-majority']);
  },
);
