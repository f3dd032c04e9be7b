// Clock faults. Most violations are found by making the clock of the leader slow or setting it back: it then trusts a
// lease that has expired.

import type { FaultType } from '../fault-context.ts';
import { injectionsOn } from '../fault-schedule.ts';
import { clockFault } from './clock-fault.ts';

const weights = { primaries: 2, one: 1, minority: 1, majority: 1, all: 1 };

/** Wall clocks jump, strobe and run at a wrong rate, as in Jepsen. */
export const wallClock: FaultType = clockFault(
  {
    name: 'clock',
    about: 'sets the clocks of some nodes forwards or back, back and forth, or faster or slower; then right',
    needs: ['clock'],
    band: {
      name: 'clock',
      from: ['bump-clock', 'strobe-clock', 'rate-clock'],
      to: ['reset-clock'],
      colour: '#A0E9E3',
    },
  },
  [
    { call: { f: 'bump-clock', value: { targets: 'primaries', byMs: -30_000 } }, weight: 2 },
    ...injectionsOn('bump-clock', weights),
    ...injectionsOn('strobe-clock', weights),
    ...injectionsOn('rate-clock', weights),
  ],
);

/**
 * The monotonic clock, which programs use for timeouts and leases, runs at a wrong rate, and the wall clock with it. Neither jumps:
 * programs hang if a monotonic clock goes back. Therefore this fault and `wallClock` exclude each other.
 */
export const monotonicClock: FaultType = clockFault(
  {
    name: 'monotonic',
    about: 'lets the clocks of some nodes, the monotonic one too, go too fast or too slow; then right again',
    needs: ['clock-monotonic'],
    band: { name: 'monotonic', from: ['rate-monotonic'], to: ['reset-monotonic'], colour: '#A0CDE9' },
  },
  [
    { call: { f: 'rate-monotonic', value: { targets: 'primaries', rate: 0.5 } }, weight: 2 },
    ...injectionsOn('rate-monotonic', weights),
  ],
);
