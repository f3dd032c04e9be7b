import { describe, expect, it } from 'vitest';
import { allWorkloads, type WorkloadEntry } from '../../workloads/registry.ts';
import { invocations, simulate } from '../generator/simulate.ts';
import { planTest } from './plan-test.ts';
import { skippableCalls } from './skip-calls.ts';

const named = (workload: string) => allWorkloads.find(({ name }) => name === workload) as WorkloadEntry;

describe('--skip-calls', () => {
  const callsMade = (workload: string, skipCalls: readonly string[]) => {
    const plan = planTest({
      workload,
      system: 'etcd',
      environment: 'sim',
      values: 'small',
      seed: 1,
      skipCalls,
    });
    const reply = () => ({ afterNanos: 0.1e9, outcome: { type: 'info' } as const });
    const ops = invocations(simulate(plan.workload.generator, { maxOps: 500, threads: 10, reply }));
    return {
      made: new Set(ops.map(({ f }) => f)),
      asksForProgress: ops.some(({ value }) => Object(value).progress === true),
      required: plan.summary.required,
    };
  };

  it.each([
    ['register', 'cas'],
    ['kv', 'watch'],
    ['kv', 'batch'],
  ])('makes %s neither call nor require %s', (workload, f) => {
    expect(callsMade(workload, []).made).toContain(f);
    const { made, required } = callsMade(workload, [f]);
    expect([...made, ...required]).not.toContain(f);
    expect(required).toHaveLength(2);
    expect([...made]).toEqual(expect.arrayContaining([...required]));
  });

  it('keeps watches but not their progress requests', () => {
    expect(callsMade('kv', []).asksForProgress).toBe(true);
    const { made, asksForProgress } = callsMade('kv', ['progress']);
    expect({ watches: made.has('watch'), asksForProgress }).toEqual({
      watches: true,
      asksForProgress: false,
    });
  });

  it('keeps the only write and the only read of a store', () => {
    expect(skippableCalls(named('kv'), ['create', 'list', 'delete', 'watch', 'poll'])).toEqual([
      'delete',
      'watch',
      'progress',
    ]);
    expect(skippableCalls(named('lin-kv'), undefined)).toEqual(['cas']);
    expect(skippableCalls(named('log'), ['send', 'poll', 'commit', 'committed'])).toEqual(['commit']);
  });

  it('points to the flag that turns off the deletes of registers', () => {
    expect(() => callsMade('register', ['delete'])).toThrow('use --without deletes');
  });

  it('rejects a call that the workload needs or does not make', () => {
    expect(() => planTest({ workload: 'register', skipCalls: ['read'] })).toThrow(
      "--skip-calls: the workload register cannot skip 'read' on this system; allowed: cas",
    );
    expect(() => planTest({ workload: 'set', skipCalls: ['cas'] })).toThrow('it needs all of its calls');
    const { workload } = planTest({ workload: 'register' });
    expect(() => planTest({ workload, skipCalls: ['cas'] })).toThrow('only applies to built-in workloads');
  });
});
