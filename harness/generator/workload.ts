// What clients do and how it is checked. A member that is declared here is not public.

import type { Checker } from '../../checkers/checker.ts';
import type { Call } from '../../checkers/history/operation.ts';
import type { CheckerSpec } from '../../checkers/registry.ts';
import type * as api from '../api/workload.ts';
import type { OpGenerator, Wrapper } from './generator.ts';

export interface Workload extends api.Workload {
  readonly checker: Checker | CheckerSpec;
  /** With `hasWriteOnceKeys`, it adds keys that are written once. */
  readonly canAddKeys?: boolean;
  /** With `hasDeletes`, it deletes keys. */
  readonly canDelete?: boolean;
  /** Its registers never hold a list or an object. */
  readonly hasSingleValues?: true;
  /** The calls of a second closing lap, which follows `recheck`. It gets all earlier events. */
  readonly lapGenerator?: OpGenerator;
  /** The functions that must do as well at the end of a run as before its faults. Default: the required ones. */
  readonly lapCalls?: readonly string[];
  /** The call that reads a key, which any client may make at any time. */
  readonly readOf?: (key: string) => Call;
  /** The reads that show what has become of a key, for a run that stops at a missed write. */
  readonly finalReadsOf?: (key: string) => OpGenerator;
  /** Rounds of reads after the final phase, each at the rate of the test, until none has succeeded for the final timeout. They get all earlier events. */
  readonly readBacks?: readonly {
    readonly reads: OpGenerator;
    /** How many nodes get each read. They count as one toward the rate. */
    readonly copies?: number;
  }[];
  /** Ends the final phase, and `recheck`. Default: a fixed time limit. */
  readonly finalTimeLimit?: (timeoutMs: () => number, onTimeout: OpGenerator) => Wrapper;
}
