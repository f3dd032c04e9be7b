import { expect, it } from 'vitest';
import { isQuick } from '../../sample-size.fixture.ts';
import { checkRaft } from '../check-raft.ts';
import { cluster, network } from '../cluster.fixture.ts';
import { type GroupOverview, isFolded } from './overview.ts';

it('ends each log where its node last showed it', () => {
  const nodes = cluster();
  nodes.ask('n2', 'n3', 2, [1, 1]);
  nodes.append('n2', 'n3', 2, [1, 1], [2, 2], 1);
  nodes.append('n2', 'n3', 2, [3, 2], [], 2);
  const [first, second] = [
    { term: 1, from: 1, to: 1 },
    { term: 2, from: 2, to: 3 },
  ];
  expect(nodes.findings().overview.groups[0]?.finalLogs).toMatchObject([
    { node: 'n1', role: 'leader', term: 1, commit: 1, log: [first] },
    { node: 'n2', role: 'leader', term: 2, commit: 2, log: [second, first] },
    { node: 'n3', role: 'follower', term: 2, commit: 2, log: [second, first] },
  ]);
});

it.skipIf(isQuick)(
  'stays small after many elections, and keeps the entries that a lagging node is compared with',
  () => {
    const nodes = cluster();
    for (let term = 2; term <= 300; term++) {
      nodes.ask('n1', 'n2', term, [term - 1, term - 1]);
      for (const follower of term <= 50 ? ['n2', 'n3'] : ['n2'])
        nodes.append('n1', follower, term, [term - 1, term - 1], [term], term - 1);
    }
    const { overview } = nodes.findings();
    const { elections, finalLogs } = overview.groups[0] as GroupOverview;
    expect(elections).toHaveLength(200);
    expect(elections.filter(isFolded)).toMatchObject([{ count: 101, wins: 101, minTerm: 101, maxTerm: 201 }]);
    expect(finalLogs[0]?.log).toContainEqual({ term: 50, from: 50, to: 50 });
    expect(finalLogs[0]?.log.length).toBeLessThan(20);
  },
);

it('keeps the first groups, each with only its own nodes', () => {
  const nodes = network();
  nodes.restart('outsider');
  for (let group = 20; group >= 1; group--) nodes.ask('n0', `n${group}`, group, [0, 0], true, { group });
  const { groups, omittedGroups } = nodes.findings().overview;
  expect([groups.length, omittedGroups]).toEqual([16, 4]);
  expect(groups[1]).toMatchObject({
    group: '2',
    elections: [{ term: 2, votes: [{ node: 'n2' }] }],
    finalLogs: [{ node: 'n0' }, { node: 'n2' }],
  });
});

it('finds the votes if only the candidate records its messages', () => {
  const events = cluster().events.flatMap((event) => {
    if (event.kind === 'start' || event.node !== 'n1') return [];
    const { sentAs: _, ...unlinked } = event;
    return unlinked;
  });
  expect(checkRaft({ source: 'files', events }).overview.groups[0]?.elections).toMatchObject([
    { candidate: 'n1', votes: [{ node: 'n2' }, { node: 'n3' }] },
  ]);
});
