import { describe, expect, it } from 'vitest';
import { Stream } from '../core/random.ts';
import { composeNemesis } from './compose.ts';
import type { Nemesis } from './nemesis.ts';
import { partition } from './network/partition.ts';
import { kill, pause } from './process/process-faults.ts';
import { FakeCluster, FakeTimer, never } from './testdata/fake-cluster.ts';

function allFaults(cluster: FakeCluster, seed = 7) {
  const context = cluster.context({ stream: Stream.of(seed) });
  return [kill.make(context), pause.make(context), partition.make(context)];
}

function composed(cluster: FakeCluster): Nemesis {
  return composeNemesis(allFaults(cluster), { timer: cluster.timer, timeoutMs: 30_000 });
}

const idle: Nemesis = {
  fs: ['idle'],
  invoke: async () => ({ status: 'applied', evidence: {} }),
  restore: async () => ({ status: 'skipped', evidence: {} }),
};

const options = { timer: new FakeTimer(), timeoutMs: 1_000 };

describe('several faults as one nemesis', () => {
  it('routes each call to its fault', async () => {
    const cluster = new FakeCluster(5);
    const nemesis = composed(cluster);
    expect(nemesis.fs).toEqual(['kill', 'start', 'pause', 'resume', 'start-partition', 'stop-partition']);
    for (const call of [
      { f: 'kill', value: ['n1'] },
      { f: 'pause', value: ['n2'] },
      { f: 'start-partition', value: [['n3'], ['n4']] },
      { f: 'phase', value: 'main' },
    ]) {
      expect((await nemesis.invoke(call, never)).status).toBe('applied');
    }
    expect(cluster.journal).toEqual(['SIGKILL n1', 'SIGSTOP n2', 'cut']);
  });

  it('restores the network first, then paused nodes, then dead ones', async () => {
    const cluster = new FakeCluster(5);
    const nemesis = composed(cluster);
    await nemesis.invoke({ f: 'kill', value: ['n1'] }, never);
    await nemesis.invoke({ f: 'pause', value: ['n2'] }, never);
    await nemesis.invoke({ f: 'start-partition', value: 'halves' }, never);
    cluster.journal.length = 0;
    const outcome = await nemesis.restore();
    expect(outcome).toMatchObject({
      status: 'applied',
      evidence: {
        partition: { status: 'applied' },
        pause: { status: 'applied' },
        kill: { status: 'applied' },
      },
    });
    expect(cluster.journal).toEqual(['heal', 'SIGCONT n2', 'start n1']);
    expect(await nemesis.restore()).toMatchObject({ status: 'skipped' });
  });

  it('a failed restore is reported and does not stop the others', async () => {
    const cluster = new FakeCluster(5);
    const nemesis = composed(cluster);
    await nemesis.invoke({ f: 'kill', value: ['n1'] }, never);
    await nemesis.invoke({ f: 'start-partition', value: 'halves' }, never);
    cluster.net.healsDoNothing = true;
    expect(await nemesis.restore()).toMatchObject({
      status: 'failed',
      reason: 'partition: not every link could be verified as healed',
    });
    expect(cluster.states()).toBe('running running running running running');
  });

  it('simultaneous restores run once', async () => {
    const cluster = new FakeCluster(3);
    const nemesis = composed(cluster);
    await nemesis.invoke({ f: 'kill', value: ['n1'] }, never);
    const [first, second] = await Promise.all([nemesis.restore(), nemesis.restore()]);
    expect(first).toBe(second);
    expect(cluster.journal).toEqual(['SIGKILL n1', 'heal', 'start n1']);
  });

  it('a fault that hangs fails at its time limit, and the others are restored', async () => {
    const cluster = new FakeCluster(3);
    const nemesis = composed(cluster);
    await nemesis.invoke({ f: 'pause', value: ['n2'] }, never);
    cluster.net.hangs = true;
    expect(await nemesis.invoke({ f: 'start-partition', value: 'one' }, never)).toMatchObject({
      status: 'failed',
      reason: 'did not finish within 30000 ms; "start-partition" may be incomplete',
    });
    expect(cluster.timer.now() / 1e9).toBe(30);
    expect(await nemesis.invoke({ f: 'stop-partition' }, never)).toMatchObject({
      status: 'failed',
      reason: '"start-partition" is still running',
    });
    expect(await nemesis.restore()).toMatchObject({ evidence: { pause: { status: 'applied' } } });
    expect(cluster.states()).toBe('running running running');
    expect(cluster.journal).toEqual(['SIGSTOP n2', 'cut', 'heal', 'SIGCONT n2']);
  });

  it('restore waits for a late injection and undoes it', async () => {
    const cluster = new FakeCluster(3);
    const { timer } = cluster;
    const { nemesis: slow } = kill.make(cluster.context());
    const nemesis = composeNemesis(
      [
        {
          name: 'slow',
          nemesis: {
            ...slow,
            async invoke(call, _signal) {
              await timer.sleep(45_000);
              return slow.invoke(call, never);
            },
          },
        },
      ],
      { timer, timeoutMs: 30_000 },
    );
    expect((await nemesis.invoke({ f: 'kill', value: 'all' }, never)).status).toBe('failed');
    expect(await nemesis.restore()).toMatchObject({ status: 'applied' });
    expect(cluster.states()).toBe('running running running');
    expect(cluster.journal.slice(0, 3)).toEqual(['SIGKILL n1', 'SIGKILL n2', 'SIGKILL n3']);
  });

  it('an interruption ends a hanging call within a second, and is not a failure', async () => {
    const cluster = new FakeCluster(3);
    cluster.net.hangs = true;
    const interruption = new AbortController();
    const outcome = composed(cluster).invoke({ f: 'start-partition', value: 'one' }, interruption.signal);
    void cluster.timer.sleep(5_000).then(() => interruption.abort());
    expect(await outcome).toMatchObject({
      status: 'skipped',
      reason: 'interrupted; "start-partition" may be incomplete',
    });
    expect(cluster.timer.now() / 1e9).toBe(6);
  });

  it('an error thrown by a fault becomes a failed outcome', async () => {
    const broken: Nemesis = {
      ...idle,
      invoke: async () => {
        throw new Error('the firewall is gone');
      },
      restore: async () => {
        throw new Error('still gone');
      },
    };
    const nemesis = composeNemesis([{ name: 'firewall', nemesis: broken }], options);
    expect(await nemesis.invoke({ f: 'idle' }, never)).toEqual({
      status: 'failed',
      reason: 'the firewall is gone',
      evidence: {},
    });
    expect(await nemesis.restore()).toMatchObject({ status: 'failed', reason: 'firewall: still gone' });
  });
});
