import { expect, it } from 'vitest';
import { History, type NewOp } from '../history/history.ts';
import { fault, scripted } from '../history/scripted-history.fixture.ts';
import type { Json } from '../json.ts';
import { faultSpans } from './fault-spans.ts';
import { nodeFaults } from './node-faults.ts';

const bands = [{ name: 'power', from: ['power-off'], to: ['power-on'], colour: '' }];

function startWithWriteAt(node: string, seen = {}): number | undefined {
  const value = { status: 'applied', evidence: { targets: ['db'], nodes: { db: { now: 'dead', ...seen } } } };
  const ops: NewOp[] = [
    { process: 'nemesis', type: 'invoke', f: 'power-off', time: 10 },
    { process: 0, node, type: 'invoke', f: 'write', value: 1, time: 20 },
    { process: 0, node, type: 'ok', f: 'write', value: 1, time: 30 },
    { process: 'nemesis', type: 'info', f: 'power-off', value, time: 40 },
  ];
  return faultSpans(History.of(ops), bands)[0]?.struckAt;
}

it('one that waited for its moment begins when its call ends', () => {
  expect(startWithWriteAt('app', { struckAtEnd: true })).toBe(40);
});

it('a power loss begins after the last answer of its node', () => {
  expect(startWithWriteAt('db')).toBe(30);
  expect(startWithWriteAt('app')).toBe(10);
});

const [down, up] = [
  { status: 'applied', was: 'running', now: 'dead' },
  { status: 'applied', was: 'dead', now: 'running' },
];

function call(f: string, nodes: Record<string, Json>, status: 'applied' | 'failed' = 'applied') {
  return fault(f, status, Object.keys(nodes), { targets: Object.keys(nodes), nodes });
}

it("another fault's heal ends the span of the node that it restarts, but not that of the fault", () => {
  const history = scripted(
    ...call('power-off', { n1: down, n2: down }),
    ...call('start', { n1: up }),
    ...call('power-on', { n1: { status: 'skipped', was: 'running' }, n2: up }),
  );
  expect(nodeFaults(history, bands, ['n1', 'n2'], Infinity)).toMatchObject([
    { node: 'n1', endIndex: 3, isConfirmed: true },
    { node: 'n2', endIndex: 5, isConfirmed: true },
  ]);
  expect(faultSpans(history, bands)).toMatchObject([{ healIndex: 4, endIndex: 5 }]);
});

it('a node may be rid of its fault from a heal that failed, and is so from the one that saw it run', () => {
  const history = scripted(
    ...call('power-off', { n1: down }),
    ...call('power-on', { n1: { status: 'failed' } }, 'failed'),
    ...call('power-on', { n1: up }),
  );
  expect(nodeFaults(history, bands, ['n1'], Infinity)).toMatchObject([{ healIndex: 2, endIndex: 5 }]);
  expect(faultSpans(history, bands)).toMatchObject([{ healIndex: 4, endIndex: 5 }]);
});

it('a node that was found running came back at an unknown time', () => {
  const history = scripted(
    ...call('power-off', { n1: down }),
    ...call('power-on', { n1: { ...up, was: 'running' } }),
  );
  expect(nodeFaults(history, bands, ['n1'], Infinity)).toMatchObject([{ endIndex: 3, isConfirmed: false }]);
});
