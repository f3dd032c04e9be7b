// Faults are not wasted on nodes that they cannot affect.

import { describe, expect, it } from 'vitest';
import { Stream } from '../core/random.ts';
import { invocations, simulate } from '../generator/simulate.ts';
import { faultSchedule, injectionsOn } from './fault-schedule.ts';
import { makeFault } from './registry.ts';
import { FakeCluster, never } from './testdata/fake-cluster.ts';

const skipped = { type: 'info', value: { status: 'skipped', evidence: {} } } as const;

describe('while all nodes but one are dead', () => {
  it.each([
    ['clock', 'bump-clock', 'reset-clock'],
    ['pause', 'pause', 'resume'],
    ['freeze', 'freeze', 'thaw'],
    ['slow', 'start-slow', 'stop-slow'],
  ])('%s picks the one that runs', async (name, inject, heal) => {
    const context = new FakeCluster(5).context();
    await makeFault('kill', context).nemesis.invoke({ f: 'kill', value: ['n1', 'n2', 'n4', 'n5'] }, never);
    const { nemesis } = makeFault(name, context);
    for (const value of ['one', 'minority', 'majority', 'follower', 'one', 'one']) {
      expect(await nemesis.invoke({ f: inject, value }, never)).toMatchObject({
        status: 'applied',
        evidence: { targets: ['n3'] },
      });
      await nemesis.invoke({ f: heal }, never);
    }
  });
});

it('a skipped injection is redrawn', () => {
  const generator = faultSchedule({
    injections: injectionsOn('inject', { impossible: 1, possible: 1 }),
    heal: { f: 'heal' },
    stream: Stream.of(1),
    intervalMs: 1_000,
  });
  const ops = simulate(generator, {
    maxOps: 200,
    reply: ({ value }) => ({ afterNanos: 1, outcome: value === 'impossible' ? skipped : { type: 'info' } }),
  });
  expect(
    invocations(ops)
      .slice(-50)
      .filter(({ value }) => value === 'possible').length,
  ).toBeGreaterThan(5);
});

it('two nodes get no partition that needs three', () => {
  const { generator } = makeFault('partition', new FakeCluster(2).context());
  const shapes = new Set(invocations(simulate(generator, { maxOps: 400 })).map(({ value }) => value));
  expect(shapes).toContain('halves');
  expect(shapes).not.toContain('bridge');
  expect(shapes).not.toContain('majorities-ring');
});
