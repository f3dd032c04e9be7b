import { expect, it } from 'vitest';
import { usedNodes } from './used-nodes.ts';

const role = (name: string, ...nodes: string[]) => ({
  name,
  nodes,
  clientNodes: name === 'app' ? nodes : [],
});
const roles = [
  role('app', 'app-1', 'app-2'),
  role('db', 'db-1', 'db-2'),
  role('cache', 'cache'),
  role('worker', 'worker'),
];
const dependenciesOf = (node: string) => (node === 'worker' ? ['db-1'] : []);
const traffic = [
  ['app-1', 'db-1'],
  ['app-1', 'cache'],
  ['db-1', 'db-2'],
  ['worker', 'db-1'],
].flatMap(([a = '', b = '']) => [
  { from: a, to: b },
  { from: b, to: a },
]);

it.each([
  ['app-1', ['db-1', 'cache', 'db-2']],
  ['app-2', []],
  ['db-1', ['db-2']],
  ['cache', []],
  ['worker', ['db-1', 'db-2']],
])('%s uses %j', (node, used) => {
  expect(usedNodes(node, { roles, dependenciesOf, traffic })).toEqual(used);
});

it('assumes that the nodes of a role use each other where traffic cannot be seen', () => {
  expect(usedNodes('worker', { roles, dependenciesOf, traffic: undefined })).toEqual(['db-1', 'db-2']);
});
