import { expect, it } from 'vitest';
import type { FaultRecording } from './fault-recording.ts';
import { aimedAtRoles } from './fault-roles.ts';
import { recordedUntil, withoutIdleTime } from './shorter-recording.ts';

const call = (atMs: number, f: string, value?: FaultRecording['calls'][number]['value']) => ({
  atMs,
  tookMs: 10,
  f,
  ...(value !== undefined && { value }),
});
const recording: FaultRecording = {
  nodes: ['n1', 'n2', 'n3'],
  faults: ['kill', 'pause'],
  seed: 1,
  lengthMs: 20_000,
  calls: [
    call(4000, 'kill', ['n1']),
    call(6000, 'start', ['n1']),
    call(11_000, 'pause', ['n2']),
    call(13_000, 'resume', ['n2']),
  ],
};
const times = ({ calls, lengthMs }: FaultRecording) => [...calls.map(({ atMs }) => atMs), lengthMs];

it('leaves out what comes after the violation', () => {
  expect(recordedUntil(recording, 7000)).toMatchObject({ faults: ['kill'], lengthMs: 8000 });
  expect(times(recordedUntil(recording, 12_000))).toEqual([4000, 6000, 11_000, 13_000, 13_000]);
});

it('shortens the gaps between faults, but not the faults', () => {
  expect(times(withoutIdleTime(recording))).toEqual([1000, 3000, 4010, 6010, 8020]);
  const endless = { ...recording, calls: recording.calls.slice(0, 1), lengthMs: 9000 };
  expect(times(withoutIdleTime(endless))).toEqual([1000, 6000]);
});

it('names nodes by their role where the leader is known', () => {
  const alone = { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] };
  const halves = { n1: ['n3'], n2: ['n3'], n3: ['n1', 'n2'] };
  const calls = [
    call(1, 'start-partition', alone),
    call(2, 'start-partition', halves),
    call(3, 'kill', ['n1']),
    call(4, 'kill', ['n2']),
    call(5, 'kill', ['n1', 'n2']),
    call(6, 'start', ['n1']),
  ];
  const values = (...leaders: string[]) =>
    aimedAtRoles({ ...recording, faults: ['partition', 'kill'], calls }, () => leaders).calls.map(
      ({ value }) => value,
    );
  expect(values('n1')).toEqual(['leader', halves, 'primaries', 'follower', ['n1', 'n2'], undefined]);
  expect(values('n3', 'n1')).toEqual(['leader', halves, ['n1'], ['n2'], ['n1', 'n2'], undefined]);
  expect(values()).toEqual([alone, halves, ['n1'], ['n2'], ['n1', 'n2'], undefined]);
});

it('names the leader that is cut off in place of another one', () => {
  const alone = (name: string) =>
    Object.fromEntries(
      ['n1', 'n2', 'n3'].map((to) => [
        to,
        ['n1', 'n2', 'n3'].filter((from) => from !== to && (from === name || to === name)),
      ]),
    );
  const calls = [
    call(1, 'start-partition', alone('n1')),
    call(2, 'start-partition', alone('n2')),
    call(3, 'stop-partition'),
    call(4, 'start-partition', alone('n2')),
  ];
  const leaders = (ms: number) => (ms < 2 ? ['n1'] : ['n1', 'n2']);
  const aimed = aimedAtRoles({ ...recording, faults: ['partition'], calls }, leaders);
  expect(aimed.calls.map(({ value }) => value)).toEqual(['leader', 'each-leader', undefined, 'leader']);
});

it('with several roles, a fault is aimed at the leader of the role that it hit', () => {
  const roles = ['a', 'b', 'c'].map((name) => ({ name, nodes: [`${name}1`, `${name}2`], clientNodes: [] }));
  const calls = [
    ...['b2', 'a2', 'c1'].map((node) => ({ f: 'kill', value: [node] })),
    { f: 'start-partition', value: { b1: ['b2'], b2: ['b1', 'c1'], c1: ['b2'] } },
  ].map((call) => ({ ...call, atMs: 0, tookMs: 0 }));
  const aimed = aimedAtRoles(
    { ...recording, faults: ['partition', 'kill'], calls },
    () => ['b2', 'a1'],
    roles,
  );
  expect(aimed.calls.map(({ value }) => value)).toEqual([
    { role: 'b', target: 'primaries' },
    { role: 'a', target: 'follower' },
    ['c1'],
    { role: 'b', target: 'leader' },
  ]);
});
