import { expect, it } from 'vitest';
import { restartsOf } from './restarts.ts';
import { isolate, kill, type Step, scriptedRun } from './scripted-run.fixture.ts';

const seen = (was: string, more = {}) => ({ n1: { status: 'applied', was, now: 'running', ...more } });
const start = (seconds: number): Step => [seconds, 'start', { nodes: seen('dead') }];

it.each<[string, Step[], number]>([
  ['two kills with their heals', [kill(1, 'n1'), start(2), kill(3, 'n1', 'n2'), start(4)], 2],
  ['a kill after which a supervisor starts it', [kill(1, 'n1')], 1],
  ['a start after a disk error made it exit', [start(2)], 1],
  ['a restart inside another fault', [[1, 'install-snapshot', { started: seen('dead') }]], 1],
  ['an upgrade', [[1, 'upgrade', { nodes: seen('running', { version: '2' }) }]], 1],
  ['a kill of another node', [kill(1, 'n2')], 0],
  ['a partition and a pause', [isolate(1, 'n1'), [2, 'resume', { nodes: seen('paused') }]], 0],
  ['a heal that only waits for it', [[1, 'free-disk', { nodes: seen('running', { readyMs: 5 }) }]], 0],
])('counts the restarts of a node after %s', (_, steps, count) => {
  expect(
    restartsOf(
      'n1',
      scriptedRun(steps, () => true, {}),
    ),
  ).toEqual({ count, unit: 'restarts' });
});
