import { describe, expect, it } from 'vitest';
import { invocations, simulate } from '../../generator/simulate.ts';
import { targetWords } from '../targets.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';
import { kill, pause } from './process-faults.ts';

describe('the kill fault', () => {
  it('kills the chosen nodes and starts them again, with the states in the evidence', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = kill.make(cluster.context());
    expect(await nemesis.invoke({ f: 'kill', value: ['n1', 'n3'] }, never)).toEqual({
      status: 'applied',
      evidence: {
        targets: ['n1', 'n3'],
        nodes: {
          n1: { status: 'applied', was: 'running', now: 'dead', pid: 100, ms: 0 },
          n3: { status: 'applied', was: 'running', now: 'dead', pid: 100, ms: 0 },
        },
        ms: 0,
      },
    });
    expect(cluster.states()).toBe('dead running dead');
    expect(await nemesis.invoke({ f: 'start', value: 'all' }, never)).toMatchObject({
      status: 'applied',
      evidence: {
        nodes: {
          n1: { status: 'applied', was: 'dead', now: 'running', pid: 101, ready: true },
          n2: { status: 'skipped', reason: 'it is running' },
          n3: { status: 'applied', was: 'dead', now: 'running', ready: true },
        },
      },
    });
    expect(cluster.states()).toBe('running running running');
  });

  it.each([
    [true, 'dead running running'],
    [false, 'running running running'],
  ])(
    'restarts killed nodes at the end only if the cluster is used again (discarded: %s)',
    async (isDiscarded, states) => {
      const cluster = new FakeCluster(3);
      const { nemesis } = kill.make(cluster.context({ run: { isDiscarded: () => isDiscarded } }));
      await nemesis.invoke({ f: 'kill', value: ['n1'] }, never);
      await nemesis.restore();
      expect(cluster.states()).toBe(states);
    },
  );

  it('a started node that does not serve in time is recorded, but is not a failure', async () => {
    const cluster = new FakeCluster(3);
    cluster.ready.clear();
    const { nemesis } = kill.make(cluster.context());
    await nemesis.invoke({ f: 'kill', value: ['n1'] }, never);
    expect(await nemesis.invoke({ f: 'start', value: ['n1'] }, never)).toMatchObject({
      status: 'applied',
      evidence: { nodes: { n1: { now: 'running', ready: false, ms: 3_000 } }, ms: 3_000 },
    });
  });

  it('a node that died without a fault is recorded, and restarted by the next heal', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = kill.make(cluster.context());
    cluster.node('n2').program = 'dead';
    expect(await nemesis.invoke({ f: 'kill', value: ['n2'] }, never)).toMatchObject({
      status: 'skipped',
      reason: 'n2: it is dead',
      evidence: { nodes: { n2: { was: 'dead', expected: 'running' } } },
    });
    expect((await nemesis.restore()).status).toBe('applied');
    expect(cluster.states()).toBe('running running running');
  });

  it('primaries are all nodes that claim leadership, and only running nodes are queried', async () => {
    const cluster = new FakeCluster(5);
    cluster.claims = [
      [
        { node: 'n2', term: 3 },
        { node: 'n4', term: 5 },
      ],
    ];
    const context = cluster.context();
    await pause.make(context).nemesis.invoke({ f: 'pause', value: ['n1'] }, never);
    const outcome = await kill.make(context).nemesis.invoke({ f: 'kill', value: 'primaries' }, never);
    expect(outcome.evidence['targets']).toEqual(['n2', 'n4']);
    expect(cluster.asked).toEqual([['n2', 'n3', 'n4', 'n5']]);
  });

  it('without a leader a random node is killed, with a note in the evidence', async () => {
    const cluster = new FakeCluster(5);
    const outcome = await kill
      .make(cluster.context())
      .nemesis.invoke({ f: 'kill', value: 'primaries' }, never);
    expect(outcome).toMatchObject({
      status: 'applied',
      evidence: { note: 'no leader is known, so a random node was chosen' },
    });
    expect(cluster.journal).toHaveLength(1);
  });

  it('unknown targets and aborted calls do nothing', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = kill.make(cluster.context());
    expect(await nemesis.invoke({ f: 'kill', value: 'most' }, never)).toMatchObject({
      status: 'failed',
      reason: 'unknown targets "most"',
    });
    expect(await nemesis.invoke({ f: 'kill', value: 'all' }, AbortSignal.abort())).toMatchObject({
      status: 'skipped',
      reason: 'n1: interrupted; n2: interrupted; n3: interrupted',
    });
    expect(await nemesis.invoke({ f: 'kill', value: ['n9'] }, never)).toMatchObject({
      status: 'skipped',
      evidence: { note: 'no such node: n9' },
    });
    expect(cluster.journal).toEqual([]);
  });
});

describe('the pause fault', () => {
  /** Resumes a paused node whose environment then finds it in this state, and throws. */
  async function resumeInto(state: 'dead' | 'paused') {
    const cluster = new FakeCluster(1);
    const node = cluster.node('n1');
    node.program = 'paused';
    node.signal = async () => {
      node.program = state;
      throw new Error(`SIGCONT was sent, but its process is ${state}`);
    };
    return pause.make(cluster.context()).nemesis.invoke({ f: 'resume', value: 'all' }, never);
  }

  it('is healed if the process exits as soon as it is resumed', async () => {
    expect(await resumeInto('dead')).toMatchObject({
      status: 'applied',
      evidence: { nodes: { n1: { was: 'paused', now: 'dead' } } },
    });
  });

  it('is not healed if the process stays paused', async () => {
    expect(await resumeInto('paused')).toMatchObject({ status: 'failed' });
  });

  it('restore is idempotent and also resumes nodes that it did not pause', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = pause.make(cluster.context());
    cluster.node('n3').program = 'paused';
    expect((await nemesis.restore()).status).toBe('applied');
    expect(await nemesis.restore()).toMatchObject({
      status: 'skipped',
      reason: 'n1: it is running; n2: it is running; n3: it is running',
    });
    expect(cluster.journal).toEqual(['SIGCONT n3']);
  });
});

describe('kill and pause together', () => {
  it('faults that break the quorum are shorter', () => {
    const { generator } = kill.make(new FakeCluster(5).context());
    const ops = invocations(simulate(generator, { maxOps: 400 }));
    const held = new Map<unknown, number[]>();
    for (const [i, op] of ops.entries()) {
      if (op.f !== 'kill') continue;
      const next = ops[i + 1];
      if (next !== undefined)
        held.set(op.value, [...(held.get(op.value) ?? []), (next.time - op.time) / 1e9]);
    }
    for (const word of ['majority', 'all'])
      expect(Math.max(...(held.get(word) ?? [Infinity]))).toBeLessThan(7.6);
    for (const word of ['one', 'primaries']) expect(Math.max(...(held.get(word) ?? []))).toBeGreaterThan(12);
    expect(new Set(held.keys())).toEqual(new Set(targetWords));
  });
});
