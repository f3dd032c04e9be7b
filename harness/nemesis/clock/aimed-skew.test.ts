import { describe, expect, it } from 'vitest';
import type { Call, Op } from '../../../checkers/history/operation.ts';
import { pipe } from '../../generator/generator.ts';
import { phases } from '../../generator/order.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { sequence } from '../../generator/sources.ts';
import { onNemesis } from '../../generator/threads.ts';
import { sleep } from '../../generator/timing.ts';
import { FakeCluster } from '../testdata/fake-cluster.ts';
import { wallClock } from './clock-faults.ts';

const isolation = [{ f: 'start-partition', value: 'leader' }, { f: 'stop-partition' }];
const pause = [{ f: 'pause', value: 'primaries' }, { f: 'resume' }];
const bothJumps = ['bump-clock primaries -30000', 'bump-clock followers 30000'];

/** Every injection hits n1. */
function evidenceOf({ f }: Op) {
  if (f === 'start-partition') return { grudge: { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] } };
  return f === 'pause' ? { targets: ['n1'], nodes: { n1: { status: 'applied', now: 'paused' } } } : {};
}

interface Options {
  readonly during?: 'failover' | 'random faults';
  readonly targets?: string[];
  readonly status?: string;
}

/** The nemesis's calls if it makes these, one second apart. */
function run(
  calls: readonly Call[],
  { during = 'random faults', targets, status = 'applied' }: Options = {},
) {
  const { accompany } = wallClock.make({ ...new FakeCluster(3).context(), ...(targets && { targets }) });
  const script = phases(...calls.flatMap((call) => [sequence([call]), sleep(1_000)]));
  const ops = simulate(pipe(script, ...(accompany ? [accompany(during)] : []), onNemesis), {
    reply: (op) => ({
      afterNanos: 1e6,
      outcome: { type: 'ok', value: { status, evidence: evidenceOf(op) } },
    }),
  });
  return invocations(ops);
}

function callsOf(calls: readonly Call[], options?: Options): string[] {
  return run(calls, options).map(({ f, value }) => {
    const { targets, byMs } = Object(value);
    return f === 'bump-clock' ? `${f} ${targets} ${byMs}` : f;
  });
}

describe('the skew that accompanies other faults', () => {
  it.each([
    ['start-partition', 'stop-partition', isolation],
    ['pause', 'resume', pause],
  ])('follows every second %s of the leader, and ends after %s', (inject, heal, calls) => {
    const skewed = [inject, ...bothJumps, heal, 'reset-clock'];
    expect(callsOf([...calls, ...calls, ...calls])).toEqual([...skewed, inject, heal, ...skewed]);
  });

  it('strikes before a lease can run out, and lasts until a resumed leader has answered', () => {
    const [paused = 0, back = 0, forward = 0, resumed = 0, reset = 0] = run(pause).map(
      ({ time }) => time / 1e6,
    );
    expect([back - paused, forward - back, reset - resumed]).toEqual([1, 1, 251]);
  });

  it('lets only the first pause last for four seconds', () => {
    const times = run([...pause, ...pause, ...pause]).flatMap(({ f, time }) =>
      f.endsWith('clock') ? [] : time / 1e9,
    );
    const lengths = [0, 2, 4].map((i) => (times[i + 1] ?? 0) - (times[i] ?? 0));
    expect(lengths.map((seconds) => seconds >= 4)).toEqual([true, false, false]);
  });

  it('follows each cut of a failover, also while no leader is known', () => {
    const cut = [{ f: 'start-partition', value: [['n1'], ['n2', 'n3']] }, { f: 'stop-partition' }];
    const skewed = [
      'start-partition',
      'bump-clock n1 -30000',
      'bump-clock n2,n3 30000',
      'stop-partition',
      'reset-clock',
    ];
    expect(callsOf([...cut, ...cut], { during: 'failover' })).toEqual([...skewed, ...skewed]);
    expect(callsOf(cut)).toEqual(['start-partition', 'stop-partition']);
  });

  it('is not repeated for a pause during a partition that it accompanies', () => {
    const [cut, heal] = isolation as [Call, Call];
    expect(callsOf([cut, ...pause, heal])).toEqual([
      'start-partition',
      ...bothJumps,
      'pause',
      'resume',
      'stop-partition',
      'reset-clock',
    ]);
  });

  it("is not ended early by the clock's own schedule", () => {
    const [cut, heal] = isolation as [Call, Call];
    const reset = { f: 'reset-clock' };
    expect(callsOf([reset, cut, reset, heal])).toEqual([reset.f, cut.f, ...bothJumps, heal.f, reset.f]);
  });

  it('leaves the clocks alone if the fault was skipped', () => {
    expect(callsOf(isolation, { status: 'skipped' })).toEqual(['start-partition', 'stop-partition']);
  });

  it.each([
    [['primaries'], ['bump-clock primaries -30000']],
    [['primaries', 'followers'], bothJumps],
    [['follower'], []],
  ])('keeps to the targets %j', (targets, jumps) => {
    expect(callsOf(isolation, { targets }).filter((call) => call.startsWith('bump'))).toEqual(jumps);
  });
});
