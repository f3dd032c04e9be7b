import { describe, expect, it } from 'vitest';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import { bands } from '../../testdata/synthetic-ops.ts';
import { faultActions, faultTotals, shadedSpans, spanText } from './fault-history.ts';
import { describeFaultsBetween } from './faults-at-answer.ts';

function call(f: string, from: number, to: number, value: Json, outcome: Json): NewOp[] {
  return [
    { type: 'invoke', process: 'nemesis', f, time: from, value },
    { type: 'info', process: 'nemesis', f, time: to, value: outcome },
  ];
}

const applied: Json = { status: 'applied', evidence: {} };

describe('the fault schedule', () => {
  it('has the targets, the outcome and the reason of each call', () => {
    const history = History.of([
      ...call('kill', 10, 20, 'minority', {
        status: 'applied',
        evidence: {
          targets: ['n1', 'n2'],
          nodes: {
            n1: { status: 'applied', was: 'running', now: 'dead', ms: 7 },
            n2: { was: 'running', now: 'dead' },
          },
          ms: 8,
        },
      }),
      ...call('kill', 30, 31, 'one', { status: 'skipped', reason: 'it is dead already', evidence: {} }),
      ...call('start', 40, 50, null, applied),
      ...call('phase', 60, 60, 'final', applied),
      { type: 'invoke', process: 'nemesis', f: 'pause', time: 70 },
    ]);
    const actions = faultActions(history, bands);
    expect(
      actions.map(({ f, target, status, kind, from, to }) => [f, target, status, kind, from, to]),
    ).toEqual([
      ['kill', 'minority: n1, n2', 'applied', 'harm', 10, 20],
      ['kill', 'one', 'skipped', 'harm', 30, 31],
      ['start', '', 'applied', 'heal', 40, 50],
      ['phase', 'final', 'applied', undefined, 60, 60],
      ['pause', '', 'unknown', 'harm', 70, undefined],
    ]);
    expect(actions[1]?.reason).toBe('it is dead already');
  });

  it('describes the argument of a call in words', () => {
    const outcome = { status: 'applied', evidence: { targets: ['n2'] } };
    const history = History.of(call('bump-clock', 8, 9, { targets: 'primaries', byMs: -30_000 }, outcome));
    expect(faultActions(history, bands)[0]?.target).toBe('by -30 seconds, targets primaries: n2');
  });

  it('does not count a fault on links that no node uses, and gives the reason', () => {
    const unused = 'n1 and n2 were not using the links between them';
    const outcome = { status: 'applied', evidence: { unused } };
    const actions = faultActions(History.of(call('start-partition', 0, 1, 'one', outcome)), bands);
    expect(actions[0]).toMatchObject({ status: 'skipped', reason: unused });
    const history = History.of(call('start-partition', 10, 20, null, outcome));
    expect(shadedSpans(history, bands)).toMatchObject([{ hasNoEffect: true }]);
    expect(faultTotals(actions, bands)[0]).toMatchObject({ name: 'partition', applied: 0, skipped: 1 });
  });

  it('treats a completion with an unknown value as an unknown outcome', () => {
    const history = History.of(call('kill', 0, 1, null, { n1: 'killed' }));
    expect(faultActions(history, bands)[0]).toMatchObject({ status: 'unknown', reason: 'n1 killed' });
  });

  it('counts by fault, including requested faults that were never attempted', () => {
    const history = History.of([
      ...call('kill', 0, 1, null, applied),
      ...call('start', 2, 3, null, { status: 'failed', evidence: {} }),
    ]);
    expect(faultTotals(faultActions(history, bands), bands)).toMatchObject([
      { name: 'partition', applied: 0 },
      { name: 'kill', applied: 1, healed: 0, notHealed: 1 },
      { name: 'pause', applied: 0 },
    ]);
  });

  it('merges overlapping spans of one fault', () => {
    const history = History.of([
      ...call('kill', 10, 20, null, applied),
      ...call('kill', 30, 40, null, applied),
      ...call('start', 50, 60, null, applied),
      ...call('kill', 80, 90, null, applied),
    ]);
    expect(shadedSpans(history, bands)).toMatchObject([
      { name: 'kill', from: 10, to: 60, isHealed: true, harms: 2 },
      { name: 'kill', from: 80, to: 90, isHealed: false, harms: 1 },
    ]);
  });

  it.each<[Json]>([[['n1']], ['one']])('ends the period of one node at its own heal: %j', (target) => {
    const on = (...targets: string[]): Json => ({
      status: 'applied',
      evidence: { targets, nodes: Object.fromEntries(targets.map((node) => [node, { status: 'applied' }])) },
    });
    const history = History.of([
      ...call('kill', 1e9, 1e9, 'minority', on('n1', 'n3')),
      ...call('start', 2e9, 2e9, target, on('n1')),
      ...call('start', 9e9, 9e9, 'all', on('n3')),
    ]);
    expect(describeFaultsBetween(history, { faults: bands, nodes: [] }, { from: 0, to: 9e9 })).toEqual([
      'kill: n1 (1.0 s to 2.0 s)',
      'kill: n3 (1.0 s to 9.0 s)',
    ]);
    expect(shadedSpans(history, bands)[0]?.stages).toEqual([
      { from: 1e9, to: 2e9, targets: ['n1', 'n3'] },
      { from: 2e9, to: 9e9, targets: ['n3'] },
    ]);
  });

  it('splits a span into stages where its targets changed', () => {
    const on = (node: string, more = {}): Json => ({
      status: 'applied',
      evidence: { targets: [node], ...more },
    });
    const stagesOf = (f: string, more = {}) =>
      shadedSpans(
        History.of([
          ...call(f, 10, 20, null, on('n2')),
          ...call(f, 30, 40, null, on('n3', more)),
          ...call('phase', 50, 60, null, applied),
        ]),
        bands,
      ).flatMap(({ stages }) => stages);
    const first = { from: 10, to: 30, targets: ['n2'] };
    expect(stagesOf('start-partition', { replaces: true })).toEqual([
      first,
      { from: 30, to: 60, targets: ['n3'] },
    ]);
    expect(stagesOf('kill')).toEqual([first, { from: 30, to: 60, targets: ['n2', 'n3'] }]);
  });

  it('has the targets of the fault or the shape of the partition in each span', () => {
    const seen = (evidence: Json): Json => ({ status: 'applied', evidence });
    const history = History.of([
      ...call('kill', 10, 20, 'one', seen({ targets: ['n1'] })),
      ...call('kill', 30, 40, 'one', seen({ targets: ['n2'], note: 'no node claims to be the leader' })),
      ...call('start', 50, 60, null, applied),
      ...call('start-partition', 70, 80, 'leader', seen({ note: 'the leader n1 is isolated' })),
    ]);
    expect(shadedSpans(history, bands).map((span) => spanText(span))).toEqual([
      'kill: n1; n2 (0.000 s to 0.000 s)',
      'partition: the leader n1 is isolated (0.0 s to the end, not healed)',
    ]);
  });
});
