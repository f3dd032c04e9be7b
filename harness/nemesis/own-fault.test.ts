import { describe, expect, it } from 'vitest';
import type { SystemFault } from '../core/system.ts';
import { faultBands, makeFault, parseFaultNames } from './registry.ts';
import { FakeCluster, never } from './testdata/fake-cluster.ts';

/** A fault that puts nodes into a set, on three nodes. */
function failover(changes: Partial<SystemFault> = {}) {
  const hit = new Set<string>();
  const fault: SystemFault = {
    about: 'hands over',
    start: async ({ name }) => hit.add(name),
    stop: async ({ name }) => hit.delete(name),
    tookEffect: async ({ name }) => hit.has(name),
    ...changes,
  };
  const context = new FakeCluster(3).context();
  const system = { ...context.system, faults: { failover: fault } };
  return { hit, nemesis: makeFault('failover', { ...context, system }).nemesis };
}

describe('an adapter-defined fault', () => {
  it('is started on its targets, verified, and stopped', async () => {
    const { hit, nemesis } = failover();
    expect(await nemesis.invoke({ f: 'start-failover', value: ['n2'] }, never)).toMatchObject({
      status: 'applied',
      evidence: { targets: ['n2'] },
    });
    expect([...hit]).toEqual(['n2']);
    expect((await nemesis.invoke({ f: 'stop-failover' }, never)).status).toBe('applied');
    expect(hit.size).toBe(0);
    expect((await nemesis.restore()).status).toBe('skipped');
  });

  it('does not count if it had no effect', async () => {
    const { nemesis } = failover({ start: () => Promise.resolve() });
    expect(await nemesis.invoke({ f: 'start-failover', value: ['n1'] }, never)).toMatchObject({
      status: 'failed',
      reason: 'n1: tookEffect did not return true',
    });
  });

  it('is undone at the end, even if it was interrupted', async () => {
    const { hit, nemesis } = failover({
      async start({ name }) {
        hit.add(name);
        throw new Error('broke off');
      },
    });
    expect(await nemesis.invoke({ f: 'start-failover', value: 'all' }, never)).toMatchObject({
      status: 'failed',
      reason: expect.stringContaining('n1: broke off'),
    });
    expect(hit.size).toBe(3);
    expect((await nemesis.restore()).status).toBe('applied');
    expect(hit.size).toBe(0);
  });

  it('is selected by name, alongside the others', () => {
    expect(parseFaultNames('failover,kill', { own: ['failover'] })).toEqual(['kill', 'failover']);
    expect(() => parseFaultNames('failovr', { own: ['failover'] })).toThrow(/did you mean 'failover'\?/);
    expect(faultBands(['failover'])).toMatchObject([
      { name: 'failover', from: ['start-failover'], to: ['stop-failover'] },
    ]);
  });
});
