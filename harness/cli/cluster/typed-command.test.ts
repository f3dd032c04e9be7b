import { expect, test } from 'vitest';
import { type Grammar, parseCommand } from './typed-command.ts';

const calls = ['read', 'write', 'cas'];
const faultVerbs = ['cut', 'heal', 'kill', 'start', 'startPartition', 'shrink', 'grow'];
const grammar: Grammar = {
  nodes: ['n1', 'n2', 'n3'],
  verbs: [...calls, ...faultVerbs, 'sleep', 'until'],
  faults: ['partition', 'kill', 'membership'],
  calls,
  isRegister: true,
};

const parsed = (line: string, changes: Partial<Grammar> = {}) =>
  parseCommand(line.split(' '), { ...grammar, ...changes });
const one = (name: string) => ({ names: [name], isList: false });

test.each([
  ['write n1 5 6', [one('n1'), { json: '5' }, { json: 6 }]],
  ['write leader leader n2', [one('leader'), { json: 'leader' }, { json: 'n2' }]],
  ['read followers x', [{ names: ['followers'], isList: true }, { json: 'x' }]],
  ['cut n1 n2,n3', [one('n1'), { names: ['n2', 'n3'], isList: true }]],
  ['kill minority {"force":true}', [{ json: 'minority' }, { json: { force: true } }]],
  ['start-partition leader', [{ json: 'leader' }]],
  ['sleep 100', [{ json: 100 }]],
])('reads the arguments of "%s"', (line, args) => {
  expect(parsed(line).args).toEqual(args);
});

test("prefers a workload's call to the fault with that short name", () => {
  expect(parsed('add n1').verb).toBe('grow');
  const set = { calls: ['add'], verbs: ['add', 'grow'], isRegister: false };
  expect(parsed('add n1 7', set)).toEqual({ verb: 'add', kind: 'call', args: [one('n1'), { json: 7 }] });
});

test.each([
  ['remove', 'the node is missing'],
  ['kill n1,n9', "there is no node 'n9'"],
  ['write n1 x', 'usage: faultline cluster write NODES KEY VALUE'],
  ['power-off n1', 'faultline cluster up --nemesis power'],
  ['until', 'unknown action'],
])('refuses "%s"', (line, reason) => {
  expect(() => parsed(line)).toThrow(reason);
});
