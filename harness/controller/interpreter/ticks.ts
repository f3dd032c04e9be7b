// Generators see time in whole ticks, so that a call is made at the same point whichever event began the turn.

import type { Timers } from '../../core/time/run-time.ts';

export function tickOf(time: number, { tickNanos }: Timers): number {
  return tickNanos === undefined ? time : time - (time % tickNanos);
}
