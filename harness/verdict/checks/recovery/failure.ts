// Something that is still wrong at the end of a run, before any excuse.

import type { StallEvidence } from '../../../../checkers/faults/liveness.ts';
import type { Outage } from '../../excuses/excuse.ts';
import type { EndFailure } from '../../laps/end-failure.ts';

/** Without a node, it is the stall of the whole cluster. */
export interface Failure extends EndFailure, Pick<Outage, 'isPrompt' | 'untried' | 'isCutShort'> {
  readonly node?: string;
  /** What the node did, such as `did not catch up`. */
  readonly claim: string;
  readonly detail: string;
  readonly evidence?: StallEvidence;
}
