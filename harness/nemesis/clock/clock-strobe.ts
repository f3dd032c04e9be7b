// Samples the process's clock during a strobe. The strobe counts only if both offsets are observed.

import type { Node } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import type { FaultContext } from '../fault-context.ts';
import type { NodeOutcome } from '../outcomes.ts';
import { requireCapability } from '../require-capability.ts';
import type { Strobe } from './clock-amounts.ts';
import { type ClockReading, readClock } from './clock-reading.ts';

/** Random pauses between readings keep them from synchronizing with the strobe. */
const MIN_PAUSE_MS = 20;
const MAX_PAUSE_MS = 80;
/** If the strobe works, the chance that this many readings all see the unchanged offset is 1 in 65,000. */
const MIN_READINGS = 16;

interface Expectations {
  /** The offset of the clock without the strobe, at a time of the run's clock. */
  readonly expectedMs: (at: number) => number;
  readonly toleranceMs: (reading: ClockReading) => number;
}

/** Skipped if there were too few readings to tell, as with a short strobe and slow replies. */
export async function observeStrobe(
  context: FaultContext,
  node: Node,
  amounts: Strobe,
  random: Random,
  signal: AbortSignal,
  { expectedMs, toleranceMs }: Expectations,
): Promise<NodeOutcome> {
  const clock = requireCapability(node, 'clock');
  const end = new AbortController();
  const stopSignal = AbortSignal.any([signal, end.signal]);
  const endEarly = () => void clock.reset().catch(() => {});
  signal.addEventListener('abort', endEarly);
  const strobing = clock.strobe(amounts).finally(() => end.abort());
  strobing.catch(() => {});
  let [unchanged, jumped, minToleranceMs] = [0, 0, Infinity];
  while (!stopSignal.aborted) {
    const reading = await readClock(context, node, stopSignal).catch(() => undefined);
    if (reading !== undefined && !end.signal.aborted) {
      const errorMs = Math.abs(reading.offsetMs - expectedMs(reading.at));
      const tolerance = toleranceMs(reading);
      minToleranceMs = Math.min(minToleranceMs, tolerance);
      if (errorMs > tolerance && Math.abs(errorMs - amounts.deltaMs) <= tolerance) jumped++;
      else unchanged++;
    }
    const pauseMs = MIN_PAUSE_MS + random.integer(MAX_PAUSE_MS - MIN_PAUSE_MS);
    await context.timer.sleep(pauseMs, stopSignal);
  }
  signal.removeEventListener('abort', endEarly);
  if (signal.aborted) return { status: 'skipped', reason: 'interrupted' };
  await strobing;
  const counts = { 'readings after a jump': jumped, 'other readings': unchanged };
  if (jumped > 0) return { status: 'applied', ...counts };
  // A small jump cannot be distinguished from none.
  if (unchanged > 0 && amounts.deltaMs <= 2 * minToleranceMs)
    return { status: 'applied', ...counts, note: 'too small to measure' };
  const reason = `no reading was ${amounts.deltaMs} ms off the expected time`;
  return { status: unchanged < MIN_READINGS ? 'skipped' : 'failed', reason, ...counts };
}
