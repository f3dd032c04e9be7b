import { expect, test } from 'vitest';
import { requestedMembership } from './requested-membership.ts';

const membership = {
  voters: ['n1', 'n2', 'n3'],
  learners: ['n4'],
  addresses: { n3: 'h:3', n4: 'h:4' },
  joins: { n3: 7, n4: 9 },
};

test('a removal with a join number does not affect later nodes of that name', () => {
  const remove = (node: string, joined?: number) =>
    requestedMembership(membership, { op: 'remove-node', node, ...(joined !== undefined && { joined }) }, 20);
  const withoutN3 = { voters: ['n1', 'n2'], learners: ['n4'], addresses: { n4: 'h:4' }, joins: { n4: 9 } };
  expect([remove('n3'), remove('n3', 7)]).toEqual([withoutN3, withoutN3]);
  expect(remove('n2', 0)).toMatchObject({ voters: ['n1', 'n3'] });
  expect([remove('n3', 0), remove('n4', 7), remove('n2', 7)]).toEqual(Array(3).fill('joined-anew'));
  expect(remove('n5', 0)).toBe('unknown-node');
});
