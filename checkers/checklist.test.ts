import { expect, it } from 'vitest';
import {
  conclusionOf,
  fillIn,
  itemFor,
  met,
  notShown,
  openDetails,
  violated,
  withViolationsAccepted,
} from './checklist.ts';
import { oneRun } from './item-evidence.ts';
import { addUp } from './items.ts';

const kill = { kind: 'fault', name: 'kill' } as const;
const crashes = { kind: 'check', name: 'crashes' } as const;

it('a goal that nothing reported on is not shown, and an empty list is not valid', () => {
  const items = fillIn([kill, crashes], [met(crashes, 'none', oneRun)], ({ name }) => `no ${name}`);
  expect(items).toEqual([met(crashes, 'none', oneRun), notShown(kill, 'no kill')]);
  expect(conclusionOf(items)).toBe('unknown');
  expect(conclusionOf([])).toBe('unknown');
});

it.each([
  [met(kill, '', oneRun), 'valid'],
  [notShown(kill, ''), 'unknown'],
  [notShown(kill, '', 'interrupted'), 'interrupted'],
  [notShown(kill, '', 'harness-failure'), 'harness-failure'],
])('accepting a violation leaves %j to decide', (other, conclusion) => {
  const items = [violated(crashes, 'n1 crashed'), other];
  expect(conclusionOf(items)).toBe('violation');
  expect(conclusionOf(withViolationsAccepted(items))).toBe(conclusion);
});

it.each([
  [notShown(kill, ''), 'valid'],
  [notShown(kill, '', 'stall'), 'unknown'],
  [violated(kill, ''), 'violation'],
])('a run that met a goal and one with %j add up to %s, in any order', (other, conclusion) => {
  expect(conclusionOf(addUp([met(kill, '', oneRun), other]))).toBe(conclusion);
  expect(conclusionOf(addUp([other, met(kill, '', oneRun)]))).toBe(conclusion);
});

it.each(['valid', 'violation', 'unknown', 'harness-failure', 'interrupted'] as const)(
  'the item for a list that is %s leads to the same conclusion',
  (conclusion) => {
    expect(conclusionOf([itemFor(kill, conclusion, '', oneRun)])).toBe(conclusion);
  },
);

it('another run can make up for an unknown one, and obstacles are named first', () => {
  expect(conclusionOf(addUp([itemFor(kill, 'unknown', '', oneRun), met(kill, '', oneRun)]))).toBe('valid');
  expect(itemFor(kill, 'unknown', '', oneRun)).toEqual(notShown(kill, ''));
  const open = [notShown(kill, 'no kill'), notShown(crashes, 'no disk', 'harness-failure')];
  expect(openDetails(open)).toEqual(['no disk', 'no kill']);
});
