// Lists the assertions that nodes failed once a disk fault had reached them.

import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { type Assertion, assertionName, failureSentence } from '../../facts/assertions.ts';
import { afterDiskFault } from '../excuses/exit-excuses.ts';

export function excusedFailures(assertions: readonly Assertion[] = []): readonly ExcusedEvent[] {
  return assertions.flatMap((assertion) =>
    assertion.afterDiskFault === undefined
      ? []
      : {
          excuse: afterDiskFault.id,
          signature: assertionName(assertion.message),
          sentence: failureSentence(assertion, assertion.afterDiskFault),
          reason: 'a store may report that its disk has failed',
          count: 1,
        },
  );
}
