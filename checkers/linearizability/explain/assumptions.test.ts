// Compares verdicts with brute force for values of all types and different initial values, and verifies the
// assumptions suggested for invalid keys.

import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Operation, Result } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { sampleSize } from '../../sample-size.fixture.ts';
import { check } from '../check.ts';
import { everyOrder } from '../testing/brute-force.fixture.ts';
import { historyOf } from '../testing/history-script.fixture.ts';
import { randomHistory, randomNumbers } from '../testing/random-history.fixture.ts';
import { isNilRead } from './nil-reads.ts';

const histories = sampleSize(75, 250, 600);
const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 57_000_000);

/** Values that are easily confused with each other. */
const lookalikes: readonly Json[] = [
  null,
  'null',
  0,
  '0',
  false,
  '',
  1.5,
  '1.5',
  2 ** 53,
  2 ** 31,
  -1,
  1e300,
  [],
  [0],
  {},
  { a: null },
  'absent',
];

interface Case {
  readonly operations: readonly Operation[];
  readonly initial: Json | undefined;
}

/** A register history with values from a small random pool, in which some reads return nothing. */
function randomCase(seed: number): Case {
  const random = randomNumbers(seed ^ 0x51ed270b);
  const pool = Array.from({ length: 5 }, () => lookalikes[Math.floor(random() * lookalikes.length)] as Json);
  const valueOf = (value: Json): Json => pool[(value as number) % pool.length] as Json;
  const lost = random() < 0.5 ? 0 : 0.3;
  const operations = randomHistory(seed, {
    operations: 2 + Math.floor(random() * 6),
    processes: 1 + Math.floor(random() * 3),
    values: 3,
    writes: 0.3,
    cas: 0.2,
    crashed: 0.1,
    wrong: random() < 0.5 ? 0 : 0.3,
  }).map((operation) => {
    const { call, result } = operation;
    const value = Array.isArray(call.value) ? (call.value as Json[]).map(valueOf) : call.value;
    const changed = { ...operation, call: { ...call, ...(value === undefined ? {} : { value }) } };
    if (typeof call.value === 'number') changed.call.value = valueOf(call.value);
    if (result === undefined) return changed;
    return { ...changed, result: drawn(result, call.f === 'read' && random() < lost) };
  });
  const initial = random() < 0.5 ? undefined : (pool[Math.floor(random() * pool.length)] as Json);
  return { operations, initial };

  function drawn(result: Result, isLost: boolean): Result {
    if (isLost) return random() < 0.5 ? {} : { value: null };
    return result.value === undefined ? result : { ...result, value: valueOf(result.value) };
  }
}

it('verdicts match brute force for both meanings of a nil read, and suggested assumptions hold', async () => {
  const seen = { valid: 0, invalid: 0, initial: 0, 'nil-reads': 0 };
  for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
    const { operations, initial } = randomCase(seed);
    const known = operations.filter((operation) => !isNilRead(operation));
    for (const [nilReads, checked] of [['absent', operations] as const, ['unknown', known] as const]) {
      if (checked.every(({ result }) => result === undefined || result.mismatch === true)) continue;
      const truth = everyOrder(casRegister(initial), checked).linearizable ? 'valid' : 'invalid';
      const options = { threads: 0, nilReads, assumptions: true };
      const result = await check(historyOf(operations), casRegister(initial), budget({}), options);
      expect({ seed, nilReads, validity: result.validity }).toEqual({ seed, nilReads, validity: truth });
      seen[truth]++;
      const validIf = result.counterexamples?.[0]?.validIf;
      if (validIf === undefined) continue;
      seen[validIf.of]++;
      const isValid =
        validIf.of === 'initial'
          ? everyOrder(casRegister(validIf.value), checked).linearizable
          : everyOrder(casRegister(initial), known).linearizable;
      expect({ seed, nilReads, validIf, isValid }).toEqual({ seed, nilReads, validIf, isValid: true });
    }
  }
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(sampleSize(0, 10));
});
