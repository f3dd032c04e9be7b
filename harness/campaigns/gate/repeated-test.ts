// Expands one test into repeated runs, and summarizes how often they found a violation.

import { plural } from '../../../checkers/plural.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { signatureOf } from '../runner/attempt.ts';
import { testsNotValid } from './conclude-gate.ts';
import type { TestCase } from './gate.ts';
import type { TestOutcome } from './test-outcome.ts';

/** `words` is the command line, without `faultline` and without a seed. */
export function testCaseWithSeed(
  name: string,
  argv: readonly string[],
  plan: PlanSummary,
  seed: number,
): TestCase {
  return {
    name,
    workload: plan.workload,
    ...(plan.scenario && { scenario: plan.scenario.name }),
    system: plan.system.name,
    environment: plan.environment,
    faults: plan.faults.map((fault) => fault.name),
    seed,
    timeLimitMs: plan.timeLimitMs,
    words: [...argv, '--seed', String(seed)],
  };
}

/**
 * The seed for one round. The simulator is deterministic, so each round needs a different seed. Other environments keep a
 * seed that the user chose.
 */
export function seedOfRound(
  { seed, environment }: Pick<PlanSummary, 'seed' | 'environment'>,
  round: number,
  isChosen: boolean,
): number {
  return isChosen && !traitsOf(environment).isDeterministic ? seed : seed + round;
}

/** `Invalid in 7 of 20 runs: stale-read 6, lost-write 1`, then the runs without a verdict. */
export function repetitionSummary(tests: readonly TestOutcome[]): string {
  const ran = tests.filter(({ state }) => state !== 'not-run');
  const kinds = new Map<string, number>();
  for (const { state, attempt } of ran) {
    if (state !== 'violation' || attempt === undefined) continue;
    const kind = signatureOf(attempt.violations[0] ?? {});
    kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
  }
  const counts = [...kinds].sort(([, a], [, b]) => b - a);
  const found = counts.reduce((sum, [, count]) => sum + count, 0);
  const others = testsNotValid(ran).filter(({ state }) => state !== 'violation');
  const unclear = [
    ...countOf(others, 'harness-failure', 'with a harness failure'),
    ...countOf(others, 'unknown', 'unknown'),
    ...countOf(tests, 'not-run', 'not run'),
  ];
  const runs = plural(ran.length, 'run');
  const text =
    found === 0
      ? `Valid in ${ran.filter(({ state }) => state === 'valid').length} of ${runs}`
      : `Invalid in ${found} of ${runs}: ${counts.map(([kind, count]) => `${kind} ${count}`).join(', ')}`;
  return unclear.length === 0 ? text : `${text} (${unclear.join(', ')})`;
}

function countOf(
  tests: readonly TestOutcome[],
  wanted: TestOutcome['state'],
  text: string,
): readonly string[] {
  const count = tests.filter(({ state }) => state === wanted).length;
  return count === 0 ? [] : [`${count} ${text}`];
}
