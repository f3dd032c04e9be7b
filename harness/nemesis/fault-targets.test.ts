import { describe, expect, it, vi } from 'vitest';
import { invocations, simulate } from '../generator/simulate.ts';
import { splitTargets } from './fault-targets.ts';
import { WriteEvidence } from './leaders/write-evidence.ts';
import { faultNames, makeFault } from './registry.ts';
import { FakeCluster, never } from './testdata/fake-cluster.ts';

const nodes = ['n1', 'n2', 'n3'];

/** The calls that a fault with these targets makes in a long run. */
function callsOf(list: string) {
  const { names: name, targets } = splitTargets(list, nodes);
  const fault = makeFault(name, { ...new FakeCluster(3).context(), targets: targets[name] ?? [] });
  return { fault, calls: invocations(simulate(fault.generator, { maxOps: 40 })) };
}

describe('fault targets', () => {
  it.each([
    ['kill:leader', 'kill', ['primaries']],
    ['pause:follower', 'pause', ['follower']],
    ['kill:majority', 'kill', ['majority']],
    ['kill:last-writer', 'kill', ['last-writer']],
    ['partition:last-writer', 'start-partition', ['last-writer']],
    ['kill:n1+n3', 'kill', [['n1', 'n3']]],
    ['partition:bridge', 'start-partition', ['bridge']],
    ['partition:n2', 'start-partition', [[['n2'], ['n1', 'n3']]]],
    ['delay:all', 'start-delay', ['all']],
  ])('%s hits nothing else', async (list, f, values) => {
    const { fault, calls } = callsOf(list);
    const injected = calls.filter((call) => call.f === f);
    expect(injected.length).toBeGreaterThan(10);
    for (const { value } of injected) expect(values).toContainEqual(value);
    expect(await fault.nemesis.invoke(injected[0] ?? { f }, never)).toMatchObject({
      status: 'applied',
    });
  });

  it('the last writer is the node that acknowledged the last write', async () => {
    const context = {
      ...new FakeCluster(5).context(),
      leaderEvidence: { writes: Object.assign(new WriteEvidence(), { lastWriter: 'n4' }) },
    };
    const kill = makeFault('kill', { ...context, targets: ['last-writer'] });
    expect(await kill.nemesis.invoke({ f: 'kill', value: 'last-writer' }, never)).toMatchObject({
      evidence: { targets: ['n4'] },
    });
    const partition = makeFault('partition', { ...context, targets: ['last-writer'] });
    expect(
      await partition.nemesis.invoke({ f: 'start-partition', value: 'last-writer' }, never),
    ).toMatchObject({ evidence: { note: 'the last writer, n4, is isolated' } });
  });

  it('rare-code is the running node that reaches rare code first, or else a random one', async () => {
    const awaitPlace = vi.fn(async () => ({ node: 'n4', place: 'takeSnapshot' }));
    const context = { ...new FakeCluster(5).context(), simulator: { rareCode: { watch() {}, awaitPlace } } };
    const invoke = (name: string, f: string, value = 'rare-code') =>
      makeFault(name, context).nemesis.invoke({ f, value }, never);
    expect(await invoke('partition', 'start-partition')).toMatchObject({
      evidence: { reached: 'takeSnapshot', note: 'n4 is isolated' },
    });
    expect(await invoke('kill', 'kill')).toMatchObject({
      evidence: { targets: ['n4'], reached: 'takeSnapshot' },
    });
    awaitPlace.mockResolvedValue(undefined as never);
    const { status, evidence } = await invoke('pause', 'pause');
    expect(awaitPlace).toHaveBeenLastCalledWith(['n1', 'n2', 'n3', 'n5'], 1, expect.any(Number));
    expect([status, evidence.reached, evidence.note]).toEqual([
      'applied',
      undefined,
      expect.stringContaining('random'),
    ]);
  });

  it('minority faults together leave a majority running', async () => {
    const context = { ...new FakeCluster(5).context(), targets: ['minority'] };
    const pause = makeFault('pause', { ...context, targets: [['n2']] });
    await pause.nemesis.invoke({ f: 'pause', value: ['n2'] }, never);
    const kill = makeFault('kill', context);
    const minority = { f: 'kill', value: 'minority' };
    const first = await kill.nemesis.invoke(minority, never);
    expect(first).toMatchObject({
      status: 'applied',
      evidence: { targets: [expect.stringMatching(/^n[1345]$/)] },
    });
    expect(await kill.nemesis.invoke(minority, never)).toMatchObject({
      status: 'skipped',
      evidence: { targets: [], note: 'a minority is already down' },
    });
  });

  it('a clock is changed in each way', () => {
    const { calls } = callsOf('clock:n2');
    const seen = new Set(
      calls.filter(({ f }) => f !== 'reset-clock').map(({ f, value }) => `${f} ${JSON.stringify(value)}`),
    );
    expect([...seen].sort()).toEqual(['bump-clock ["n2"]', 'rate-clock ["n2"]', 'strobe-clock ["n2"]']);
  });

  it('several targets of one fault take turns', () => {
    const { names, targets } = splitTargets('kill:leader, kill:all,pause', nodes);
    expect(names).toBe('kill,kill,pause');
    expect(targets).toEqual({ kill: ['primaries', 'all'] });
  });

  it('can be one of several processes on a node', () => {
    expect(splitTargets('kill:leader/agent,pause:n1+n2/db', nodes).targets).toEqual({
      kill: [{ targets: 'primaries', program: 'agent' }],
      pause: [{ targets: ['n1', 'n2'], program: 'db' }],
    });
  });

  it.each([
    [
      'kill:n9',
      /^--nemesis: kill cannot target 'n9'; did you mean 'n1'\? Allowed: leader, follower, .*n3, or several nodes/,
    ],
    ['kill:leadr', /; did you mean 'leader'\? Allowed: /],
    ['partition:majority', /^--nemesis: partition cannot target 'majority'; allowed: halves, .*bridge/],
    ['partition:n1+n2+n3', /leaves no node on the other side$/],
    ['kill:leadr/agent', /^--nemesis: kill cannot target 'leadr'; did you mean 'leader'/],
    [
      'clock:one/agent',
      /^--nemesis: clock cannot target a single process; remove '\/agent', or use kill or pause$/,
    ],
    ['kill:', /^--nemesis: kill cannot target ''/],
    ['membership:n1', /^--nemesis: membership does not take a target; remove ':n1'$/],
    ['kill,kill:leader', /^--nemesis: kill is given both with and without a target/],
  ])('refuses %s', (list, message) => {
    expect(() => splitTargets(list, nodes)).toThrow(message);
  });

  it('each fault either takes a node or says that it takes none', () => {
    for (const name of faultNames) {
      const refused = /^(corrupt|snapshot|transfer|membership|move-shard|(leave|stop)-group)$/.test(name);
      const split = () => splitTargets(`${name}:${name === 'upgrade' ? '1.4..1.5' : 'n1'}`, nodes);
      if (refused) expect(split).toThrow(/does not take a target/);
      else expect(Object.keys(split().targets)).toEqual([name]);
    }
  });
});

it.each([
  ['kill:FOLLOWERS', 'followers'],
  ['kill:N1+N2', ['n1', 'n2']],
  ['kill:Leader', ['Leader']],
  ['kill:leader', 'primaries'],
])('%s is read whatever its capitals, and an exact name comes first', (entry, value) => {
  expect(splitTargets(entry, ['n1', 'n2', 'Leader']).targets).toEqual({ kill: [value] });
});
