import { expect, it } from 'vitest';
import { cluster, network } from './cluster.fixture.ts';

it('counts each sent reply once, and as paired only if it had a request', () => {
  expect(cluster().findings()).toMatchObject({ replies: 5, pairedReplies: 5 });
  const nodes = network();
  nodes.ask('n1', 'n2', 1, [0, 0]);
  nodes.send('n3', 'n1', { term: 1, voteGranted: false });
  expect(nodes.findings()).toMatchObject({ replies: 2, pairedReplies: 1 });
});
