// Derives a guarantee's status from the verdicts of its runs.

import { plural } from '../../../../checkers/plural.ts';
import type { Assessment, ExperimentResult, PromiseType } from '../scorecard.ts';

/** The check where a run found a violation or came to no verdict; undefined: all are valid. */
export function troubleIn(results: readonly ExperimentResult[]): Assessment | undefined {
  const violations = results.filter(({ conclusion }) => conclusion === 'violation');
  const [first] = violations;
  if (first !== undefined) {
    const more = violations.length === 1 ? '' : `; and in ${plural(violations.length - 1, 'more run')}`;
    const kept = first.consistency === undefined ? '' : `. ${first.consistency}`;
    return { standing: 'broken', sentence: `${first.name}: ${first.sentence}${more}${kept}` };
  }
  const open = results.filter(({ conclusion }) => conclusion !== 'valid');
  if (open.length === 0 && results.length > 0) return undefined;
  return { standing: 'not-shown', sentence: reasons(open) };
}

/** For promises on speed: a violation says nothing about them, and other rows report it. */
export function unmeasuredIn(results: readonly ExperimentResult[]): Assessment | undefined {
  return troubleIn(
    results.map((result) =>
      result.conclusion === 'violation' ? { ...result, conclusion: 'valid' } : result,
    ),
  );
}

/** A fault that cannot be asked for is named, and the promise is checked by the others. */
export function safeUnderAll(results: readonly ExperimentResult[]): Assessment {
  const refused = results.filter(({ conclusion }) => conclusion === 'refused');
  const made = results.filter(({ conclusion }) => conclusion !== 'refused');
  const trouble = troubleIn(made.length === 0 ? refused : made);
  if (trouble !== undefined) return trouble;
  return {
    standing: 'held',
    sentence: `valid in ${plural(made.length, 'experiment')}${refusals(results)}`,
  };
}

/** For promises that runs with a violation cannot show: the violation itself counts as one of safety alone. */
export function shownIfSafe(results: readonly ExperimentResult[]): Assessment {
  const assessment = safeUnderAll(results);
  if (assessment.standing !== 'broken') return assessment;
  return { standing: 'not-shown', sentence: 'a run is invalid; see the safety guarantee' };
}

/** `. Not tested: …`, or nothing. */
export function refusals(results: readonly ExperimentResult[]): string {
  const refused = results.filter(({ conclusion }) => conclusion === 'refused');
  return refused.length === 0 ? '' : `. Not tested: ${reasons(refused)}`;
}

function reasons(results: readonly ExperimentResult[]): string {
  if (results.length === 0) return 'the experiments were not run';
  const texts = results.map(({ name, conclusion, sentence }) =>
    // What is not possible names its fault.
    conclusion === 'refused' ? sentence : `${name.replace(/-again-\d+$/, '')}: ${sentence}`,
  );
  return [...new Set(texts)].join('; ');
}

/** For promises on times and rates: an overloaded machine breaks their bounds, whatever the system does. */
export function measured(promise: PromiseType): PromiseType {
  return {
    ...promise,
    assess(results) {
      const assessment = promise.assess(results);
      const { overload } = results.find((result) => result.overload !== undefined) ?? {};
      if (assessment.standing !== 'broken' || overload === undefined) return assessment;
      return { ...assessment, standing: 'not-shown', sentence: `${overload}, and ${assessment.sentence}` };
    },
  };
}
