import { expect, it } from 'vitest';
import { HistoryBuilder } from '../../../../checkers/history/history.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { planTest } from '../../../plan/plan-test.ts';
import { measureTiming } from './measure-timing.ts';

const plan = planTest({ workload: 'register', nemesis: ['kill'] }).summary;

/** A call every 100 ms that takes 4 ms. The leader is dead from 1 s to 6 s, and reads succeed unless calls time out. */
function timingOf(
  canWrite: (ms: number) => boolean,
  ready = true,
  note?: string,
  timeouts?: { startMs: number },
) {
  const history = new HistoryBuilder();
  const failure = timeouts
    ? ({ type: 'fail', error: { code: 'timeout' } } as const)
    : ({ type: 'fail' } as const);
  for (let ms = 0; ms < 10_000; ms += 100) {
    const [time, end] = [ms * nanosPerMs, (ms + 4) * nanosPerMs];
    const fault = { 1_000: 'kill', 6_000: 'start' }[ms];
    if (fault !== undefined) {
      const value = { status: 'applied', evidence: { nodes: { n1: { ready } }, ...(note && { note }) } };
      history.append({
        time,
        process: 'nemesis',
        type: 'invoke',
        f: fault,
        ...(fault === 'kill' && { value: 'primaries' }),
      });
      history.append({ time, process: 'nemesis', type: 'info', f: fault, value });
    }
    const calls = ['read', 'write'].map((f, process) => ({ f, process, key: 'k', value: ms }));
    for (const call of calls) history.append({ ...call, time, type: 'invoke' });
    for (const call of calls)
      history.append({
        ...call,
        time: end,
        ...((call.f === 'read' && !timeouts) || canWrite(ms) ? { type: 'ok' } : failure),
      });
  }
  return measureTiming({
    history: history.build(),
    plan,
    leaders: [],
    stages: [{ stage: 'system up', ms: timeouts?.startMs ?? 9_000 }],
  });
}

it('measures the start, an operation, the failover and the recovery, rounded', () => {
  expect(timingOf((ms) => ms < 1_000 || ms > 3_600)).toEqual({
    startMs: 10_000,
    latencyMs: 5,
    failoverMs: 3_000,
    electionMs: 3_000,
    recoveryMs: 5,
  });
});

it('sees no failover in a store that writes again only after the heal', () => {
  expect(timingOf((ms) => ms < 1_000 || ms > 7_200)).toEqual({
    startMs: 10_000,
    latencyMs: 5,
    recoveryMs: 1_500,
  });
});

it('takes the start for the recovery of a node that was not ready when its heal ended', () => {
  expect(timingOf(() => true, false)?.recoveryMs).toBe(10_000);
});

it('takes the start, up to 5 s, for the failover if the fault may have missed the leader', () => {
  expect(timingOf(() => true)?.failoverMs).toBe(5);
  expect(timingOf(() => true, true, 'a random node was chosen')?.failoverMs).toBe(5_000);
});

it('takes the election from the failover, however quick the start was', () => {
  const withStart = (startMs: number) =>
    timingOf((ms) => ms < 1_000 || ms >= 2_000, true, undefined, { startMs });
  expect(withStart(400)).toMatchObject({ failoverMs: 1_000, electionMs: 1_000 });
  expect(withStart(9_000)).toMatchObject({ failoverMs: 1_000, electionMs: 1_000 });
});

it('measures nothing without a write', () => {
  expect(timingOf(() => false)).toBeUndefined();
});
