import { describe, expect, it } from 'vitest';
import { cutOf } from '../../../checkers/faults/node-faults.ts';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import { clockOf } from '../logs/log-times.ts';
import { nodeTimelines } from './node-timelines.ts';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
const band = (name: string, from: string, to: string) => ({
  name,
  from: [from],
  to: [to],
  colour: '#808080',
});
const bands = [
  band('kill', 'kill', 'start'),
  band('pause', 'pause', 'resume'),
  band('partition', 'start-partition', 'stop-partition'),
  band('clock', 'bump-clock', 'reset-clock'),
  band('slow', 'start-slow', 'stop-slow'),
];

function call(f: string, at: number, status: string, evidence: Json, took = 10): NewOp[] {
  return [
    { type: 'invoke', process: 'nemesis', f, time: at },
    { type: 'info', process: 'nemesis', f, time: at + took, value: { status, evidence } },
  ];
}

const applied = (was: string, now: string): Json => ({ status: 'applied', was, now });
const skipped = (was: string): Json => ({ status: 'skipped', was, reason: `it is ${was}` });

function strips(ops: NewOp[], leaders: Parameters<typeof nodeTimelines>[1]['leaders'] = []) {
  const result = nodeTimelines(History.of(ops), { nodes, bands, leaders, end: 1000 });
  return new Map(result.map((strip) => [strip.node, strip]));
}

describe('the state of each node', () => {
  it('has the versions of its program, from the start of the run', () => {
    const moved = (f: string, at: number, before: string, version: string) =>
      call(f, at, 'applied', { nodes: { n1: { status: 'applied', before, version, now: 'running' } } });
    const all = strips([...moved('upgrade', 100, '1.4', '1.5'), ...moved('downgrade', 300, '1.5', '1.4')]);
    expect(all.get('n1')?.versions).toEqual([
      { version: '1.4', from: 0, to: 110 },
      { version: '1.5', from: 110, to: 310 },
      { version: '1.4', from: 310, to: 1000 },
    ]);
    expect(all.get('n2')?.versions).toEqual([]);
  });

  it('a node is down until a start that affected it, not until one that skipped it', () => {
    const found = strips([
      ...call('kill', 100, 'applied', {
        nodes: { n1: applied('running', 'dead'), n2: applied('running', 'dead') },
      }),
      ...call('start', 200, 'applied', {
        nodes: { n1: applied('dead', 'running'), n2: { status: 'failed', was: 'dead' } },
      }),
      ...call('start', 300, 'applied', { nodes: { n1: skipped('running'), n2: applied('dead', 'running') } }),
    ]);
    expect(found.get('n1')?.spans).toEqual([
      { kind: 'dead', fault: 'kill', what: 'down', from: 100, to: 210 },
    ]);
    expect(found.get('n2')?.spans).toEqual([
      { kind: 'dead', fault: 'kill', what: 'down', from: 100, to: 310 },
    ]);
    expect(found.get('n3')?.spans).toEqual([]);
  });

  it('a skipped fault has no span, and a fault that was never healed lasts to the end', () => {
    const found = strips([
      ...call('pause', 100, 'failed', {
        nodes: { n1: { status: 'skipped' }, n2: applied('running', 'paused') },
      }),
      ...call('kill', 120, 'skipped', { nodes: { n3: { status: 'skipped', was: 'dead' } } }),
    ]);
    expect(found.get('n1')?.spans).toEqual([]);
    expect(found.get('n2')?.spans).toEqual([
      { kind: 'paused', fault: 'pause', what: 'paused', from: 100, to: 1000 },
    ]);
    expect(found.get('n3')?.spans).toEqual([]);
  });

  it('a partition cuts off nodes without a majority, and only links of the others', () => {
    const grudge = {
      n1: ['n3', 'n4', 'n5'],
      n2: ['n3', 'n4', 'n5'],
      n3: ['n1', 'n2'],
      n4: ['n1', 'n2'],
      n5: ['n1', 'n2'],
    };
    const found = strips([
      ...call('start-partition', 100, 'applied', { grudge, links: {} }),
      ...call('stop-partition', 200, 'applied', { links: {} }),
    ]);
    expect(found.get('n1')?.spans).toEqual([
      {
        kind: 'cut-off',
        fault: 'partition',
        what: 'cut from n3, n4, n5',
        short: 'n3,n4,n5',
        from: 100,
        to: 210,
      },
    ]);
    expect(found.get('n4')?.spans).toEqual([
      { kind: 'links', fault: 'partition', what: 'cut from n1, n2', short: 'n1,n2', from: 100, to: 210 },
    ]);
  });

  it('one blocked direction separates two nodes, and a ring leaves every node a majority', () => {
    expect(cutOf({ grudge: { n1: ['n2', 'n3', 'n4', 'n5'] }, clients: ['n1'] }, nodes)).toEqual([
      { node: 'n1', kind: 'cut-off', what: 'cannot hear any node; cut from its clients', short: 'deaf' },
      ...['n2', 'n3', 'n4', 'n5'].map((node) => ({
        node,
        kind: 'links',
        what: 'cannot send to n1',
        short: 'to n1',
      })),
    ]);
    const ring = { n1: ['n3', 'n4'], n2: ['n4', 'n5'], n3: ['n5', 'n1'], n4: ['n1', 'n2'], n5: ['n2', 'n3'] };
    expect(new Set(cutOf({ grudge: ring }, nodes).map(({ kind }) => kind))).toEqual(new Set(['links']));
  });

  it('a link rule is shown for its target nodes', () => {
    const found = strips(call('start-slow', 100, 'applied', { targets: ['n2'], links: { 'n2→n1': 'slow' } }));
    expect(found.get('n2')?.spans).toEqual([
      { kind: 'links', fault: 'slow', what: 'slow', from: 100, to: 1000 },
    ]);
    expect(found.get('n1')?.spans).toEqual([]);
  });

  it('a leadership ends when the node reports none or another term', () => {
    const found = strips(
      [],
      [
        { time: 0, wallMs: 0 },
        { time: 10, wallMs: 0, node: 'n1', term: 3 },
        { time: 50, wallMs: 0, node: 'n2', term: 4 },
        { time: 60, wallMs: 0, node: 'n1' },
        { time: 80, wallMs: 0, node: 'n2', term: 6 },
      ],
    );
    expect(found.get('n1')?.leads).toEqual([{ term: 3, from: 10, to: 60 }]);
    expect(found.get('n2')?.leads).toEqual([
      { term: 4, from: 50, to: 80 },
      { term: 6, from: 80, to: 1000 },
    ]);
  });

  it('a clock has the offsets that were read', () => {
    const sample = (f: string, at: number, offset: number): NewOp[] =>
      call(f, at, 'applied', { 'clock-offsets': { n4: 0.002, n5: offset } });
    const history = History.of([...sample('bump-clock', 100, -29.998), ...sample('reset-clock', 200, 0.002)]);
    expect(clockOf({ history }, 'n5')).toEqual([
      { since: 100, aheadMs: -29_998 },
      { since: 200, aheadMs: 2 },
    ]);
    expect(clockOf({ history }, 'n1')).toEqual([]);
  });
});
