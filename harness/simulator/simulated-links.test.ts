import { expect, it } from 'vitest';
import { leadersByTraffic } from './simulated-links.ts';

it('the node that exchanges messages with all others is the likely leader', () => {
  const nodes = ['n1', 'n2', 'n3'];
  const elected = ['n1 n3 100 250 5000', 'n3 n1 100 250 5000', 'controller n1 10 5000 5000'];
  const led = ['n2 n1 100 4990 5000', 'n1 n2 100 4991 5000', 'n2 n3 100 4990 5000', 'n3 n2 100 4991 5000'];
  expect(leadersByTraffic(nodes, [...elected, ...led].join('\n'))).toEqual(['n2']);
  expect(leadersByTraffic(nodes, 'controller n1 10 5000 5000')).toEqual([]);
});
