import { expect, it } from 'vitest';
import { faultCalls } from '../../../../checkers/faults/fault-spans.ts';
import { History } from '../../../../checkers/history/history.ts';
import type { Json } from '../../../../checkers/json.ts';
import { requestedChangesOf } from './requested-changes.ts';

type Call = [f: string, outcome: Json];

const nodes = ['n1', 'n2', 'n3'];
const shrink: Call = ['shrink', { status: 'applied', evidence: { targets: ['n3'], voters: ['n1', 'n2'] } }];
const grow: Call = [
  'grow',
  { status: 'applied', evidence: { targets: ['n3'], rejoined: ['n3'], voters: nodes } },
];
const cutOff: Call = ['shrink-cut-off', { status: 'applied', evidence: { targets: ['n2', 'n3'] } }];
const skipped = (f: string, reason: string, evidence = {}): Call => [
  f,
  { status: 'skipped', reason, evidence },
];

/** Call i lasts from second 2i to the next. */
function changesOf(...calls: Call[]) {
  const history = History.of(
    calls.flatMap(([f, value], i) => [
      { process: 'nemesis', type: 'info', f, time: 2 * i * 1e9 } as const,
      { process: 'nemesis', type: 'info', f, time: (2 * i + 1) * 1e9, value } as const,
    ]),
  );
  return requestedChangesOf(history, faultCalls(history), nodes);
}

it('ends a change with the call that completed it', () => {
  expect(changesOf(shrink, grow)).toEqual([
    { from: 0, targets: ['n3'], end: { time: 1e9, members: ['n1', 'n2'], rejoined: [] } },
    { from: 2e9, targets: ['n3'], end: { time: 3e9, members: nodes, rejoined: ['n3'] } },
  ]);
});

it('keeps a request with an unknown outcome open until a grow', () => {
  const timedOut = skipped('shrink', 'timed out');
  expect(changesOf(timedOut, shrink, grow)).toMatchObject([{ from: 0, targets: ['n3'], end: { time: 5e9 } }]);
  expect(changesOf(timedOut, skipped('grow', 'no node was removed'))).toEqual([
    { from: 0, targets: [], end: { time: 3e9, rejoined: [] } },
  ]);
  expect(changesOf(timedOut)).toEqual([{ from: 0, targets: nodes }]);
});

it("learns from the grow which of an isolated leader's removals took effect", () => {
  expect(changesOf(cutOff, grow)[0]?.targets).toEqual(['n3']);
  expect(changesOf(cutOff, skipped('grow', 'timed out'), grow)[0]?.targets).toContain('n2');
});

it('ignores calls that requested nothing', () => {
  const declined = skipped('shrink', 'no voter can be removed', { voters: nodes });
  expect(changesOf(declined, skipped('grow', 'no node was removed'))).toEqual([]);
});
