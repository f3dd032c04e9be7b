import { expect, it } from 'vitest';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { judgedRun } from '../record/judged-run.ts';
import { readOnlyNodes } from './read-only-nodes.ts';

type Events = readonly Omit<NewOp, 'time'>[];

function call(f: string, message?: string): Events {
  const op = { process: 0, f, node: 'n1', value: 1 };
  return [
    { ...op, type: 'invoke' },
    message === undefined
      ? { ...op, type: 'ok' }
      : { ...op, type: 'fail', error: { code: 'error', message } },
  ];
}

function fault(f: string, affectedCalls: number): Events {
  const evidence = { targets: ['n1'], nodes: { n1: { status: 'applied', affectedCalls } } };
  return [
    { process: 'nemesis', f, type: 'invoke' },
    { process: 'nemesis', f, type: 'info', value: { status: 'applied', evidence } },
  ];
}

function restartedAfter(lap: readonly Events[], affectedCalls = 1, more: Partial<JudgedPlan> = {}) {
  const warmUp = [call('write'), call('write', 'not the leader')];
  const main: Events = [{ process: 'nemesis', f: 'phase', type: 'invoke', value: 'main' }];
  const before = [...warmUp, main, fault('fill-disk', 0), fault('free-disk', affectedCalls)].flat();
  const history = History.of([...before, ...lap.flat()].map((op, time) => ({ ...op, time })));
  const faults = faultBands(['disk-full']);
  const planned = { nodes: ['n1'], faults, environment: 'sim', progressCalls: ['write'], ...more };
  const { plan, timeline } = judgedRun(planned, history, { exits: [] }, false);
  const facts = { to: history.length, gone: [], keepsCrashing: false };
  return readOnlyNodes(timeline.lapAt(before.length, facts), plan, timeline);
}

const readOnly = [call('read'), call('write', 'read-only')];

it('restarts a node that serves reads and refuses writes since its disk was full', () => {
  expect(restartedAfter(readOnly)).toEqual(['n1']);
});

it.each([
  ['refuses every call', [call('read', 'locked'), call('write', 'locked')]],
  ['hangs in its writes', [call('read'), call('write', 'timed out')]],
  ['accepts some writes', [...readOnly, call('write')]],
  ['refuses writes as it did before', [call('read'), call('write', 'not the leader')]],
])('leaves a node alone that %s', (_, lap) => {
  expect(restartedAfter(lap)).toEqual([]);
});

it('leaves a node alone that never noticed the full disk, or may lose its state', () => {
  expect(restartedAfter(readOnly, 0)).toEqual([]);
  expect(restartedAfter(readOnly, 1, { stateLosses: [{ faults: ['power'], nodes: ['n1'] }] })).toEqual([]);
});
