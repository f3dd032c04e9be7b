import { describe, expect, it } from 'vitest';
import { budget } from '../checkers/checker.ts';
import { History } from '../checkers/history/history.ts';
import type { Op, Operation, Outcome } from '../checkers/history/operation.ts';
import type { Json } from '../checkers/json.ts';
import { check } from '../checkers/linearizability/check.ts';
import { casRegister, strictCasRegister } from '../checkers/objects/register/cas-register-model.ts';
import { Stream } from '../harness/core/random.ts';
import { simulate } from '../harness/generator/simulate.ts';
import { onClients } from '../harness/generator/threads.ts';
import { registerWorkload } from './register.ts';
import { smallestSize, type WorkloadSize } from './registry.ts';

const bugs = ['cached read', 'cas on a tombstone', 'second delete restores'] as const;

/** Registers whose rows keep their value under a tombstone. */
function store(bug?: (typeof bugs)[number]): (call: Op) => Outcome {
  const rows = new Map<unknown, { value?: Json | undefined; isDeleted?: boolean; wasRead?: boolean }>();
  return ({ f, key, value }) => {
    const row = rows.get(key) ?? {};
    const seen = (ignoresTombstone: boolean) => (row.isDeleted && !ignoresTombstone ? undefined : row.value);
    if (f === 'read') {
      const found = seen(bug === 'cached read' && row.wasRead === true);
      rows.set(key, { ...row, wasRead: found !== undefined });
      return { type: 'ok', ...(found !== undefined && { value: found }) };
    }
    if (f === 'delete') {
      rows.set(key, { ...row, isDeleted: bug !== 'second delete restores' || !row.isDeleted });
      return { type: 'ok' };
    }
    const [from, to] = f === 'cas' ? (value as Json[]) : [undefined, value];
    if (f === 'cas' && from !== seen(bug === 'cas on a tombstone'))
      return { type: 'fail', error: { code: 'cas-mismatch' } };
    rows.set(key, { value: to });
    return { type: 'ok' };
  };
}

function run(apply: (call: Op) => Outcome, changes: Partial<WorkloadSize>, timeoutShare = 0): readonly Op[] {
  const size = { ...smallestSize, nodes: 3, concurrency: 3, opsPerKey: 200, hasDeletes: true, ...changes };
  const random = Stream.of(1).source();
  function reply(call: Op) {
    const afterNanos = 1e6 * (1 + random.integer(20));
    if (random.next() >= timeoutShare) return { afterNanos, outcome: apply(call) };
    if (random.next() < 1 / 2) apply(call);
    return { afterNanos, outcome: { type: 'info' } as const };
  }
  const generator = onClients(registerWorkload(size).generator);
  return simulate(generator, { threads: size.concurrency, maxOps: 2_000, reply });
}

async function validityOf(ops: readonly Op[], model = casRegister()) {
  return (await check(History.of(ops), model, budget({}), { threads: 0 })).validity;
}

describe('mixed deletes', () => {
  const mixed = { hasMixedDeletes: true };
  const changesOf = (ops: readonly Op[], keys: RegExp) =>
    ops.filter(({ type, f, key = '' }) => type === 'invoke' && f !== 'read' && keys.test(key));
  const deleteShare = (changes: readonly Op[]) =>
    changes.filter(({ f }) => f === 'delete').length / changes.length;

  it.each(bugs)('find a bug that other deletes miss: %s', async (bug) => {
    expect(await validityOf(run(store(bug), {}))).toBe('valid');
    expect(await validityOf(run(store(bug), mixed))).toBe('invalid');
  });

  it('are an eighth of the changes of rotating keys, and spare the long-lived ones', () => {
    const ops = run(store(), mixed);
    expect(deleteShare(changesOf(ops, /^k\d{1,3}$/))).toBeCloseTo(1 / 8, 1);
    expect(deleteShare(changesOf(ops, /^long/))).toBe(0);
  });

  it.each([2, 3, 12])('overlap other changes on a single node with %i clients', (concurrency) => {
    const operations = [...History.of(run(store(), { ...mixed, nodes: 1, concurrency })).operations()];
    const overlaps = (a: Operation, b: Operation) =>
      a.call.key === b.call.key && a.invokedAt < b.completedAt && b.invokedAt < a.completedAt;
    const callsOf = (f: string) => operations.filter(({ call }) => call.f === f);
    expect(callsOf('delete').some((one) => callsOf('cas').some((other) => overlaps(one, other)))).toBe(true);
  });

  it('are left out where reads may be stale', () => {
    expect(deleteShare(changesOf(run(store(), { ...mixed, allowsStale: true }), /./))).toBe(0);
  });

  it.each(['unique', 'small'] as const)(
    'leave a correct store valid with 50 clients, many timeouts and %s values',
    async (values) => {
      const ops = run(store(), { ...mixed, concurrency: 50, values }, 0.3);
      expect(await validityOf(ops)).toBe('valid');
      expect(await validityOf(ops, strictCasRegister())).toBe('valid');
    },
  );
});
