import { describe, expect, it } from 'vitest';
import { budget } from '../checkers/checker.ts';
import { History } from '../checkers/history/history.ts';
import type { Op } from '../checkers/history/operation.ts';
import { type Json, sameValue } from '../checkers/json.ts';
import { linearizable } from '../checkers/linearizability/linearizable.ts';
import { casRegister } from '../checkers/objects/register/cas-register-model.ts';
import { isWriteOnceKey } from '../checkers/objects/register/write-once-keys.ts';
import { isQuick } from '../checkers/sample-size.fixture.ts';
import { Stream } from '../harness/core/random.ts';
import { pipe } from '../harness/generator/generator.ts';
import { informed } from '../harness/generator/order.ts';
import { invocations, type Reply, simulate } from '../harness/generator/simulate.ts';
import { none } from '../harness/generator/sources.ts';
import { onClients } from '../harness/generator/threads.ts';
import { stagger, timeLimit } from '../harness/generator/timing.ts';
import { registerWorkload } from './register.ts';
import type { WorkloadSize } from './registry.ts';

const size = (changes: Partial<WorkloadSize> = {}): WorkloadSize => ({
  nodes: 5,
  concurrency: 10,
  values: 'unique',
  opsPerKey: 200,
  stream: Stream.of(7),
  ...changes,
});

/** A correct store: every call takes effect on arrival. The share `stale` of the reads returns the previous value. */
function store(stale = 0): (op: Op, turn: number) => Reply {
  const values = new Map<string, Json[]>();
  const random = Stream.of(1).source();
  return (op) => {
    const past = values.get(op.key ?? '') ?? [];
    values.set(op.key ?? '', past);
    const current = past.at(-1);
    const afterNanos = 1_000_000 + random.integer(4_000_000);
    if (op.f === 'read') {
      const value = random.next() < stale ? past.at(-2) : current;
      return { afterNanos, outcome: { type: 'ok', ...(value === undefined ? {} : { value }) } };
    }
    if (op.f === 'write') {
      past.push(op.value as Json);
      return { afterNanos, outcome: { type: 'ok', value: op.value as Json } };
    }
    const [from, to] = op.value as readonly [Json, Json];
    if (sameValue(from, current)) {
      past.push(to);
      return { afterNanos, outcome: { type: 'ok', value: op.value as Json } };
    }
    const found = current === undefined ? {} : { value: current };
    return { afterNanos, outcome: { type: 'fail', error: { code: 'cas-mismatch' }, found } };
  };
}

function run(workloadSize: WorkloadSize, reply = store(), ops = 3000): Op[] {
  const plan = pipe(registerWorkload(workloadSize).generator, stagger(5, Stream.of(3)), onClients);
  return simulate(plan, { threads: workloadSize.concurrency, maxOps: ops, reply });
}

describe('the register workload', () => {
  it('gives each node a read-only thread, and mixes writes and cas about 1 : 2 on the others', () => {
    const ops = invocations(run(size()));
    const thread = (op: Op) => (op.process as number) % 10;
    const byReaders = ops.filter((op) => thread(op) < 5);
    expect(new Set(byReaders.map((op) => op.f))).toEqual(new Set(['read']));
    expect(new Set(byReaders.map(thread)).size).toBe(5);
    const byWriters = ops.filter((op) => thread(op) >= 5);
    expect(byWriters.some((op) => op.f === 'read')).toBe(false);
    const cas = byWriters.filter((op) => op.f === 'cas').length / byWriters.length;
    expect(cas).toBeGreaterThan(0.55);
    expect(cas).toBeLessThan(0.75);
  });

  it('writes each value once to a key, unless small values are asked for', () => {
    const written = (ops: readonly Op[]) =>
      ops
        .filter((op) => op.f !== 'read')
        .map((op) => `${op.key}=${JSON.stringify(op.f === 'cas' ? (op.value as Json[])[1] : op.value)}`);
    const unique = written(invocations(run(size())));
    expect(new Set(unique).size).toBe(unique.length);
    const small = invocations(run(size({ values: 'small' }))).filter((op) => op.key?.startsWith('k'));
    const values = new Set(small.filter((op) => op.f === 'write').map((op) => op.value));
    expect([...values].toSorted((a, b) => Number(a) - Number(b))).toEqual([0, 1, 2, 3, 4]);
  });

  it('has both successful and failed cas', () => {
    const cas = run(size()).filter((op) => op.f === 'cas' && op.type !== 'invoke');
    const matched = cas.filter((op) => op.type === 'ok').length;
    expect(matched).toBeGreaterThan(cas.length / 10);
    expect(matched).toBeLessThan(cas.length);
  });

  it('replaces a key after a jittered number of operations, and keeps a few keys for the whole run', () => {
    const ops = invocations(run(size(), store(), 12_000));
    const counts = new Map<string, number>();
    for (const op of ops) counts.set(op.key ?? '', (counts.get(op.key ?? '') ?? 0) + 1);
    const rotating = [...counts].filter(([key]) => key.startsWith('k'));
    const finished = rotating.slice(0, -1).map(([, count]) => count);
    expect(finished.length).toBeGreaterThan(10);
    for (const count of finished) expect(count).toBeGreaterThanOrEqual(180);
    for (const count of finished) expect(count).toBeLessThanOrEqual(200);
    expect(new Set(finished).size).toBeGreaterThan(3);
    for (const key of ['long-1', 'long-2']) expect(counts.get(key)).toBeGreaterThan(600);
  });

  it('replaces a key early when too many of its processes have crashed', () => {
    const crashing = (op: Op): Reply => ({
      afterNanos: 1000,
      outcome: op.f === 'read' ? { type: 'ok' } : { type: 'info' },
    });
    const ops = invocations(run(size(), crashing));
    const first = new Set(ops.filter((op) => op.key === 'k1').map((op) => op.process));
    expect(first.size).toBeLessThanOrEqual(20);
    expect(ops.some((op) => op.key === 'k5')).toBe(true);
  });

  it('generates the same calls for the same seed, and different calls for another seed', () => {
    const calls = (seed: number) =>
      invocations(run(size({ stream: Stream.of(seed) }))).map(({ f, key, value }) => ({ f, key, value }));
    expect(calls(1)).toEqual(calls(1));
    expect(calls(1)).not.toEqual(calls(2));
  });

  it.skipIf(isQuick)('accepts a correct store and rejects one with stale reads', async () => {
    const checker = linearizable({ model: casRegister() });
    expect(registerWorkload(size()).checker).toEqual({ checker: 'linearizable', model: 'cas-register' });
    const good = await checker.check(History.of(run(size())), budget({ timeMs: 20_000 }));
    expect(good).toMatchObject({ validity: 'valid' });
    const bad = await checker.check(History.of(run(size(), store(0.02))), budget({ timeMs: 20_000 }));
    expect(bad.validity).toBe('invalid');
    expect(bad.counterexamples?.[0]?.operations.length).toBeLessThan(8);
  });

  describe('with keys that are read again', () => {
    const short = size({ opsPerKey: 20, rereadKeys: true });
    const verdictOf = async (ops: readonly Op[]) =>
      (await linearizable({ model: casRegister() }).check(History.of(ops), budget({ timeMs: 20_000 })))
        .validity;
    const isOld = (op: Op) => op.key === 'k5' && op.index > 1000;

    it.skipIf(isQuick)('shows a store that loses an old key, which is not seen otherwise', async () => {
      const forgetful = () => {
        const correct = store();
        return (op: Op, turn: number): Reply =>
          isOld(op) ? { afterNanos: 1000, outcome: { type: 'ok' } } : correct(op, turn);
      };
      expect(await verdictOf(run(short))).toBe('valid');
      expect(await verdictOf(run(short, forgetful()))).toBe('invalid');
      expect(await verdictOf(run({ ...short, rereadKeys: false }, forgetful()))).toBe('valid');
    });

    it('reads most often what was written around a write with an unknown result', () => {
      const correct = store();
      const unsure = (op: Op, turn: number): Reply =>
        op.key === 'k5' && op.f !== 'read'
          ? { afterNanos: 1000, outcome: { type: 'info' } }
          : correct(op, turn);
      const late = invocations(run(short, unsure)).filter(({ index }) => index > 1000);
      const readsOf = (key: string) => late.filter((op) => op.key === key).length;
      expect(Math.min(readsOf('k5'), readsOf('k6'))).toBeGreaterThan(10 * readsOf('k9'));
      expect(late.filter((op) => isOld(op) && op.f !== 'read')).toEqual([]);
    });
  });

  it('supports any concurrency, including one thread and numbers that are not a multiple of the nodes', () => {
    for (const concurrency of [1, 3, 7, 20]) {
      const ops = invocations(run(size({ concurrency }), store(), 500));
      expect(new Set(ops.map((op) => op.f))).toEqual(new Set(['read', 'write', 'cas']));
    }
  });

  it('ends with reads on every thread until they succeed', () => {
    const { finalGenerator } = registerWorkload(size());
    if (finalGenerator === undefined) throw new Error('no final reads');
    const firstFails = (_: Op, turn: number): Reply => ({
      afterNanos: 1000,
      outcome: turn === 0 ? { type: 'fail', error: { code: 'no-leader' } } : { type: 'ok' },
    });
    const ops = simulate(pipe(finalGenerator, onClients), { threads: 10, reply: firstFails });
    const okBy = ops.filter((op) => op.type === 'ok').map((op) => `${op.process} ${op.key}`);
    expect(okBy.length).toBe(20);
    expect(new Set(okBy).size).toBe(20);
  });

  it.each([
    ['one second after another node has answered', true, 2],
    ['after five seconds if no node answers', false, 10],
  ])('stops final reads at nodes that reject them %s', (_, answers, seconds) => {
    const { finalGenerator } = registerWorkload(size());
    if (finalGenerator === undefined) throw new Error('no final reads');
    const followersRefuse = ({ process }: Op): Reply => ({
      afterNanos: 1000,
      outcome: answers && process === 0 ? { type: 'ok' } : { type: 'fail', error: { code: 'refused' } },
    });
    const plan = pipe(finalGenerator, timeLimit(30_000), onClients);
    const ops = simulate(plan, { threads: 2, reply: followersRefuse });
    const answered = ops.filter(({ type }) => type === 'ok').map(({ key = '' }) => key);
    expect(answered).toEqual(answers ? ['long-1', 'long-2'] : []);
    expect(ops.at(-1)?.time).toBeGreaterThan((seconds - 0.3) * 1e9);
    expect(ops.at(-1)?.time).toBeLessThan((seconds + 0.5) * 1e9);
  });
});

describe('keys that are written once', () => {
  /** Two seconds of calls on three nodes, and the reads at the end. */
  function callsOn(reply: (op: Op, turn: number) => Reply, changes: Partial<WorkloadSize> = {}) {
    const { generator, readBacks: [{ reads: readBack } = { reads: none }] = [] } = registerWorkload(
      size({ nodes: 3, concurrency: 6, hasWriteOnceKeys: true, ...changes }),
    );
    const traffic = pipe(generator, stagger(5, Stream.of(1)), timeLimit(2_000));
    const ops = simulate(onClients(informed(traffic, readBack)), { threads: 6, reply });
    const of = (f: string, type: string) =>
      ops.filter((op) => op.f === f && op.type === type && isWriteOnceKey(op.key));
    return { ops, of, keys: (f: string, type: string) => of(f, type).map(({ key }) => key) };
  }
  const refusal: Reply = { afterNanos: 1e6, outcome: { type: 'fail', error: { code: 'refused' } } };

  it('are written throughout by the writers, and each is read once at the end', () => {
    const { of, keys } = callsOn(store());
    const writes = of('write', 'ok');
    expect(new Set(keys('write', 'invoke')).size).toBe(writes.length);
    expect([writes[0]?.time, writes.at(-1)?.time].map((time = NaN) => Math.round(time / 1e9))).toEqual([
      0, 2,
    ]);
    expect(writes.every(({ process }) => Number(process) >= 3)).toBe(true);
    expect(keys('read', 'invoke')).toEqual(keys('write', 'ok'));
  });

  it('are all read although only one node serves', () => {
    const leader = store();
    const { keys } = callsOn((op, turn) => (Number(op.process) % 3 === 0 ? leader(op, turn) : refusal));
    expect(keys('write', 'ok').length).toBeGreaterThan(5);
    expect(new Set(keys('read', 'ok'))).toEqual(new Set(keys('write', 'ok')));
  });

  it('show a lost write, which every client then looks for', async () => {
    const correct = store();
    const acknowledged: Reply = { afterNanos: 1e6, outcome: { type: 'ok', value: 3 } };
    const { ops, keys } = callsOn((op, turn) =>
      op.f === 'write' && op.key === 'k1025403' ? acknowledged : correct(op, turn),
    );
    expect(keys('read', 'ok').filter((key) => key === 'k1025403')).toHaveLength(7);
    const result = await linearizable({ model: casRegister() }).check(
      History.of(ops),
      budget({ timeMs: 60_000 }),
    );
    expect(result.counterexamples).toMatchObject([{ key: 'k1025403', shape: 'lost-write' }]);
  });

  it('are each tried, but not for ever, if no node serves at the end', () => {
    const correct = store();
    const { keys } = callsOn((op, turn) => (op.time > 1e9 ? refusal : correct(op, turn)));
    expect(new Set(keys('read', 'invoke'))).toEqual(new Set(keys('write', 'ok')));
    expect(keys('read', 'invoke').length).toBeLessThanOrEqual(24 + keys('write', 'ok').length);
  });

  it('get small values if those are asked for', () => {
    const values = callsOn(store(), { values: 'small' })
      .of('write', 'ok')
      .map(({ value }) => value);
    expect(new Set(values)).toEqual(new Set([0, 1, 2, 3, 4]));
  });

  it('can be left out', () => {
    expect(callsOn(store(), { hasWriteOnceKeys: false }).keys('write', 'invoke')).toEqual([]);
  });
});
