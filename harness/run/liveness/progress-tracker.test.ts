import { expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { isStalled, noProgress, trackProgress } from './progress-tracker.ts';

type Event = Omit<Op, 'time' | 'index'>;

const event = (type: Op['type'], f: string, process = 0, more: Partial<Event> = {}): Event => ({
  type,
  f,
  process,
  node: `n${process + 1}`,
  ...more,
});
const call = (outcome: Op['type'], f: string, process = 0, more: Partial<Event> = {}): Event[] => [
  event('invoke', f, process, more),
  event(outcome, f, process, more),
];
const heal: Event = { type: 'invoke', process: 'nemesis', f: 'await-leader' };
const worked = call('ok', 'write');

const track = (...events: Event[]) =>
  events.reduce(
    (progress, each, time) => trackProgress(progress, { ...each, time, index: time }, ['write', 'txn']),
    noProgress,
  );

it('a write that is invoked after the heal is a recovery, until writes stop succeeding', () => {
  const progress = track(...worked, heal, ...worked, ...call('fail', 'write'));
  expect(progress).toMatchObject({ servedAt: 4, healedAt: 2, attempts: 1 });
  expect(isStalled(progress, 0.1e9)).toBe(false);
  expect(isStalled(progress, 1e9)).toBe(true);
});

it.each<[string, Event[]]>([
  ['a write that was invoked before the heal', [event('invoke', 'write'), heal, event('ok', 'write')]],
  ['a read', [heal, ...call('ok', 'read')]],
  ['a read after a failed write', [heal, ...call('fail', 'write'), ...call('ok', 'read')]],
  ['a read during a write of another client', [heal, event('invoke', 'write', 1), ...call('ok', 'read')]],
  ['a read-only transaction', [heal, ...call('ok', 'txn', 0, { value: [['r', 'x', null]] })]],
  ['a write after another nemesis call', [{ ...heal, f: 'start' }, ...worked]],
])('%s is no recovery', (_, events) => {
  expect(track(...worked, ...events).servedAt).toBeUndefined();
});

it('a transaction with a write is a recovery', () => {
  const value = [
    ['r', 'x', null],
    ['w', 'x', 1],
  ];
  expect(track(heal, ...call('ok', 'txn', 0, { value })).servedAt).toBe(2);
});

it('a write counts although another client failed meanwhile', () => {
  expect(
    track(heal, event('invoke', 'write'), ...call('fail', 'write', 1), event('ok', 'write')).servedAt,
  ).toBe(4);
});

it.each<[string, Event[], boolean]>([
  ['writes fail', [...worked, ...call('fail', 'write'), heal, ...call('fail', 'write')], true],
  ['a call hangs', [...worked, event('invoke', 'read'), heal], true],
  ['no client is trying', [...worked, heal, ...call('ok', 'read')], false],
  [
    'no write ever succeeded',
    [...call('ok', 'read'), ...call('fail', 'write'), heal, ...call('fail', 'write')],
    false,
  ],
])('if %s, the cluster counts as stalled or not', (_, events, expected) => {
  expect(isStalled(track(...events), 0)).toBe(expected);
});

it('remembers a failed write on a node, and a failed read only until the next success', () => {
  const { failures, healedAt } = track(
    heal,
    { ...heal, type: 'info' },
    ...call('info', 'write', 0),
    ...call('ok', 'read', 0),
    ...call('fail', 'read', 1),
    ...call('fail', 'read', 2),
    ...call('ok', 'read', 2),
  );
  expect({ failures, healedAt }).toEqual({ failures: { n1: 'write', n2: 'read' }, healedAt: 0 });
});
