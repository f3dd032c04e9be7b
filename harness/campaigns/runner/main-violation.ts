// Chooses the violation that a command is about, in a run that has several.

import { singleLine } from '../../../reports/text/safe-text.ts';
import { UsageError } from '../../core/errors.ts';
import { shellWords } from '../../core/process/shell-words.ts';
import { knownViolationsOf } from '../../facts/known-violations.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { hasSignature, isNamedIn, reproduces, signatureOf, type ViolationName } from './attempt.ts';
import { isSameKind, type RunViolation, violationsIn } from './run-violation.ts';

export interface FocusedRun extends TestRun {
  /** The violation to follow, if it must be told from others. */
  readonly focus?: ViolationName | undefined;
}

/**
 * Focuses on the violation with this signature. Without one, it takes the violation that `why` has minimized in this run, or the
 * first that the run did not know beforehand. Throws UsageError.
 */
export function focused(run: TestRun, signature?: string): FocusedRun {
  const all = violationsIn(run);
  const wanted = signature ?? run.watched?.explanation?.signature;
  const named = all.find((each) => wanted !== undefined && hasSignature(each, wanted));
  if (named !== undefined) return { ...run, focus: named };
  if (signature !== undefined) {
    const allowed = signaturesIn(run).map((each) => shellWords([each]));
    throw new UsageError(
      singleLine(`--signature: the run has no violation "${signature}"; it has ${allowed.join(', ')}`),
    );
  }
  const known = knownViolationsOf(run.plan.config);
  if (known === undefined) return run;
  return { ...run, focus: all.find((each) => !isNamedIn(known, each)) ?? all[0] };
}

export function mainViolation(run: FocusedRun): RunViolation | undefined {
  const [all, { focus }] = [violationsIn(run), run];
  if (focus === undefined) return all[0];
  return (
    all.find((each) => hasSignature(each, signatureOf(focus))) ??
    all.find((each) => isSameKind(focus, each) || isSameKind(each, focus)) ??
    all.find((each) => reproduces(focus, each)) ??
    all[0]
  );
}

export function signaturesIn(run: TestRun): readonly string[] {
  return [...new Set(violationsIn(run).map(signatureOf))];
}
