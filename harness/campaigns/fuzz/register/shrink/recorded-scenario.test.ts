import { describe, expect, it } from 'vitest';
import { HistoryBuilder, type NewOp } from '../../../../../checkers/history/history.ts';
import type { Json } from '../../../../../checkers/json.ts';
import { recordedCalls } from './recorded-calls.ts';

const ms = 1_000_000;

function calls(ops: readonly NewOp[], options = {}) {
  const builder = new HistoryBuilder();
  for (const op of ops) builder.append(op);
  return recordedCalls(builder.build(), { concurrency: 4, ...options });
}

/** The invocation of a fault step and its completion. */
function step(atMs: number, f: string, asked: Json | undefined, outcome: Json): readonly NewOp[] {
  const value = asked === undefined ? {} : { value: asked };
  return [
    { time: atMs * ms, type: 'invoke', process: 'nemesis', f, ...value },
    { time: (atMs + 1) * ms, type: 'info', process: 'nemesis', f, value: outcome },
  ];
}

describe('the calls of a history', () => {
  it('include the client invocations, on the threads of their processes', () => {
    const made = calls([
      { time: 2 * ms, type: 'invoke', process: 5, f: 'write', key: 'x', value: 1, node: 'n2' },
      { time: 3 * ms, type: 'info', process: 5, f: 'write', key: 'x' },
      { time: 4_000_500, type: 'invoke', process: 9, f: 'read', key: 'x', node: 'n2' },
    ]);
    expect(made).toEqual([
      { atMs: 2, thread: 1, f: 'write', key: 'x', value: 1 },
      { atMs: 4.001, thread: 1, f: 'read', key: 'x' },
    ]);
  });

  it('can be limited to some client operations; all fault steps stay', () => {
    const made = calls(
      [
        ...step(1, 'kill', undefined, { status: 'applied', evidence: { targets: ['n1'] } }),
        { time: 2 * ms, type: 'invoke', process: 0, f: 'read', key: 'x' },
        { time: 2 * ms, type: 'invoke', process: 1, f: 'read', key: 'y' },
      ],
      { only: new Set([3]) },
    );
    expect(made.map(({ thread, key }) => [thread, key])).toEqual([
      ['nemesis', undefined],
      [1, 'y'],
    ]);
  });

  it('record the targets of a fault, so that a replay hits the same nodes', () => {
    const grudge = { n1: ['n2'], n2: ['n1'] };
    const made = calls([
      ...step(1, 'kill', undefined, { status: 'applied', evidence: { targets: ['n3'] } }),
      ...step(3, 'start-partition', 'majority', { status: 'applied', evidence: { grudge } }),
    ]);
    expect(made).toEqual([
      { atMs: 1, thread: 'nemesis', f: 'kill', value: ['n3'] },
      { atMs: 3, thread: 'nemesis', f: 'start-partition', value: grudge },
    ]);
  });

  it('record the offset of each clock', () => {
    const nodes = { n1: { byMs: 40 }, n2: { byMs: -7 } };
    const made = calls(
      step(1, 'bump-clock', undefined, { status: 'applied', evidence: { targets: ['n1', 'n2'], nodes } }),
    );
    expect(made.map(({ value }) => value)).toEqual([
      { targets: ['n1'], byMs: 40 },
      { targets: ['n2'], byMs: -7 },
    ]);
  });

  it('omit steps without effect, and keep a wait for a leader only on request', () => {
    const ops = [
      ...step(1, 'phase', 'main', { status: 'applied', evidence: {} }),
      ...step(3, 'kill', undefined, { status: 'applied', evidence: { targets: [] } }),
      ...step(5, 'start-partition', undefined, { status: 'skipped', evidence: { grudge: {} } }),
      ...step(7, 'await-leader', undefined, { status: 'failed', evidence: {} }),
    ];
    expect(calls(ops)).toEqual([]);
    expect(calls(ops, { keepsWaits: true })).toEqual([{ atMs: 7, thread: 'nemesis', f: 'await-leader' }]);
  });
});
