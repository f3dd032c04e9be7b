import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { type Cluster, cluster } from '../../../checkers/raft/cluster.fixture.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { scriptedRun } from '../../verdict/record/scripted-run.fixture.ts';
import { BreachWatch } from './watch-breaches.ts';

const read = { process: 0, f: 'read' };

function busyCluster(): Cluster {
  const nodes = cluster();
  for (let i = 0; i < 70; i++) nodes.append('n1', 'n2', 1, [1, 1], [], 1);
  return nodes;
}

function committingAlone(): Cluster {
  const nodes = busyCluster();
  nodes.append('n1', 'n2', 1, [1, 1], [1], 2);
  return nodes;
}

function watched({ events }: Cluster, { plan = {}, known = [] as string[], isReplaced = false } = {}) {
  const run = scriptedRun([], () => true, { declaresRaft: true, faults: faultBands(['kill']), ...plan });
  const raft = {
    get eventCount() {
      return events.length;
    },
    recording: vi.fn(() => ({ source: 'network' as const, events: [...events] })),
    mayBeReplaced: async () => isReplaced,
    endWith: vi.fn(),
  };
  const sentences: string[] = [];
  const watch = new BreachWatch({
    raft,
    known,
    run: () => run,
    samples: () => [],
    onViolation: (each) => sentences.push(each),
  });
  watch.observe(read);
  return { watch, raft, sentences };
}

async function stopsAt(...given: Parameters<typeof watched>): Promise<readonly string[]> {
  const { sentences } = watched(...given);
  await setImmediate();
  return sentences.map((sentence) => sentence.replace(/:.*/, ''));
}

test('a breach stops the run', async () => {
  expect(await stopsAt(committingAlone())).toEqual(['commit-without-majority']);
});

test.each([
  ['its signature is known', { known: ['invariant: commit-without-majority'] }],
  ['its kind is known', { known: ['raft-rules'] }],
  ['it is allowed', { plan: { allow: ['commit-without-majority'] } }],
  ['a fault may yet change the members', { plan: { faults: faultBands(['membership']) } }],
  ['the tap has missed messages', { isReplaced: true }],
])('it does not if %s', async (_, options) => {
  expect(await stopsAt(committingAlone(), options)).toEqual([]);
});

test('it does not if a later configuration entry would explain the majority', async () => {
  const nodes = busyCluster();
  for (const term of [1, 2])
    for (const voter of ['n2', 'n3', 'n4', 'n5']) nodes.ask('n1', voter, term + 1, [1, 1]);
  nodes.append('n1', 'n2', 3, [1, 1], [3], 1);
  nodes.append('n1', 'n2', 3, [2, 3], [], 2);
  expect(nodes.rules()).toEqual(['commit-without-majority']);
  expect(await stopsAt(nodes)).toEqual([]);
});

test('two votes stop the run only once elections have shown that neither is a pre-vote', async () => {
  const nodes = busyCluster();
  for (const candidate of ['n2', 'n3']) nodes.ask(candidate, 'n1', 2, [1, 1]);
  expect(nodes.rules()).toEqual(['two-votes']);
  expect(await stopsAt(nodes)).toEqual([]);
  for (const term of [3, 4, 5, 6]) {
    nodes.ask('n1', 'n2', term, [1, 1]);
    nodes.append('n1', 'n2', term, [1, 1], [], 1);
  }
  expect(await stopsAt(nodes)).toEqual(['two-votes']);
});

test('in real time, clients go on during a check, and the recording ends with what was checked', async () => {
  const nodes = committingAlone();
  const events = [...nodes.events];
  const { raft, sentences } = watched(nodes, { plan: { environment: 'local' } });
  await setImmediate();
  expect(sentences).toEqual([]);
  nodes.restart('n1');
  while (sentences.length === 0) await setImmediate();
  expect(raft.endWith.mock.calls).toEqual([[{ source: 'network', events }]]);
});

test('all checks together read at most twice as many events as the run has', () => {
  const nodes = cluster();
  const { watch, raft } = watched(nodes);
  for (let i = 0; i < 300; i++) {
    nodes.append('n1', 'n2', 1, [1, 1], [], 1);
    watch.observe(read);
  }
  const total = raft.recording.mock.results.reduce((sum, { value }) => sum + value.events.length, 0);
  expect(total).toBeGreaterThan(nodes.events.length);
  expect(total).toBeLessThanOrEqual(2 * nodes.events.length);
});
