import { describe, expect, it } from 'vitest';
import type { Node } from '../../core/environment.ts';
import type { Releases } from '../../core/system.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { onNemesis } from '../../generator/threads.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';

function cluster(canDowngrade = true) {
  const fake = new FakeCluster(3);
  const chosen = new Map<string, string>();
  const releases: Releases = {
    versions: ['1', '2'],
    canDowngrade,
    of: ({ name }: Node) => chosen.get(name) ?? '1',
    choose: ({ name }: Node, version) => void chosen.set(name, version),
  };
  const context = fake.context({ targets: [{ from: '1', to: '2' }] });
  const withReleases = { ...context, system: { ...context.system, releases } };
  const versions = () => fake.nodes.map((node) => releases.of(node)).join(' ');
  return { fake, versions, context: withReleases, fault: makeFault('upgrade', withReleases) };
}

describe('an upgrade', () => {
  it('moves one node at a time to the other version, and all of them back', async () => {
    const { fake, versions, fault } = cluster();
    const calls = invocations(simulate(fault.generator, { maxOps: 14 })).slice(0, 7);
    expect(calls.map(({ f }) => f).join(' ')).toBe(
      'upgrade upgrade upgrade downgrade downgrade downgrade settle-upgrade',
    );
    const seen: string[] = [];
    for (const call of calls.slice(0, 6)) {
      expect(await fault.nemesis.invoke(call, never)).toMatchObject({ status: 'applied' });
      seen.push(versions().replaceAll(/[ 1]/g, ''));
    }
    expect(seen).toEqual(['2', '22', '222', '22', '2', '']);
    expect(fake.nodes.map(({ received }) => received.join(' '))).toEqual(
      Array(3).fill('SIGTERM start SIGTERM start'),
    );
    expect(await fault.nemesis.invoke({ f: 'settle-upgrade' }, never)).toMatchObject({
      status: 'skipped',
      evidence: { nothingLeft: true },
    });
  });

  it('repeats a skipped step, but not forever', () => {
    const skipped = { type: 'info', value: { status: 'skipped', evidence: {} } } as const;
    const upgradesBeforeDowngrade = (skips: number): number => {
      let calls = 0;
      const reply = () => ({
        afterNanos: 1,
        outcome: calls++ < skips ? skipped : ({ type: 'info' } as const),
      });
      const ops = invocations(simulate(onNemesis(cluster().fault.generator), { maxOps: 100, reply }));
      return ops.findIndex(({ f }) => f === 'downgrade');
    };
    expect([0, 2, Infinity].map(upgradesBeforeDowngrade)).toEqual([3, 5, 27]);
  });

  it('is undone at the end, including on nodes that are down', async () => {
    const { fake, versions, context, fault } = cluster();
    await fault.nemesis.invoke({ f: 'upgrade' }, never);
    await fault.nemesis.invoke({ f: 'upgrade' }, never);
    const kill = makeFault('kill', context).nemesis;
    const down = fake.nodes.find((node) => context.system.releases.of(node) === '2')?.name ?? '';
    await kill.invoke({ f: 'kill', value: [down] }, never);
    await fault.nemesis.restore();
    await kill.restore();
    expect(versions()).toBe('1 1 1');
    expect(fake.states()).toBe('running running running');
  });

  it('is completed rather than undone if nodes cannot downgrade', async () => {
    const { versions, fault } = cluster(false);
    const calls = invocations(simulate(fault.generator, { maxOps: 20 }));
    expect(calls.map(({ f }) => f).join(' ')).toBe('upgrade upgrade upgrade settle-upgrade');
    await fault.nemesis.invoke({ f: 'upgrade' }, never);
    await fault.nemesis.restore();
    expect(versions()).toBe('2 2 2');
  });
});
