import { expect, it, vi } from 'vitest';
import type { Random } from '../../core/random.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { phases } from '../../generator/order.ts';
import { any } from '../../generator/parallel.ts';
import { invocations, quick } from '../../generator/simulate.ts';
import { sequence } from '../../generator/sources.ts';
import { sleep } from '../../generator/timing.ts';
import { components } from '../network/grudges.ts';
import { afterLull } from './lulls.ts';
import { replace } from './strikes.ts';
import { rareStep } from './waits.ts';

/** The calls of a lull with a slow disk, in which n1 is cut off and changes its disk at that time. */
function callsOf(alarmAtMs: number): readonly string[] {
  const steps = { watch: vi.fn(), setAlarm: vi.fn(), setDiskAlarm: vi.fn(), onAlarm: vi.fn() };
  const lull = afterLull(
    { nodes: ['n1', 'n2', 'n3'], faults: ['partition', 'slow-disk'], electionMs: 1_000, steps },
    replace({}, { grudge: components([['n1'], ['n2', 'n3']]) }),
    { next: () => 0 } as Random,
    ({ grudge }) => sequence([{ f: grudge ? 'still cut off' : 'connected' }]),
  );
  const alarm = rareStep({ from: 'n1', to: 'n1', isUnsynced: true });
  const calls = invocations(quick(any(lull, phases(sleep(alarmAtMs), sequence([alarm])))));
  expect(steps.setDiskAlarm).toHaveBeenCalledWith('n1');
  return calls.filter(({ f }) => f !== alarm.f).map(({ f, time }) => `${time / nanosPerMs} ${f}`);
}

it('heals the partition as the node changes its disk, while that is still slow', () => {
  expect(callsOf(500)).toEqual([
    '300 slow-down-disk',
    '501 stop-partition',
    '801 speed-up-disk',
    '1101 connected',
  ]);
});

it('keeps the partition if the node does not change its disk in time', () => {
  expect(callsOf(5_000)).toEqual(['300 slow-down-disk', '1400 speed-up-disk', '1400 still cut off']);
});
