// Converts the failed assertions in the nodes' logs to the SDKs' form. A server may catch such an error and keep running.

import { kindOfError } from '../../core/error-kind.ts';
import type { Assertion } from '../../facts/assertions.ts';
import type { RecordedFacts } from '../../facts/recorded-facts.ts';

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
