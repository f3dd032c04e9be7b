// Client sessions: retries, expiry and eviction.

import { type ApiRequest, ensureCode } from '../api-client.ts';
import type { CheckedCluster } from '../checked-cluster.ts';
import { ensureEqual, type FeatureCheck } from '../feature-check.ts';
import { compareKeys, follow } from '../follow-model.ts';
import { inSession, type ModelStep, RegisterModel } from '../register-model.ts';

const rememberedSequences = 32;
const maxSessions = 4_096;

export async function openSession(cluster: CheckedCluster, options?: object): Promise<number> {
  const { session } = await cluster.api.succeeds(cluster.anyNode(), ['POST /sessions', options]);
  return Number(session);
}

export function increment(session: number, sequence: number): ApiRequest {
  return [`POST /registers/count/add?session=${session}&sequence=${sequence}`, 1];
}

async function retriesExecuteOnce(cluster: CheckedCluster): Promise<void> {
  const { random } = cluster;
  const model = new RegisterModel(random);
  const session = await openSession(cluster);
  const executed = new Map<number, ModelStep>();
  const send = async (sequence: number): Promise<void> => {
    const known = executed.get(sequence);
    if (sequence <= Math.max(...executed.keys()) - rememberedSequences)
      return follow(cluster, {
        request: known?.request ?? increment(session, sequence),
        expected: 'forgotten-sequence',
      });
    const draw = (): ModelStep => (random.next() < 0.3 ? model.drawTransaction() : model.drawCommand());
    const step = known ?? inSession(draw(), session, sequence);
    executed.set(sequence, step);
    await follow(cluster, step);
  };
  // The gaps are commands that arrive out of order.
  for (let latest = 40; latest <= 130; latest += 3) {
    await send(latest);
    if (latest % 50 === 0) await cluster.restartAll();
    for (const age of [random.integer(40), rememberedSequences - 1, rememberedSequences])
      await send(latest - age);
  }
  await follow(cluster, { request: increment(session, 130), expected: 'reused-sequence' });
  await compareKeys(cluster, model);
}

async function sessionsEnd(cluster: CheckedCluster): Promise<void> {
  const { api } = cluster;
  const closed = await openSession(cluster);
  const lasting = await openSession(cluster);
  const idle = await openSession(cluster, { idleMs: 1_000 });
  const busy = await openSession(cluster, { idleMs: 1_000 });
  await api.succeeds('n1', [`DELETE /sessions/${closed}`], { closed: true });
  await api.isRefused('n1', increment(closed, 1), 'unknown-session');
  for (let sequence = 1; sequence <= 6; sequence++) {
    await cluster.pass(500);
    await cluster.transfer();
    await api.succeeds('n1', increment(busy, sequence));
  }
  await api.isRefused('n1', increment(idle, 1), 'unknown-session');
  await cluster.restartAll();
  // Commands outside sessions must not hold up the sessions' time.
  for (let round = 0; round < 4; round++) {
    await cluster.pass(300);
    await cluster.settle();
  }
  await cluster.transfer();
  await api.isRefused('n1', increment(busy, 7), 'unknown-session');
  await api.succeeds('n1', increment(lasting, 1), { added: true, value: 7 });
}

async function memoryIsBounded(cluster: CheckedCluster): Promise<void> {
  const { api } = cluster;
  const [used, unused] = [await openSession(cluster), await openSession(cluster)];
  // With its quotes, the first value is as large as a remembered result may be.
  for (const [length, code] of [
    [1_022, 'ok'],
    [1_023, 'result-not-kept'],
  ] as const) {
    await api.succeeds('n1', ['PUT /registers/count', 'x'.repeat(length)]);
    await api.succeeds('n1', increment(used, length));
    ensureCode(await api.attempt('n1', increment(used, length)), code);
  }
  const batch = (maxSessions - 1) / 5;
  for (let round = 0; round < 5; round++) await api.attemptMany('n1', batch, () => ['POST /sessions']);
  ensureEqual('the number of sessions', (await api.metrics('n1'))['sessions'], maxSessions);
  await api.isRefused('n1', increment(unused, 1), 'unknown-session');
  await api.succeeds('n1', ['POST /snapshot']);
  await cluster.restartAll();
  await api.succeeds('n1', increment(used, 2_000));
}

export const sessionChecks: readonly FeatureCheck[] = [
  {
    claim: 'a retried command is executed once, however late the retry is',
    flags: ['--snapshot-every=30'],
    run: retriesExecuteOnce,
  },
  { claim: 'a session lasts until it is closed or idle', flags: ['--snapshot-every=5'], run: sessionsEnd },
  { claim: 'sessions use a bounded amount of memory', nodes: 1, run: memoryIsBounded },
];
