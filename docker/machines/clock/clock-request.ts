// Which clocks of a container a run changes, and by what means.

import { faultlineClock } from '../../../harness/core/clock-skew/clock-binary.ts';
import type { Capability } from '../../../harness/core/environment.ts';
import type { Engine } from '../../engine/engine.ts';
import { whyNoClockBinary } from './clock-in-container.ts';

export interface ClockRequest {
  readonly monotonic: boolean;
  /** Why libfaketime has to be used; undefined if the container has `faultline-clock`. */
  readonly whyFaketime: string | undefined;
}

/** Undefined if no clock is changed. Without an engine, assumes a suitable one. */
export function clockRequest(needs: readonly Capability[] = [], engine?: Engine): ClockRequest | undefined {
  if (needs.includes('clock-monotonic'))
    return { monotonic: true, whyFaketime: 'only libfaketime can change the monotonic clock in Docker' };
  if (!needs.includes('clock')) return undefined;
  return {
    monotonic: false,
    whyFaketime: engine === undefined ? faultlineClock.whyNotBuilt() : whyNoClockBinary(engine),
  };
}
