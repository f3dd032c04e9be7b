// Shortens the trial of a stalled store, in which each further wait would only run out too.

import { parseFaultRecord } from '../../../checkers/faults/fault-record.ts';
import { awaitRecoveryCall } from '../../../checkers/faults/liveness.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { exhausted, type OpGenerator, pending, type Wrapper, wrapper } from '../../generator/generator.ts';

export interface StallOptions {
  /** The calls that inject each fault, and those that heal it. */
  readonly bands: readonly { readonly from: readonly string[]; readonly to: readonly string[] }[];
  /** The functions that may change the store. */
  readonly writes: readonly string[];
  /** How long a wait for a write lasts. */
  readonly timeoutMs: number;
  readonly recoveryTimeoutMs: number;
}

interface Progress {
  readonly isInMain: boolean;
  /** The places in `bands` of the faults that have not been healed. */
  readonly active: readonly number[];
  /** When the last fault call ended, or the last write was acknowledged. */
  readonly since: number;
}

/**
 * Holds back the nemesis's script once no write has succeeded for a whole wait, with no fault active. The script goes on after the
 * next write. If the recovery timeout passes first, `recovery` replaces it. Wraps the script outside its waits, and needs the events of all threads.
 */
export function recoveringOnStall(options: StallOptions, recovery: OpGenerator): Wrapper {
  return wrapper<Progress>(
    { isInMain: false, active: [], since: 0 },
    {
      next(self, context) {
        const { isInMain, active, since } = self.state;
        const isLeftAlone = isInMain && active.length === 0 && context.free.includes('nemesis');
        const isStalled = isLeftAlone && context.time >= since + options.timeoutMs * nanosPerMs;
        if (!isStalled) return self.pass(self.inner.next(context));
        const deadline = since + options.recoveryTimeoutMs * nanosPerMs;
        return context.time < deadline ? pending(self, deadline) : recovery.next(context);
      },
      // A wait counts from the context's time, which may be rounded down from the event's.
      track: (state, event, context) => progressAfter(state, event, context.time, options),
    },
  );
}

function progressAfter(progress: Progress, op: Op, time: number, { bands, writes }: StallOptions): Progress {
  if (op.process !== 'nemesis') {
    const isWritten = op.type === 'ok' && writes.includes(op.f) && !isRead(op, []);
    return isWritten ? { ...progress, since: time } : progress;
  }
  const isInMain = op.f === 'phase' && op.type === 'invoke' ? op.value === 'main' : progress.isInMain;
  const active = bands.flatMap(({ from, to }, place) =>
    from.includes(op.f) || (progress.active.includes(place) && !to.includes(op.f)) ? place : [],
  );
  return { isInMain, active, since: time };
}

/** `silent`: no call has succeeded since the recovery began. `down`: that was still so when it failed. */
type Service = 'serving' | 'silent' | 'down' | 'ended';

/** Leaves out the calls of the final phase if the recovery has failed without a single answer. Needs the events of all threads. */
export const endingIfSilent: Wrapper = wrapper<Service>('serving', {
  next: (self, context) => (self.state === 'ended' ? exhausted : self.pass(self.inner.next(context))),
  track: serviceAfter,
});

function serviceAfter(service: Service, { process, type, f, value }: Op): Service {
  if (service === 'ended') return service;
  if (process !== 'nemesis') return type === 'ok' ? 'serving' : service;
  if (f === 'phase' && value === 'recovery') return 'silent';
  if (f === 'phase' && value === 'final' && service === 'down') return 'ended';
  const hasFailed = f === awaitRecoveryCall && parseFaultRecord(value)?.status === 'failed';
  return hasFailed && service === 'silent' ? 'down' : service;
}
