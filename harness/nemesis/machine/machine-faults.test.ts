import { describe, expect, it } from 'vitest';
import { Stream } from '../../core/random.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';
import { verifyCpuShare, verifyDisk } from './verify-machine.ts';

/** The calls of each fault, and the state of a node between them. */
const faults = [
  { name: 'kill', inject: 'kill', heal: 'start', activeFaults: ['n2: dead'] },
  { name: 'pause', inject: 'pause', heal: 'resume', activeFaults: ['n2: paused'] },
  { name: 'freeze', inject: 'freeze', heal: 'thaw', activeFaults: ['n2: paused', 'n2: frozen'] },
  { name: 'power', inject: 'power-off', heal: 'power-on', activeFaults: ['n2: dead', 'n2: off'] },
  { name: 'terminate', inject: 'terminate', heal: 'start-terminated', activeFaults: ['n2: dead'] },
  { name: 'crash-loop', inject: 'crash-loop', heal: 'end-crash-loop', activeFaults: ['n2: dead'] },
  { name: 'slow-cpu', inject: 'limit-cpu', heal: 'unlimit-cpu', activeFaults: ['n2: slow'] },
  { name: 'disk-full', inject: 'fill-disk', heal: 'free-disk', activeFaults: ['n2: full', 'n2: excused'] },
  {
    name: 'disk-read-only',
    inject: 'make-read-only',
    heal: 'make-writable',
    activeFaults: ['n2: read-only', 'n2: excused'],
  },
  {
    name: 'slow-thread',
    inject: 'slow-down-thread',
    heal: 'speed-up-thread',
    activeFaults: ['n2: slow-thread'],
  },
  { name: 'slow-disk', inject: 'slow-down-disk', heal: 'speed-up-disk', activeFaults: ['n2: slow-disk'] },
  {
    name: 'disk-error',
    inject: 'break-disk',
    heal: 'fix-disk',
    activeFaults: ['n2: excused', 'n2: disk-error'],
  },
] as const;

describe.each(faults)('the $name fault', ({ name, inject, heal, activeFaults }) => {
  const hit = { f: inject, value: ['n2'] };

  it('is applied and healed, and both are verified', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = makeFault(name, cluster.context());
    expect(await nemesis.invoke(hit, never)).toMatchObject({
      status: 'applied',
      evidence: { targets: ['n2'], nodes: { n2: { status: 'applied', was: 'running' } } },
    });
    expect(cluster.activeFaults()).toEqual(activeFaults);
    expect(await nemesis.invoke({ f: heal }, never)).toMatchObject({
      status: 'applied',
      evidence: { nodes: { n1: { status: 'skipped' }, n2: { status: 'applied', now: 'running' } } },
    });
    expect(cluster.activeFaults()).toEqual([]);
  });

  it('fails if the injection or the heal has no effect', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = makeFault(name, cluster.context());
    cluster.node('n2').stubborn = true;
    expect(await nemesis.invoke(hit, never)).toMatchObject({ status: 'failed' });
    cluster.node('n2').stubborn = false;
    await nemesis.restore();
    expect(cluster.activeFaults()).toEqual([]);
    expect(await nemesis.invoke(hit, never)).toMatchObject({ status: 'applied' });
    cluster.node('n2').stubborn = true;
    expect(await nemesis.invoke({ f: heal }, never)).toMatchObject({ status: 'failed' });
    cluster.node('n2').stubborn = false;
    expect(await nemesis.restore()).toMatchObject({ status: 'applied' });
    expect(cluster.activeFaults()).toEqual([]);
  });

  it('a second injection and a second heal are skipped', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = makeFault(name, cluster.context());
    await nemesis.invoke(hit, never);
    const before = cluster.journal.length;
    expect(await nemesis.invoke(hit, never)).toMatchObject({
      status: 'skipped',
    });
    expect(cluster.journal).toHaveLength(before);
    await nemesis.restore();
    const after = cluster.journal.length;
    expect(await nemesis.restore()).toMatchObject({ status: 'skipped' });
    expect(cluster.journal).toHaveLength(after);
  });

  it('alternates between injecting and healing, starting with the most productive target', () => {
    const { generator, recovery } = makeFault(name, new FakeCluster(5).context());
    const ops = invocations(simulate(generator, { maxOps: 6 }));
    expect(ops.map(({ f }) => f)).toEqual([inject, heal, inject, heal, inject, heal]);
    expect(ops[0]?.value).toBe(name === 'slow-thread' ? 'all' : 'primaries');
    expect(invocations(simulate(recovery)).map(({ f, value }) => [f, value])).toEqual([[heal, 'all']]);
  });
});

describe('single faults', () => {
  it('terminate kills a process that keeps running after SIGTERM', async () => {
    const cluster = new FakeCluster(3);
    const node = cluster.node('n1');
    const signal = node.signal.bind(node);
    node.signal = (name) => (name === 'SIGTERM' ? Promise.reject(new Error('still running')) : signal(name));
    const { nemesis } = makeFault('terminate', cluster.context());
    expect(await nemesis.invoke({ f: 'terminate', value: ['n1'] }, never)).toMatchObject({
      status: 'applied',
      evidence: { nodes: { n1: { now: 'dead', neededSigkill: true } } },
    });
  });

  it('crash-loop kills 3 to 5 starting processes', async () => {
    const counts = new Set<number>();
    for (let seed = 0; seed < 40; seed++) {
      const cluster = new FakeCluster(3);
      const { nemesis } = makeFault('crash-loop', cluster.context({ stream: Stream.of(seed) }));
      await nemesis.invoke({ f: 'crash-loop', value: ['n1'] }, never);
      const starts = cluster.journal.filter((entry) => entry === 'start n1').length;
      expect(cluster.journal.filter((entry) => entry === 'SIGKILL n1')).toHaveLength(starts + 1);
      counts.add(starts);
    }
    expect([...counts].toSorted((a, b) => a - b)).toEqual([3, 4, 5]);
  });

  it('crash-loop lets processes live for up to 400 ms, and slow-cpu allows 5 to 30% of a CPU', async () => {
    const [lives, shares]: [number[], number[]] = [[], []];
    for (let seed = 0; seed < 40; seed++) {
      const cluster = new FakeCluster(3);
      const context = cluster.context({ stream: Stream.of(seed) });
      await makeFault('slow-cpu', context).nemesis.invoke({ f: 'limit-cpu', value: ['n2'] }, never);
      shares.push(cluster.node('n2').share ?? 0);
      await makeFault('crash-loop', context).nemesis.invoke({ f: 'crash-loop', value: ['n1'] }, never);
      const starts = cluster.journal.filter((entry) => entry === 'start n1').length;
      lives.push(elapsedMs(cluster.timer, 0) / starts);
    }
    const range = (values: readonly number[]) => [Math.min(...values), Math.max(...values)];
    expect(range(shares)).toEqual([expect.closeTo(0.05, 1), expect.closeTo(0.3, 1)]);
    expect(lives.reduce((sum, ms) => sum + ms, 0) / lives.length).toBeCloseTo(200, -2);
  });

  it('crash-loop continues if a program exits before it is killed', async () => {
    const cluster = new FakeCluster(3);
    const node = cluster.node('n1');
    node.readOnly = true;
    node.needsItsDisk = true;
    const { nemesis } = makeFault('crash-loop', cluster.context());
    expect(await nemesis.invoke({ f: 'crash-loop', value: ['n1'] }, never)).toMatchObject({
      status: 'applied',
      evidence: { nodes: { n1: { now: 'dead', endedByItself: expect.any(Number) } } },
    });
  });

  it('what is read back is compared', () => {
    expect(verifyCpuShare(0.2, { share: 0.19 })).toEqual({ share: 0.19 });
    expect(verifyCpuShare(undefined, { share: null })).toEqual({});
    for (const other of [{ share: 0.3 }, {}, null, 'yes']) {
      expect(() => verifyCpuShare(0.2, other)).toThrow('expected a CPU share');
      expect(() => verifyCpuShare(undefined, other)).toThrow('expected no CPU limit');
    }
    expect(() => verifyDisk('writable', {})).toThrow('the disk should be writable, but found');
  });

  it.each([
    ['disk-full', 'fill-disk', 'free-disk'],
    ['disk-read-only', 'make-read-only', 'make-writable'],
  ])(
    '%s: an exit that it causes is expected, and only the heal restarts the process',
    async (name, inject, heal) => {
      const cluster = new FakeCluster(3);
      const context = cluster.context();
      const kill = makeFault('kill', context).nemesis;
      const power = makeFault('power', context).nemesis;
      cluster.node('n2').needsItsDisk = true;
      const { nemesis } = makeFault(name, context);
      expect(await nemesis.invoke({ f: inject, value: ['n2'] }, never)).toMatchObject({
        status: 'applied',
        evidence: { nodes: { n2: { now: 'dead' } } },
      });
      expect(cluster.journal).toContain('exited n2');
      expect(await kill.invoke({ f: 'start' }, never)).toMatchObject({
        status: 'skipped',
        evidence: { nodes: { n2: { reason: expect.stringMatching(/^its disk is (full|read-only)$/) } } },
      });
      expect(await power.invoke({ f: 'power-on' }, never)).toMatchObject({ status: 'skipped' });
      expect(await nemesis.invoke({ f: heal }, never)).toMatchObject({
        status: 'applied',
        evidence: { nodes: { n2: { was: 'dead', now: 'running', ready: true } } },
      });
      expect(cluster.activeFaults()).toEqual([]);
    },
  );

  it('kill is skipped if a program with a full disk exits just before the signal', async () => {
    const cluster = new FakeCluster(3);
    const context = cluster.context();
    await makeFault('disk-full', context).nemesis.invoke({ f: 'fill-disk', value: ['n1'] }, never);
    const node = cluster.node('n1');
    node.signal = async () => {
      node.program = 'dead';
      throw new Error('n1 has no program for SIGKILL');
    };
    expect(
      await makeFault('kill', context).nemesis.invoke({ f: 'kill', value: ['n1'] }, never),
    ).toMatchObject({ status: 'skipped', reason: 'n1: it had already exited' });
  });
});

describe('combined node faults', () => {
  it('resume thaws a frozen machine, and thaw resumes a paused program', async () => {
    const cluster = new FakeCluster(3);
    const context = cluster.context();
    const [pause, freeze] = [makeFault('pause', context).nemesis, makeFault('freeze', context).nemesis];
    await freeze.invoke({ f: 'freeze', value: ['n1'] }, never);
    await pause.invoke({ f: 'pause', value: ['n2'] }, never);
    expect(await pause.invoke({ f: 'pause', value: ['n1'] }, never)).toMatchObject({ status: 'skipped' });
    expect(await freeze.invoke({ f: 'freeze', value: ['n2'] }, never)).toMatchObject({ status: 'skipped' });
    expect(await pause.invoke({ f: 'resume', value: ['n1'] }, never)).toMatchObject({ status: 'applied' });
    expect(await freeze.invoke({ f: 'thaw', value: ['n2'] }, never)).toMatchObject({ status: 'applied' });
    expect(cluster.activeFaults()).toEqual([]);
  });

  it('a frozen machine is not killed or powered off, and its disk is healed after the thaw', async () => {
    const cluster = new FakeCluster(3);
    const context = cluster.context();
    const fault = (name: string) => makeFault(name, context).nemesis;
    const disk = fault('disk-full');
    const freeze = fault('freeze');
    await disk.invoke({ f: 'fill-disk', value: ['n1'] }, never);
    await freeze.invoke({ f: 'freeze', value: ['n1'] }, never);
    for (const [name, f] of [
      ['kill', 'kill'],
      ['power', 'power-off'],
      ['terminate', 'terminate'],
      ['crash-loop', 'crash-loop'],
    ] as const) {
      expect(await fault(name).invoke({ f, value: ['n1'] }, never)).toMatchObject({ status: 'skipped' });
    }
    expect(await disk.invoke({ f: 'free-disk' }, never)).toMatchObject({
      status: 'skipped',
      reason: expect.stringContaining('n1: its machine is frozen'),
    });
    await freeze.invoke({ f: 'thaw' }, never);
    expect(await disk.invoke({ f: 'free-disk' }, never)).toMatchObject({ status: 'applied' });
    expect(cluster.activeFaults()).toEqual([]);
  });

  it('nothingLeft is set if another heal has done the work, but not if healing is impossible', async () => {
    const cluster = new FakeCluster(3);
    const context = cluster.context();
    const [kill, power] = [makeFault('kill', context).nemesis, makeFault('power', context).nemesis];
    await power.invoke({ f: 'power-off', value: ['n1'] }, never);
    await kill.invoke({ f: 'start' }, never);
    const late = await power.invoke({ f: 'power-on' }, never);
    expect(late).toMatchObject({ status: 'skipped', evidence: { nothingLeft: true } });
    await makeFault('disk-full', context).nemesis.invoke({ f: 'fill-disk', value: ['n2'] }, never);
    const blocked = await kill.invoke({ f: 'start' }, never);
    expect(blocked).toMatchObject({ status: 'skipped' });
    expect(blocked.evidence).not.toHaveProperty('nothingLeft');
  });
});
