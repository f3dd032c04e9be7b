// The assertions inside the store: failures first, then those that the run did not cover.

import { type Assertion, isCoverage } from '../../../harness/facts/assertions.ts';
import { findDetails } from '../../../harness/verdict/details.ts';
import { shortened } from '../../text/safe-text.ts';
import { type Html, prose } from '../escape.ts';
import type { RunView } from '../run-view.ts';
import { table } from '../table.ts';

/** Undefined if the store wrote no assertions. */
export function assertionsSection({ run }: RunView): Html | undefined {
  const assertions = findDetails(run.result, 'assertions');
  if (assertions === undefined) return undefined;
  const rank = ({ example, passes }: Assertion): number =>
    example === undefined ? 1 + Math.sign(passes) : 0;
  return table(
    'Assertions in the store',
    ['Assertion', 'Kind', 'Result', 'Location'],
    assertions
      .toSorted((a, b) => rank(a) - rank(b))
      .map((each) =>
        [each.message, each.kind, resultOf(each), each.location ?? ''].map((text) =>
          prose(shortened(text, 400)),
        ),
      ),
    { captioned: false },
  );
}

function resultOf(assertion: Assertion): string {
  const { example, passes, failures } = assertion;
  if (example !== undefined) return `failed on ${example.node} ${example.details}`.trim();
  if (passes > 0) return isCoverage(assertion) ? 'covered' : 'held';
  return failures > 0 ? 'never true' : 'not reached';
}
