import { expect, it } from 'vitest';
import { cluster } from '../../../../checkers/raft/cluster.fixture.ts';
import { electionSteps } from './election-steps.ts';

it('tells the elections that were won in the period, and the entries that they overwrote', async () => {
  const nodes = cluster();
  nodes.append('n1', 'n2', 1, [1, 1], [1], 1, false);
  const from = nodes.events.length;
  nodes.ask('n3', 'n1', 2, [1, 1], false);
  nodes.ask('n2', 'n3', 3, [1, 1]);
  nodes.append('n2', 'n1', 3, [1, 1], [3], 1);
  const steps = await electionSteps(nodes.findings().overview, 'unused', from, Infinity);
  expect(steps.map((step) => `${step.from} ${step.text}`)).toEqual([
    'n2 asks for votes in term 3, with a log that ends with entry 1 of term 1',
    'n3 votes for n2 in term 3',
    'n2 sends its first append as the leader of term 3',
    'n1 follows n2 in term 3, and no longer has entry 2 of term 1',
  ]);
});
