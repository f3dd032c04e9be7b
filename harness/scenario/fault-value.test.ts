import { expect, test } from 'vitest';
import { faultNames } from '../nemesis/registry.ts';
import { faultValue } from './fault-value.ts';
import { type FaultCallName, faultVerbsOf } from './verb-names.ts';

const valueOf = (verb: string, target?: unknown, options?: unknown) =>
  faultValue(faultVerbsOf(faultNames).get(verb) as FaultCallName, { target, options }, ['n1', 'n2', 'n3']);

test.each<[string, unknown[], unknown]>([
  ['kill', ['n1'], ['n1']],
  ['kill', ['leader'], 'primaries'],
  ['start', [], undefined],
  ['start', ['n2'], ['n2']],
  ['shrink', ['leader'], 'primaries'],
  ['startPartition', ['leader'], 'leader'],
  ['startDelay', [[['n1'], ['n2']]], [['n1'], ['n2']]],
  ['bumpClock', ['n1', { byMs: -5 }], { targets: ['n1'], byMs: -5 }],
])('%s takes %j', (verb, args, value) => {
  expect(valueOf(verb, ...args)).toEqual(value);
});

test.each<[string, unknown[], string]>([
  ['kill', [], 'its target is missing'],
  ['kill', ['n1', 'n2'], 'pass several nodes as a list'],
  ['kill', [[]], 'the list of nodes is empty'],
  ['shrink', ['n9'], "unknown target 'n9'"],
  ['shrink', ['minority'], "unknown target 'minority'"],
  ['start', ['minority'], "unknown target 'minority'"],
  ['startPartition', [['n1', 'n2']], 'to isolate nodes, use cut'],
  ['bumpClock', ['n1', { by: 5 }], 'cannot take'],
])('%s refuses %j', (verb, args, reason) => {
  expect(() => valueOf(verb, ...args)).toThrow(reason);
});
