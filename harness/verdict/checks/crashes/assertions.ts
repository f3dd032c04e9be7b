// Checks the store's own assertions: those that it reports through an SDK, and those that fail in its logs.

import { kindOfError } from '../../../core/error-kind.ts';
import { type Assertion, assertionChecker } from '../../../facts/assertions.ts';
import type { RecordedFacts } from '../../../facts/recorded-facts.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import { nothingToSay, type Outcome } from '../../outcomes/outcome.ts';
import { selfCounted } from '../../outcomes/run-checker.ts';

export async function checkAssertions(run: CheckedRun): Promise<Outcome> {
  const assertions = [...(run.assertions ?? []), ...loggedAssertions(run)];
  if (assertions.length === 0) return nothingToSay;
  return selfCounted(assertionChecker(assertions, run.plan.allow ?? []), run);
}

/** A server may catch such an error and keep running. */
export function loggedAssertions({
  loggedExceptions = [],
}: Pick<RecordedFacts, 'loggedExceptions'>): readonly Assertion[] {
  return loggedExceptions
    .filter(({ kind }) => kind === 'assertion')
    .map(({ node, message, count, frames: [frame] }) => ({
      kind: 'always',
      // Users allow it by this name, so it has no line number, and nothing that a shell would read.
      message: kindOfError(message)
        .replaceAll(/[^\w]+/g, ' ')
        .trim(),
      ...(frame?.file !== undefined && { location: `${frame.file}:${frame.line ?? 0}` }),
      passes: 0,
      failures: count,
      example: { node, details: message },
    }));
}
