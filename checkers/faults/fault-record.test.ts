import { expect, test } from 'vitest';
import { cutOffNodes } from './connectivity.ts';
import { evidenceIn, parseFaultRecord } from './fault-record.ts';

test.each([undefined, null, 'isolated', ['n1'], { status: 'done' }, { n1: ['n2'] }])(
  '%j is no record',
  (value) => {
    expect(parseFaultRecord(value)).toBeUndefined();
  },
);

test('members of the wrong type are left out, and unknown ones stay', () => {
  const evidence = {
    targets: 'n1',
    grudge: { n1: ['n2', 3], n2: 'n1' },
    nodes: { n1: { now: 1, ms: 2 }, n2: null },
    own: 1,
  };
  expect(evidenceIn({ status: 'applied', evidence })).toEqual({
    grudge: { n1: ['n2'] },
    nodes: { n1: { ms: 2 } },
    own: 1,
  });
});

test.each([
  ['an isolated node', { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] }, ['n1']],
  ['a node that hears nobody', { n1: ['n2', 'n3'] }, ['n1']],
  ['a node that nobody hears', { n2: ['n1'], n3: ['n1'] }, ['n1']],
  ['a bridge', { n1: ['n2'], n2: ['n1'] }, []],
])('the nodes that are cut off with %s', (_, grudge, expected) => {
  expect(cutOffNodes({ grudge }, ['n1', 'n2', 'n3'])).toEqual(expected);
});
