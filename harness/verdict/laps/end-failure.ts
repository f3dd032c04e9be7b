// The failures that a control run is asked about.

import type { Wait } from '../../../checkers/actions/doubts.ts';
import type { Loss } from './lost-services.ts';
import type { Slowdown } from './slowdowns.ts';

/** Something that is wrong at the end of a run, and that its load or its length may explain. */
export interface EndFailure extends Pick<Loss, 'rise'> {
  /** `errors`: some calls fail, or a property no longer completes. In an `outage`, unlike a `hang`, all calls get replies. */
  readonly kind: 'errors' | 'stale' | 'slow' | 'outage' | 'hang' | 'deadline';
  readonly signature: string;
  /** The share of the writes that a node lacks. */
  readonly share?: number | undefined;
  /** It is in the laps after the quiet time. */
  readonly isLate?: boolean | undefined;
  readonly slowdown?: Slowdown | undefined;
  /** For a deadline. */
  readonly wait?: Wait | undefined;
}
