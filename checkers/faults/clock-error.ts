// How wrong a run's clocks have been. A timer or a timestamp from that time may be off by as much, so deadlines grow by it. Pure.

import type { History } from '../history/history.ts';
import { faultCalls } from './fault-spans.ts';

/** No run waits longer than this for a clock. */
export const maxClockErrorMs = 900_000;

/** An upper bound of the difference between any two readings of the nodes' clocks, less the time between them. */
export function clockErrorMs(history: History): number {
  const calls = faultCalls(history).filter(({ outcome }) => 'clock-offsets' in outcome.evidence);
  const offsetsMs = calls.flatMap(({ outcome: { evidence }, index }, place) => {
    const readings = Object.values(evidence['clock-offsets'] ?? {}).map((seconds) => 1000 * seconds);
    // The next call reads a drifting clock only after it has changed it.
    const driftingMs =
      (history.time(calls[place + 1]?.completion ?? history.length - 1) - history.time(index)) / 1e6;
    const unread = Object.values(evidence.nodes ?? {}).flatMap((seen) => {
      const { offsetMs = 0, deltaMs = 0, rate = 1 } = seen;
      return [offsetMs + deltaMs, offsetMs - deltaMs, offsetMs + (rate - 1) * driftingMs];
    });
    return [...readings, ...unread];
  });
  return Math.round(Math.max(0, ...offsetsMs) - Math.min(0, ...offsetsMs));
}
