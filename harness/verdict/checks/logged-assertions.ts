// Turns the failed assertions in the nodes' logs into assertions like those of the SDKs. A server may catch one, and live on.

import { exceptionName } from '../../core/crash-logs/summarize-exception.ts';
import type { Assertion } from '../../facts/assertions.ts';
import type { RecordedFacts } from '../../facts/recorded-facts.ts';

export function loggedAssertions({
  loggedExceptions = [],
}: Pick<RecordedFacts, 'loggedExceptions'>): readonly Assertion[] {
  return loggedExceptions
    .filter(({ kind }) => kind === 'assertion')
    .map((exception) => ({
      kind: 'always',
      message: exceptionName(exception),
      passes: 0,
      failures: exception.count,
      example: { node: exception.node, details: exception.message },
    }));
}
