// Fixtures for gates and their test cases.

import type { Conclusion } from '../../../checkers/checklist.ts';
import { reasonInSentence } from '../../stored/verdict-sentence.ts';
import type { Attempt } from '../runner/attempt.ts';
import { type Gate, gateFormat, type TestCase } from './gate.ts';

export function testCase(name: string, changes: Partial<TestCase> = {}): TestCase {
  return {
    name,
    workload: 'register',
    system: 'register',
    environment: 'sim',
    faults: ['partition'],
    seed: 1,
    timeLimitMs: 5000,
    words: ['test', 'register', '--env', 'sim', '--seed', '1'],
    ...changes,
  };
}

export function attempt(conclusion: Conclusion, changes: Partial<Attempt> = {}): Attempt {
  const { sentence = `${conclusion} sentence` } = changes;
  return { conclusion, sentence, reason: reasonInSentence(sentence), ms: 1500, violations: [], ...changes };
}

/** A gate with one attempt per test. An undefined attempt means that the test was not run. */
export function gateOf(
  outcomes: readonly (readonly [TestCase, Attempt | undefined])[],
  changes: Partial<Gate> = {},
): Gate {
  return {
    format: gateFormat,
    startedAt: '2026-01-02T03:04:05.000Z',
    cells: outcomes.map(([each]) => each),
    policy: {},
    results: Object.fromEntries(
      outcomes.flatMap(([{ name }, result]) =>
        result === undefined ? [] : [[name, { attempts: [result] }]],
      ),
    ),
    ...changes,
  };
}
