// Plans tests of an adapter, and makes their calls to registers in memory.

import { History } from '../../../checkers/history/history.ts';
import type { Op, Outcome } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { storeSystem } from '../../../cluster/adapter/store-system.ts';
import { runPhases } from '../../controller/phases/phases.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { Stream } from '../../core/random.ts';
import { adds } from '../../facts/additions.ts';
import { lapSize } from '../../facts/lap-size.ts';
import { phases } from '../../generator/order.ts';
import { simulate } from '../../generator/simulate.ts';
import { none, sequence } from '../../generator/sources.ts';
import { sleep } from '../../generator/timing.ts';
import type { Fault } from '../../nemesis/nemesis.ts';
import { failover } from '../../nemesis/network/failover.ts';
import type { TestConfig } from '../config/test-config.ts';
import { planTest } from '../plan-test.ts';

export function systemWith(fields: object) {
  const calls = { read: async () => null, write: async () => {}, cas: async () => true };
  return storeSystem({ name: 'mine', start: () => ['true'], ...calls, ...fields });
}

export function planWith(fields: object, config: Partial<TestConfig> = {}): TestPlan {
  const test = {
    workload: 'register',
    environment: 'sim',
    nodes: 3,
    nemesis: ['partition'],
    rate: 20,
    seed: 1,
  };
  return planTest({ ...test, system: systemWith(fields), ...config });
}

const [cut, heal] = [{ f: 'start-partition' }, { f: 'stop-partition' }];
/** Its only random partition comes after ten seconds, and lasts one. */
const partition: Partial<Fault> = {
  generator: phases(sleep(10_000), sequence([cut]), sleep(1_000), sequence([heal])),
  recovery: none,
  band: { name: 'partition', from: [cut.f], to: [heal.f], colour: 'red' },
  failover: (timeoutMs) =>
    failover(
      {
        cut: (tried) => (tried.length === 0 ? cut : undefined),
        heal,
        isolated: () => ['n1'],
        times: { tookMs: 0 },
      },
      timeoutMs,
    ),
};

export interface Habits {
  readonly refuses?: (call: Op, seconds: number) => boolean;
  readonly forgets?: (writtenAtSeconds: number, seconds: number) => boolean;
}

export function historyUnder(plan: TestPlan, { refuses, forgets }: Habits = {}) {
  const { summary } = plan;
  const lap = lapSize(summary);
  const registers = new Map<unknown, { readonly value: Json; readonly at: number }>();
  function outcomeOf(call: Op): Outcome {
    const { f, key, value = null } = call;
    const at = call.time / 1e9;
    if (call.process === 'nemesis') return { type: 'ok', value: { status: 'applied', evidence: {} } };
    if (refuses?.(call, at)) return { type: 'fail', error: { code: 'refused' } };
    if (forgets?.(registers.get(key)?.at ?? at, at)) registers.delete(key);
    if (f === 'read') return { type: 'ok', value: registers.get(key)?.value ?? null };
    if (f === 'delete') {
      registers.delete(key);
      return { type: 'ok' };
    }
    const [from, to = null] = f === 'cas' ? (value as readonly Json[]) : [registers.get(key)?.value, value];
    if (from !== registers.get(key)?.value) return { type: 'fail', error: { code: 'cas-mismatch' } };
    registers.set(key, { value: to, at });
    return { type: 'ok' };
  }
  const generator = runPhases({
    ...summary,
    ...plan,
    faults: plan.faults.map(() => partition as Fault),
    stream: Stream.of(summary.seed),
    lap,
    ...(!adds(summary, 'laps') && { isStalled: () => false }),
  });
  const ops = simulate(generator, {
    threads: summary.concurrency,
    maxOps: Infinity,
    reply: (call) => ({
      afterNanos: 1e6 * (call.value === 'lap' ? lap.lengthMs : 1),
      outcome: outcomeOf(call),
    }),
  }).map((op): Op => (op.process === 'nemesis' && op.type === 'ok' ? { ...op, type: 'info' } : op));
  // A real clock has whole nanoseconds, even if the pause between two calls does not.
  return { ops, history: History.of(ops.map((op) => ({ ...op, time: Math.round(op.time) }))) };
}
