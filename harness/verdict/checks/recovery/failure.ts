// Something that is still wrong at the end of a run, before any excuse.

import type { StallEvidence } from '../../../../checkers/faults/liveness.ts';
import type { Outage } from '../../excuses/excuse.ts';
import type { EndFailure } from '../../laps/end-failure.ts';

/** Without a node, it is the stall of the whole cluster. */
export interface Failure extends EndFailure, Pick<Outage, 'isPrompt' | 'untried' | 'isCutShort'> {
  readonly node?: string;
  readonly detail: string;
  /** The kind of error that all its calls get, if the signature names one. */
  readonly error?: string | undefined;
  readonly evidence?: StallEvidence;
  /** The node served nothing in the last lap, but did after it. */
  readonly hasServedLater?: boolean;
}

export const hang = { kind: 'hang', signature: '' } as const;
