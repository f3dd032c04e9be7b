import { describe, expect, it } from 'vitest';
import type { System } from '../../core/system.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { composeNemesis } from '../compose.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';
import { wallClock } from './clock-faults.ts';

const back = (targets: string | string[]) => ({ f: 'bump-clock', value: { targets, byMs: -30_000 } });
const reset = { f: 'reset-clock' };

/** A system that cannot report its time. */
function silent(cluster: FakeCluster): System {
  const system = cluster.system();
  Reflect.deleteProperty(system, 'wallClockMs');
  return system;
}

describe('the clock fault', () => {
  it('bumps the clocks of the chosen nodes, reads them back from the program, and resets them', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = wallClock.make(cluster.context());
    expect(await nemesis.invoke(back(['n2']), never)).toEqual({
      status: 'applied',
      evidence: {
        targets: ['n2'],
        nodes: {
          n2: { status: 'applied', byMs: -30_000, offsetMs: -30_000, roundTripMs: 0, 'read by': 'program' },
        },
        'clock-offsets': { n1: 0, n2: -30, n3: 0 },
        ms: 0,
      },
    });
    expect(cluster.node('n2').clock.aheadMs).toBe(-30_000);
    expect(await nemesis.invoke(reset, never)).toMatchObject({
      status: 'applied',
      evidence: {
        'clock-offsets': { n1: 0, n2: 0, n3: 0 },
        nodes: { n1: { status: 'skipped' }, n2: { status: 'applied', offsetMs: 0 } },
      },
    });
    expect(cluster.activeFaults()).toEqual([]);
    expect(await nemesis.restore()).toMatchObject({
      status: 'skipped',
      reason: expect.stringContaining('n1: its clock was not changed'),
    });
  });

  it('sets the clock of a paused leader, which cannot say that it leads', async () => {
    const cluster = new FakeCluster(3);
    const context = cluster.context();
    await makeFault('pause', context).nemesis.invoke({ f: 'pause', value: ['n1'] }, never);
    const { nemesis } = wallClock.make(context);
    await nemesis.invoke(back('primaries'), never);
    await nemesis.invoke({ f: 'bump-clock', value: { targets: 'followers', byMs: 5_000 } }, never);
    expect(cluster.nodes.map(({ clock }) => clock.aheadMs)).toEqual([-30_000, 5_000, 5_000]);
    expect(await nemesis.invoke({ f: 'rate-clock', value: ['n1'] }, never)).toMatchObject({
      status: 'skipped',
    });
  });

  it.each([
    ['rate-clock', 'all'],
    ['strobe-clock', 'all'],
  ])('%s is confirmed on every node, and undone by a reset', async (f, value) => {
    for (let i = 0; i < 6; i++) {
      const cluster = new FakeCluster(3);
      const { nemesis } = wallClock.make(cluster.context());
      for (let n = 0; n < i; n++) await nemesis.invoke({ f, value: ['n9'] }, never);
      const outcome = await nemesis.invoke({ f, value }, never);
      expect(outcome, JSON.stringify(outcome)).toMatchObject({ status: 'applied' });
      if (f === 'rate-clock') {
        for (const { clock } of cluster.nodes) {
          expect(clock.rate).toBeGreaterThanOrEqual(0.5);
          expect(clock.rate).toBeLessThanOrEqual(2);
        }
      }
      expect(await nemesis.invoke(reset, never)).toMatchObject({ status: 'applied' });
      expect(cluster.activeFaults()).toEqual([]);
    }
  });

  it('bumps, strobes and rates can be combined', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = wallClock.make(cluster.context());
    const strobe = { deltaMs: 5_000, periodMs: 50, durationMs: 2_000 };
    for (const call of [
      { f: 'bump-clock', value: { targets: ['n1'], byMs: 10_000 } },
      { f: 'strobe-clock', value: { targets: ['n1'], strobe } },
      { f: 'rate-clock', value: { targets: 'all', rate: 1.5 } },
      { f: 'bump-clock', value: { targets: 'all', byMs: -9_000 } },
      { f: 'rate-clock', value: { targets: ['n1'], rate: 0.5 } },
      back('all'),
    ]) {
      const outcome = await nemesis.invoke(call, never);
      expect(outcome, JSON.stringify(outcome)).toMatchObject({ status: 'applied' });
    }
    await nemesis.restore();
    expect(cluster.activeFaults()).toEqual([]);
  });

  it.each([
    [
      'bump-clock',
      { targets: ['n1'], byMs: 5_000 },
      'bumped by 5000 ms, but the clock then read -5000 ms off the expected time',
    ],
    ['rate-clock', { targets: ['n1'], rate: 1.5 }, /at rate 1.5, its clock is -\d+ ms off/],
    [
      'strobe-clock',
      { targets: ['n1'], strobe: { deltaMs: 9_000, periodMs: 40, durationMs: 1_000 } },
      'no reading was 9000 ms off the expected time',
    ],
  ])('%s fails if the clock of the program does not change', async (f, value, reason) => {
    const cluster = new FakeCluster(3);
    cluster.node('n1').stubborn = true;
    const { nemesis } = wallClock.make(cluster.context());
    const outcome = await nemesis.invoke({ f, value }, never);
    expect(outcome.status).toBe('failed');
    if (typeof reason === 'string') expect(outcome.reason).toBe(`n1: ${reason}`);
    else expect(outcome.reason).toMatch(reason);
  });

  it('a reset and a restore fail until the program shows the right time', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = wallClock.make(cluster.context());
    await nemesis.invoke(back(['n1']), never);
    cluster.node('n1').stubborn = true;
    expect(await nemesis.invoke(reset, never)).toMatchObject({
      status: 'failed',
      reason: 'n1: reset, but still -30000 ms off',
    });
    expect(await nemesis.restore()).toMatchObject({ status: 'failed' });
    cluster.node('n1').stubborn = false;
    expect(await nemesis.restore()).toMatchObject({ status: 'applied' });
    expect(cluster.activeFaults()).toEqual([]);
  });

  it('reads the clock with another program if the system cannot report its time', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = wallClock.make(cluster.context({ system: silent(cluster) }));
    expect(await nemesis.invoke(back(['n2']), never)).toMatchObject({
      status: 'applied',
      evidence: { nodes: { n2: { 'read by': 'node', offsetMs: -30_000 } }, 'clock-offsets': { n2: -30 } },
    });
    cluster.node('n2').stubborn = true;
    expect(await nemesis.invoke(back(['n2']), never)).toMatchObject({ status: 'failed' });
  });

  it('allows for the round trip of a reading', async () => {
    const cluster = new FakeCluster(3);
    const system = cluster.system();
    const slow: System = {
      ...system,
      async wallClockMs(node, signal) {
        await cluster.timer.sleep(300);
        const shown = (await system.wallClockMs?.(node, signal)) ?? 0;
        await cluster.timer.sleep(300);
        return shown;
      },
    };
    const { nemesis } = wallClock.make(cluster.context({ system: slow }));
    const outcome = await nemesis.invoke(back(['n2']), never);
    expect(outcome).toMatchObject({
      status: 'applied',
      evidence: { nodes: { n2: { offsetMs: -30_000, roundTripMs: 600 } } },
    });
  });

  it('skips dead and paused nodes, and resets a frozen node after its thaw', async () => {
    const cluster = new FakeCluster(3);
    const context = cluster.context();
    const clock = wallClock.make(context).nemesis;
    const freeze = makeFault('freeze', context).nemesis;
    const kill = makeFault('kill', context).nemesis;
    await kill.invoke({ f: 'kill', value: ['n3'] }, never);
    expect(await clock.invoke(back(['n1', 'n3']), never)).toMatchObject({
      status: 'applied',
      evidence: { nodes: { n3: { status: 'skipped', reason: 'it is dead' } } },
    });
    await freeze.invoke({ f: 'freeze', value: ['n1'] }, never);
    const outcome = await clock.invoke(reset, never);
    expect(outcome).toMatchObject({ status: 'skipped', reason: 'still skewed: n1: its machine is frozen' });
    expect(Object.keys(outcome.evidence['clock-offsets'] ?? {})).toEqual(['n2', 'n3']);
    expect(await clock.restore()).toMatchObject({ status: 'failed' });
    await freeze.invoke({ f: 'thaw' }, never);
    expect(await clock.invoke(reset, never)).toMatchObject({ status: 'applied' });
  });

  it('skips a strobe that ended before enough readings', async () => {
    const cluster = new FakeCluster(3);
    cluster.node('n1').stubborn = true;
    const { nemesis } = wallClock.make(cluster.context());
    const strobe = { deltaMs: 9_000, periodMs: 5, durationMs: 10 };
    expect(
      await nemesis.invoke({ f: 'strobe-clock', value: { targets: ['n1'], strobe } }, never),
    ).toMatchObject({
      status: 'skipped',
      reason: 'n1: no reading was 9000 ms off the expected time',
    });
  });

  it('an interruption ends a strobe early', async () => {
    const cluster = new FakeCluster(3);
    const nemesis = composeNemesis([wallClock.make(cluster.context())], {
      timer: cluster.timer,
      timeoutMs: 30_000,
    });
    const interruption = new AbortController();
    const strobe = { deltaMs: 5_000, periodMs: 100, durationMs: 30_000 };
    const outcome = nemesis.invoke(
      { f: 'strobe-clock', value: { targets: 'all', strobe } },
      interruption.signal,
    );
    void cluster.timer.sleep(3_000).then(() => interruption.abort());
    expect(await outcome).toMatchObject({ status: 'skipped' });
    expect(await nemesis.restore()).toMatchObject({ status: 'applied' });
    expect(cluster.timer.now() / 1e9).toBeLessThan(6);
    expect(cluster.activeFaults()).toEqual([]);
  });

  it('starts by setting back the clock of the leader, and uses all kinds of faults', () => {
    const { generator, recovery } = wallClock.make(new FakeCluster(5).context());
    const ops = invocations(simulate(generator, { maxOps: 200 }));
    expect([ops[0]?.f, ops[0]?.value]).toEqual(['bump-clock', { targets: 'primaries', byMs: -30_000 }]);
    expect(new Set(ops.map(({ f }) => f))).toEqual(
      new Set(['bump-clock', 'strobe-clock', 'rate-clock', 'reset-clock']),
    );
    expect(invocations(simulate(recovery)).map(({ f, value }) => [f, value])).toEqual([
      ['reset-clock', 'all'],
    ]);
  });
});

describe('the monotonic fault', () => {
  it('changes the rate, reads it back from the program, and resets the clock', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis, generator } = makeFault('monotonic', cluster.context());
    const call = { f: 'rate-monotonic', value: { targets: ['n1'], rate: 0.5 } };
    expect(await nemesis.invoke(call, never)).toMatchObject({
      status: 'applied',
      evidence: { nodes: { n1: { rate: 0.5, 'read by': 'program' } } },
    });
    // Once for the monotonic clock, and once for the wall clock.
    expect(cluster.journal).toEqual(['clock rate 0.5 n1', 'clock rate 0.5 n1']);
    expect(await nemesis.invoke({ f: 'reset-monotonic' }, never)).toMatchObject({ status: 'applied' });
    expect(cluster.activeFaults()).toEqual([]);
    const [first] = invocations(simulate(generator, { maxOps: 2 }));
    expect(first).toMatchObject({ f: 'rate-monotonic', value: { targets: 'primaries', rate: 0.5 } });
  });

  it('fails if the clock does not change, or if the environment has no such clock', async () => {
    const cluster = new FakeCluster(3);
    cluster.node('n1').stubborn = true;
    Object.defineProperty(cluster.node('n2').clock, 'setMonotonicRate', { value: undefined });
    const { nemesis } = makeFault('monotonic', cluster.context());
    expect(await nemesis.invoke({ f: 'rate-monotonic', value: ['n1', 'n2'] }, never)).toMatchObject({
      status: 'failed',
      evidence: {
        nodes: {
          n1: { status: 'failed' },
          n2: { reason: "this environment cannot change the monotonic clock's rate" },
        },
      },
    });
  });
});
