import { expect, it } from 'vitest';
import { met, notShown } from './checklist.ts';
import { excused } from './excused-event.ts';
import { oneRun } from './item-evidence.ts';
import { addUp, itemsOf, listsOf } from './items.ts';
import { unchecked } from './unchecked-item.ts';

const failover = { kind: 'situation', name: 'failover' } as const;
const gap = unchecked({ level: 'warning', name: 'failover', why: 'no leader', closedBy: failover });
const exit = excused({ excuse: 'job', level: 'detail', signature: 'exit', sentence: 'first', reason: 'r' });

it('keeps the first of each event, with the total count', () => {
  const other = { ...exit, excuse: 'recycling' };
  expect(addUp([exit, other, { ...exit, sentence: 'later', count: 2 }])).toEqual([
    { ...exit, count: 3 },
    other,
  ]);
});

it('lists a gap once, until a run has an item for the goal that closes it', () => {
  const elsewhere = met({ kind: 'fault', name: 'failover' }, '', oneRun);
  expect(addUp([gap, elsewhere, gap])).toEqual([gap, elsewhere]);
  for (const item of [met(failover, '', oneRun), notShown(failover, 'it ran out of time')]) {
    expect(addUp([gap, item])).toEqual([item]);
    expect(addUp([item, gap])).toEqual([item]);
  }
});

it('keeps a gap that names no such goal, whatever is met', () => {
  const items = [
    unchecked({ level: 'warning', kind: 'fault', name: 'kill', why: '' }),
    met({ kind: 'fault', name: 'kill' }, '', oneRun),
  ];
  expect(addUp(items)).toEqual(items);
});

it('stores each item in the list of its state', () => {
  const item = met(failover, '', oneRun);
  expect(listsOf([gap, exit, item])).toEqual({ checklist: [item], excused: [exit], omissions: [gap] });
  expect(itemsOf(listsOf([gap, exit, item]))).toEqual([item, exit, gap]);
});
