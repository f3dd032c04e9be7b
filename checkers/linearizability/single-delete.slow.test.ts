import { expect, it } from 'vitest';
import { budget } from '../checker.ts';
import * as fc from '../fast-check.fixture.ts';
import { History, type NewOp } from '../history/history.ts';
import type { Operation } from '../history/operation.ts';
import { casRegister } from '../objects/register/cas-register-model.ts';
import { OnlineChecker } from '../online/online-checker.ts';
import { partition } from './partition.ts';
import { decideKey } from './portfolio.ts';
import { prefix } from './shrink/subhistories.ts';
import { everyOrder } from './testing/brute-force.fixture.ts';
import { historyOf } from './testing/history-script.fixture.ts';
import { uniqueWrites } from './unique-writes.ts';

const model = casRegister();
const limits = { budget: budget({}), configurations: Infinity };

interface Step {
  readonly f: 'read' | 'write' | 'cas' | 'delete';
  /** How far the call extends around its effect, in steps. */
  readonly before: number;
  readonly after: number;
  readonly fate: 'answered' | 'applied' | 'dropped';
  /** Replaces the value that it saw. 0 is an absent key. */
  readonly mutation: number | undefined;
}

const steps = fc.array(
  fc.record<Step>({
    f: fc.constantFrom('read', 'read', 'read', 'write', 'write', 'cas', 'delete'),
    before: fc.nat(2),
    after: fc.nat(2),
    fate: fc.constantFrom('answered', 'answered', 'answered', 'answered', 'applied', 'dropped'),
    mutation: fc.constantFrom(undefined, undefined, undefined, undefined, 0, 0, 1, 2, 3),
  }),
  { minLength: 4, maxLength: 9 },
);

/** Applies the steps to a register in turn, without the model. */
function record(script: readonly Step[]): History {
  let [stored, written] = [0, 0];
  const operations = script.map(({ f, before, after, fate, mutation }, id): Operation => {
    const seen = mutation ?? stored;
    const isMismatch = f === 'cas' && seen === 0;
    if (f === 'write' || f === 'cas') written++;
    if (f !== 'read' && fate !== 'dropped' && !isMismatch) stored = f === 'delete' ? 0 : written;
    const call = {
      f,
      ...(f === 'write' && { value: written }),
      ...(f === 'cas' && { value: [seen, written] }),
    };
    const result = isMismatch ? { mismatch: true as const } : f === 'read' && seen > 0 ? { value: seen } : {};
    const times = { invokedAt: id - before - 0.1, completedAt: id + after + 0.1 };
    return { id, process: id, call, ...times, ...(fate === 'answered' && { result }) };
  });
  return historyOf(operations);
}

function subhistoriesOf(history: History) {
  const partitioned = partition(history, model);
  if ('refusal' in partitioned) throw new Error(partitioned.refusal);
  return partitioned.subhistories;
}

it('accepts every history of a correct register with deletes', async () => {
  const property = fc.property(steps, (script) => {
    for (const subhistory of subhistoriesOf(record(script.map((step) => ({ ...step, mutation: undefined })))))
      expect(decideKey(subhistory, limits).decision.validity).toBe('valid');
  });
  await fc.assert(property, { numRuns: 2_000 });
});

it('agrees with brute force on mutated histories and their prefixes, also during a run', async () => {
  const withOneDelete = { valid: 0, invalid: 0 };
  const property = fc.property(steps, (script) => {
    const history = record(script);
    for (const subhistory of subhistoriesOf(history)) {
      const operations = subhistory.operations();
      const expected = everyOrder(model, operations).linearizable ? 'valid' : 'invalid';
      const { decision, algorithm } = decideKey(subhistory, limits);
      expect(decision.validity).toBe(expected);
      const live = new OnlineChecker(model);
      for (const op of history) live.append(op);
      expect(live.finish().validity).toBe(expected === 'valid' ? 'valid so far' : expected);
      if (script.filter(({ f }) => f === 'delete').length !== 1) continue;
      withOneDelete[expected]++;
      expect(algorithm).toBe(uniqueWrites.name);
      for (let end = 0; end < history.length; end++)
        expect(uniqueWrites.isInvalidAt?.(subhistory, end)).toBe(
          !everyOrder(model, prefix(model, operations, end)).linearizable,
        );
    }
  });
  await fc.assert(property, { numRuns: 10_000 });
  expect(Math.min(withOneDelete.valid, withOneDelete.invalid)).toBeGreaterThan(500);
}, 300_000);

it('needs no search for a delete among thousands of writes with an unknown outcome', () => {
  const call = (process: number, f: string, type: NewOp['type'], value?: number): NewOp[] =>
    (['invoke', type] as const).map((each) => ({ process, f, type: each, time: 0, ...(value && { value }) }));
  const history = History.of([
    ...call(0, 'read', 'ok'),
    ...Array.from({ length: 5_000 }, (_, i) => call(i + 1, 'write', i % 2 ? 'ok' : 'info', i + 1)).flat(),
    ...call(0, 'delete', 'ok'),
    ...call(0, 'read', 'ok'),
  ]);
  expect(subhistoriesOf(history).map((each) => decideKey(each, limits))).toMatchObject([
    { decision: { validity: 'valid' }, configurations: 0 },
  ]);
});
