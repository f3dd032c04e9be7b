import { describe, expect, it } from 'vitest';
import type { Json } from '../../../checkers/json.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';

function withPrograms() {
  const cluster = new FakeCluster(3);
  cluster.claims = [[{ node: 'n2', term: 1 }]];
  const done: string[] = [];
  const context = cluster.context();
  const programs = {
    names: () => ['db', 'agent'],
    act: async ({ name }: { readonly name: string }, program: string, action: string) => {
      done.push(`${action} ${program} of ${name}`);
      return true;
    },
  };
  return { cluster, done, context: { ...context, system: { ...context.system, programs } } };
}

describe('one of several processes', () => {
  it.each([
    ['kill', 'start'],
    ['pause', 'resume'],
  ])('is hit by %s, and the node keeps running', async (harm, heal) => {
    const { cluster, done, context } = withPrograms();
    const { nemesis } = makeFault(harm, context);
    const value: Json = { targets: 'primaries', program: 'agent' };
    expect(await nemesis.invoke({ f: harm, value }, never)).toMatchObject({
      status: 'applied',
      evidence: { targets: ['n2'], nodes: { n2: { status: 'applied', program: 'agent' } } },
    });
    expect(cluster.states()).toBe('running running running');
    expect(await nemesis.invoke({ f: heal, value: 'all' }, never)).toMatchObject({
      status: 'applied',
      evidence: { nodes: { n1: { status: 'skipped' }, n2: { status: 'applied', program: 'agent' } } },
    });
    expect(done).toEqual([`${harm} agent of n2`, `${heal} agent of n2`]);
    expect(await nemesis.restore()).toMatchObject({ status: 'skipped' });
  });

  it('is healed by the restore once its node is running', async () => {
    const { done, context } = withPrograms();
    const kill = makeFault('kill', context).nemesis;
    const pause = makeFault('pause', context).nemesis;
    await kill.invoke({ f: 'kill', value: { targets: ['n1'], program: 'db' } }, never);
    await pause.invoke({ f: 'pause', value: ['n1'] }, never);
    await kill.invoke({ f: 'start', value: 'all' }, never);
    expect(done).toEqual(['kill db of n1']);
    await pause.restore();
    await kill.restore();
    expect(done).toEqual(['kill db of n1', 'start db of n1']);
  });
});
