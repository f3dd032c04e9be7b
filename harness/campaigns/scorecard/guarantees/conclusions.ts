// Derives a guarantee's status from the verdicts of its runs.

import { plural } from '../../../../checkers/plural.ts';
import type { Assessment, ExperimentResult, Guarantee } from '../scorecard.ts';

/**
 * The assessment if a run found a violation or reached no verdict; undefined if all runs are valid.
 */
export function assessFailures(results: readonly ExperimentResult[]): Assessment | undefined {
  const violations = results.filter(({ conclusion }) => conclusion === 'violation');
  const [first] = violations;
  if (first !== undefined) {
    const more = violations.length === 1 ? '' : `; and in ${plural(violations.length - 1, 'more run')}`;
    const consistency = first.consistency === undefined ? '' : `. ${first.consistency}`;
    return { standing: 'broken', sentence: `${first.name}: ${first.sentence}${more}${consistency}` };
  }
  const undecided = results.filter(({ conclusion }) => conclusion !== 'valid');
  if (undecided.length === 0 && results.length > 0) return undefined;
  return { standing: 'not-shown', sentence: reasons(undecided) };
}

/** For performance guarantees, which ignore violations: other rows report those. */
export function assessUnmeasured(results: readonly ExperimentResult[]): Assessment | undefined {
  return assessFailures(
    results.map((result) =>
      result.conclusion === 'violation' ? { ...result, conclusion: 'valid' } : result,
    ),
  );
}

/** Assesses the faults that could be injected, and names the unsupported ones. */
export function assessSafety(results: readonly ExperimentResult[]): Assessment {
  const refused = results.filter(({ conclusion }) => conclusion === 'refused');
  const executed = results.filter(({ conclusion }) => conclusion !== 'refused');
  const problem = assessFailures(executed.length === 0 ? refused : executed);
  if (problem !== undefined) return problem;
  return {
    standing: 'held',
    sentence: `valid in ${plural(executed.length, 'experiment')}${notTestedText(results)}`,
  };
}

/**
 * For guarantees that an invalid run cannot confirm. The violation itself counts only against
 * safety.
 */
export function assessIfSafe(results: readonly ExperimentResult[]): Assessment {
  const assessment = assessSafety(results);
  if (assessment.standing !== 'broken') return assessment;
  return { standing: 'not-shown', sentence: 'a run is invalid; see the safety guarantee' };
}

/** `. Not tested: …`, or nothing. */
export function notTestedText(results: readonly ExperimentResult[]): string {
  const refused = results.filter(({ conclusion }) => conclusion === 'refused');
  return refused.length === 0 ? '' : `. Not tested: ${reasons(refused)}`;
}

function reasons(results: readonly ExperimentResult[]): string {
  if (results.length === 0) return 'the experiments were not run';
  const texts = results.map(({ name, conclusion, sentence }) =>
    // The message for an unsupported experiment already names its fault.
    conclusion === 'refused' ? sentence : `${name.replace(/-again-\d+$/, '')}: ${sentence}`,
  );
  return [...new Set(texts)].join('; ');
}

/**
 * Turns a missed latency or throughput bound into unknown if the machine was overloaded, since any
 * system would then miss it.
 */
export function tolerateOverload(guarantee: Guarantee): Guarantee {
  return {
    ...guarantee,
    assess(results) {
      const assessment = guarantee.assess(results);
      const { overload } = results.find((result) => result.overload !== undefined) ?? {};
      if (assessment.standing !== 'broken' || overload === undefined) return assessment;
      return { ...assessment, standing: 'not-shown', sentence: `${overload}, and ${assessment.sentence}` };
    },
  };
}
