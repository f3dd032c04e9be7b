// Compares the kv checker with a search through every order of small histories, of which most have one corrupted result.

import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import * as fc from '../../fast-check.fixture.ts';
import { History, type NewOp } from '../../history/history.ts';
import type { Json } from '../../json.ts';
import { builtInChecker } from '../../registry.ts';

interface Change {
  key: string;
  value?: number;
  revision: number;
}

interface Step {
  f: 'get' | 'put' | 'create' | 'update' | 'delete' | 'list' | 'watch';
  key: string;
  value: number;
  /** The expected version of an update, or the start of a watch. */
  revision: number;
  from: number;
  to: number;
  isLost: boolean;
  result?: Json;
}

const current = (log: readonly Change[], key: string) => {
  const last = log.findLast((change) => change.key === key);
  return last?.value === undefined ? undefined : { value: last.value, version: last.revision };
};

/** The specification: a store at `revision`, whose next write gets `next`. */
function apply(log: readonly Change[], step: Step, revision: number, next: number): [Change[], Json] {
  const { f, key, value } = step;
  const found = current(log, key);
  if (f === 'get') return [[...log], { ...found, revision }];
  if (f === 'list') {
    const entries = ['a', 'b'].flatMap((each) => {
      const entry = current(log, each);
      return entry === undefined ? [] : [{ key: each, ...entry }];
    });
    return [[...log], { entries, revision }];
  }
  if (f === 'delete') {
    if (found === undefined) return [[...log], { deleted: false, revision }];
    return [[...log, { key, revision: next }], { deleted: true, revision: next }];
  }
  if ((f === 'create' && found !== undefined) || (f === 'update' && found?.version !== step.revision))
    return [[...log], 'refused'];
  return [[...log, { key, value, revision: next }], { revision: next }];
}

const eventsOf = (log: readonly Change[], { revision }: Step) =>
  log.filter((change) => change.revision >= revision);
const text = (value: unknown) => JSON.stringify(value);

/** Revisions may have gaps, which the results show. A write whose reply was lost takes the next one. */
function hasOrder(
  rest: readonly Step[],
  watches: readonly Step[],
  log: readonly Change[],
  revision: number,
): boolean {
  if (rest.every(({ isLost }) => isLost)) {
    const isPrefix = (watch: Step) => {
      const events: unknown[] = Object(watch.result).responses.flatMap(
        (response: never) => Object(response).events,
      );
      return text(events) === text(eventsOf(log, watch).slice(0, events.length));
    };
    if (watches.every(isPrefix)) return true;
  }
  return rest.some((step) => {
    if (rest.some((other) => !other.isLost && other.to < step.from)) return false;
    const told: number | undefined = step.isLost ? undefined : Object(step.result).revision;
    const [after, result] = apply(
      log,
      step,
      Math.max(revision, told ?? 0),
      Math.max(revision + 1, told ?? 0),
    );
    if (!step.isLost && text(result) !== text(step.result)) return false;
    const others = rest.filter((other) => other !== step);
    return hasOrder(others, watches, after, Object(result).revision ?? revision);
  });
}

function historyOf(steps: readonly Step[]): History {
  const ops = steps.flatMap(({ f, key, value, revision, from, to, isLost, result }, process): NewOp[] => {
    const argument = {
      put: value,
      create: value,
      update: { value, ifVersion: revision },
      watch: { from: revision },
    }[f as string];
    const call = {
      process,
      f,
      key: f === 'list' || f === 'watch' ? '' : key,
      ...(argument !== undefined && { value: argument }),
    };
    const end: Partial<NewOp> = isLost
      ? { type: 'info' }
      : result === 'refused'
        ? { type: 'fail', error: { code: 'cas-mismatch' } }
        : { type: 'ok', value: result ?? null };
    return [{ ...call, type: 'invoke', time: from }, { ...call, ...end, time: to } as NewOp];
  });
  return History.of(ops.sort((a, b) => a.time - b.time));
}

const plans = (lostShare: number) =>
  fc.array(
    fc.record({
      f: fc.constantFrom<Step['f']>('get', 'put', 'put', 'create', 'update', 'delete', 'list', 'watch'),
      key: fc.constantFrom('a', 'b'),
      revision: fc.integer({ min: 1, max: 3 }),
      before: fc.nat(2),
      after: fc.nat(2),
      isLost: fc.nat(9).map((n) => n < 10 * lostShare),
      /** Answers from a state that is this many writes old, or for a watch leaves out the event at this position. */
      lag: fc.constantFrom(0, 0, 0, 0, 0, 1, 2),
    }),
    { minLength: 2, maxLength: 6 },
  );

function run(plan: ReturnType<typeof plans> extends fc.Arbitrary<infer Plan> ? Plan : never): Step[] {
  let log: Change[] = [];
  const first = { f: 'put', key: 'a', revision: 1, before: 0, after: 0, isLost: false, lag: 0 } as const;
  return [first, ...plan].map(({ before, after, lag, ...rest }, i): Step => {
    const [from, to] = [(i - before + 2) * 100 + i, (i + after + 2) * 100 + 50 + i];
    const step = { ...rest, value: i + 1, from, to, isLost: rest.isLost && rest.f !== 'watch' };
    if (step.f === 'watch') {
      const events = eventsOf(log, step).filter((_, position) => position !== lag - 1);
      return { ...step, result: { responses: events.map((event) => ({ events: [{ ...event }] })) } };
    }
    const seen = log.slice(0, Math.max(0, log.length - lag));
    // Some stale replies claim to be current.
    const revision = (before === 0 ? log : seen).length;
    const [changed, result] = apply(seen, step, revision, revision + 1);
    log = [...log, ...changed.slice(seen.length)];
    return { ...step, result };
  });
}

it.each([
  ['agrees with brute force', 0],
  ['never rejects a history with lost replies that has an order', 0.3],
])('%s', async (_, lostShare) => {
  const seen = { valid: 0, invalid: 0 };
  await fc.assert(
    fc.asyncProperty(plans(lostShare), async (plan) => {
      const steps = run(plan);
      const [watches, others] = [true, false].map((is) => steps.filter(({ f }) => (f === 'watch') === is));
      const isLegal = hasOrder(others ?? [], watches ?? [], [], 0);
      const { validity, summary } = await builtInChecker({ checker: 'kv' }, { threads: 0 }).check(
        historyOf(steps),
        budget({}),
      );
      seen[isLegal ? 'valid' : 'invalid']++;
      if (isLegal) expect(validity, summary).not.toBe('invalid');
      else if (lostShare === 0) expect(validity, summary).not.toBe('valid');
    }),
    { numRuns: process.env['FAULTLINE_LONG'] ? 100_000 : 3000 },
  );
  expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(200);
});
