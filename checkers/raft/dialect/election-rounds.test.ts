import { expect, it } from 'vitest';
import { type Cluster, cluster, network } from '../cluster.fixture.ts';

/** n1 has founded the cluster alone, so any later election may be a transfer. */
function founded(): Cluster {
  const c = network();
  for (const follower of ['n2', 'n3']) c.append('n1', follower, 1, [0, 0], [1]);
  return c;
}

function elect(c: Cluster, leader: string, voter: string, term: number): void {
  c.ask(leader, voter, term, [1, 1]);
  c.append(leader, voter, term, [1, 1], []);
}

it('finds a second vote for a request that left after its sender had begun to follow', () => {
  const c = founded();
  elect(c, 'n3', 'n2', 2);
  c.append('n3', 'n1', 2, [1, 1], []);
  c.ask('n1', 'n2', 2, [1, 1]);
  elect(c, 'n1', 'n2', 3);
  expect(c.rules()).toEqual(['two-votes']);
});

it('takes no request that is repeated after a restart for a second round', () => {
  const c = founded();
  c.ask('n3', 'n2', 2, [1, 1]);
  c.restart('n3');
  elect(c, 'n3', 'n2', 2);
  c.ask('n1', 'n2', 2, [1, 1]);
  expect(c.rules()).toEqual(['two-votes']);
});

it('accepts unmarked pre-votes, which the first election skips', () => {
  const c = cluster();
  for (const candidate of ['n1', 'n3']) c.ask(candidate, 'n2', 2, [1, 1]);
  elect(c, 'n3', 'n2', 2);
  expect(c.findings()).toMatchObject({ breaches: [], doubts: [{ what: 'single votes' }] });
});

it.each([
  ['current', 1],
  ['next', 2],
])('accepts unmarked pre-votes for the %s term, which transfers skip', (_, term) => {
  const c = founded();
  for (const candidate of ['n1', 'n3']) c.ask(candidate, 'n2', term, [1, 1]);
  elect(c, 'n3', 'n2', 2);
  elect(c, 'n2', 'n1', 3);
  elect(c, 'n1', 'n3', 4);
  expect(c.findings()).toMatchObject({ breaches: [], doubts: [{ what: 'single votes' }] });
});
