import { expect, test } from 'vitest';
import { callValue } from './call-targets.ts';

const nodes = ['n1', 'n2', 'n3'];

test.each([
  ['kill', 'kill', 'n1', ['n1']],
  ['kill', 'kill', { targets: 'leader', force: true }, { targets: 'primaries', force: true }],
  ['kill', 'kill', 'leader', 'primaries'],
  ['kill', 'kill', 'primaries', 'primaries'],
  ['kill', 'kill', ['n2'], ['n2']],
  ['kill', 'kill', { targets: 'leader', program: 'agent' }, { targets: 'primaries', program: 'agent' }],
  ['kill', 'kill', { role: 'db', target: 'leader' }, { role: 'db', target: 'primaries' }],
  ['clock', 'bump-clock', { targets: 'n2', byMs: 5 }, { targets: ['n2'], byMs: 5 }],
  ['snapshot', 'take-snapshot', 'leader', 'primaries'],
  ['transfer', 'transfer-leader', 'n3', ['n3']],
  ['membership', 'shrink', 'leader', 'primaries'],
  ['kill', 'kill', 'LEADER', 'primaries'],
  ['kill', 'kill', 'N1', ['n1']],
  ['kill', 'kill', { Targets: ['N2'], FORCE: true }, { targets: ['n2'], force: true }],
  ['partition', 'start-partition', [['N1'], ['n2', 'N3']], [['n1'], ['n2', 'n3']]],
  ['partition', 'start-partition', { N1: ['N2'] }, { n1: ['n2'] }],
  ['kill', 'start', undefined, undefined],
  ['partition', 'start-partition', 'leader', 'leader'],
  ['partition', 'start-partition', 'each-leader', 'each-leader'],
])('%s: the call %s takes %j as %j', (fault, f, value, expected) => {
  expect(callValue({ flag: '--fault-calls', faults: [fault], nodes }, f, value)).toEqual(expected);
});

test('a misspelled target is refused with the nearest word', () => {
  expect(() => callValue({ flag: '--fault-calls', faults: ['kill'], nodes }, 'kill', 'leeder')).toThrow(
    /"kill" cannot target 'leeder'.*leader/,
  );
});

test('a malformed force is refused', () => {
  expect(() =>
    callValue({ flag: '--fault-calls', faults: ['kill'], nodes }, 'kill', { targets: 'all', force: 'yes' }),
  ).toThrow(/"kill" cannot take .*"force":true/);
});
