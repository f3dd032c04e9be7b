// Slows clients down while a fault keeps the store from taking writes. Reads, and writes to a node that is cut off, may still succeed,
// but they show nothing new. It follows the history, so a list of the same fault calls gets the same load.

import { parseFaultRecord } from '../../../checkers/faults/fault-record.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import type { NodeName } from '../../core/environment.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { pending, type Wrapper, wrapper } from '../../generator/generator.ts';
import { cutOffBy, isAside, type WaitOptions } from '../../nemesis/await-write.ts';

/** An ordinary election gets the full load. */
const fullRateMs = 2_000;
/** The gap between calls, as a share of the wait so far. Each doubling then adds about 70 calls, enough to ask every node for a write. */
const gapShare = 1 / 100;

type Options = Pick<WaitOptions, 'nodes' | 'writes'>;

interface Wait {
  /** When the last fault call ended. Absent once a write has succeeded since. */
  readonly since?: number;
  readonly cutOff: readonly NodeName[];
  readonly due: number;
  readonly isInMain: boolean;
}

/** Wraps the clients' generator, and needs the events of all threads. */
export function quietInWaits(options: Options): Wrapper {
  return wrapper<Wait>(
    { cutOff: [], due: 0, isInMain: false },
    {
      next: (self, context) =>
        context.time < self.state.due ? pending(self, self.state.due) : self.pass(self.inner.next(context)),
      track: (state, event) => waitAfter(state, event, options),
    },
  );
}

function waitAfter(wait: Wait, op: Op, { nodes, writes }: Options): Wait {
  const { since, cutOff, isInMain } = wait;
  const over = { cutOff: [], due: 0, isInMain };
  if (op.process === 'nemesis') {
    if (op.f === 'phase') return op.type === 'invoke' ? { ...over, isInMain: op.value === 'main' } : wait;
    const isFaultCall = isInMain && !isAside(op) && parseFaultRecord(op.value) !== undefined;
    return isFaultCall ? { ...over, since: op.time, cutOff: cutOffBy(op, nodes) } : wait;
  }
  if (since === undefined) return wait;
  const isWritten = op.type === 'ok' && writes.includes(op.f) && !isRead(op, []);
  if (isWritten && !cutOff.includes(op.node ?? '')) return over;
  const ms = (op.time - since) / nanosPerMs;
  return op.type === 'invoke' && ms > fullRateMs
    ? { ...wait, due: op.time + Math.round(ms * gapShare) * nanosPerMs }
    : wait;
}
