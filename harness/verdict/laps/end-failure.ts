// What can be wrong at the end of a run.

import type { Doubt } from '../../../checkers/actions/doubts.ts';
import type { Share } from './shares.ts';
import type { Slowdown } from './slowdowns.ts';

/** Only a failure with `refused`, a `slowdown` or a `doubt` may be due to the run's load or length. */
export interface EndFailure {
  /** `errors`: some calls fail, or a property does not complete. In an `outage`, no call of some kind is answered. */
  readonly kind: 'errors' | 'stale' | 'slow' | 'outage';
  /** It is in the laps after the quiet time. */
  readonly isLate?: boolean | undefined;
  /** The calls of one kind that ended with a refusal. */
  readonly refused?: (Share & { readonly kind: string }) | undefined;
  readonly slowdown?: Slowdown;
  readonly doubt?: Doubt;
}
