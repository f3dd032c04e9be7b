// Begins a run's faults with one undisturbed failover. Random faults overlap, and may all be shorter than a store's elections, so
// they may never leave a deposed leader running beside its successor.

import type { Call } from '../../../checkers/history/operation.ts';
import type { NodeName } from '../../core/environment.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { OpGenerator, Wrapper } from '../../generator/generator.ts';
import { phases } from '../../generator/order.ts';
import { deferred, none, sequence } from '../../generator/sources.ts';
import { sleep } from '../../generator/timing.ts';
import { awaitWriteCall } from '../await-write.ts';

export interface FailoverTimes {
  tookMs: number;
  /** The longest time from a cut to a write on the other side. Infinity if a wait for one ran out, and absent without a cut. */
  outageMs?: number;
}

export interface FailoverSteps {
  /** The call that isolates a node which may lead, after these nodes have had their turn. Undefined if no such node is left. */
  readonly cut: (tried: readonly NodeName[]) => Call | undefined;
  readonly heal: Call;
  /** The nodes that are cut off from the majority. */
  readonly isolated: () => readonly NodeName[];
  /** Gets the failover's times as they become known. */
  readonly times: FailoverTimes;
}

/** The time in which clients can read from the old leader what its successor has overwritten. */
const twoLeadersMs = 2_000;
/** The time for the old leader to rejoin, and to cause any election that this brings. */
const rejoinMs = 1_000;

/**
 * `timeoutMs` limits each wait for a write on the other nodes. A wait that runs out is the last.
 *
 * The failover is repeated with each of the `companions`, which add the calls of another fault. They do not join the first one, since
 * such a fault may hide a bug, and excuses a store that does not fail over.
 */
export function failover(
  { cut, heal, isolated, times }: FailoverSteps,
  timeoutMs: number,
  companions: readonly Wrapper[] = [],
): OpGenerator {
  const healing = sequence([heal]);
  const awaitWrite = sequence([{ f: awaitWriteCall, value: timeoutMs }]);

  function attempt(tried: readonly NodeName[]): OpGenerator {
    return deferred((calledAt) => {
      const call = cut(tried);
      if (call === undefined) return none;
      return phases(
        sequence([call]),
        deferred((cutAt) => whileCut(calledAt, cutAt, tried)),
      );
    });
  }

  function whileCut(calledAt: number, cutAt: number, earlier: readonly NodeName[]): OpGenerator {
    if (isolated().length === 0) return healing;
    const goOn = phases(sleep(twoLeadersMs), healing, attempt([...earlier, ...isolated()]));
    return phases(
      awaitWrite,
      deferred((time) => {
        const isServed = time < cutAt + timeoutMs * nanosPerMs;
        times.outageMs = Math.max(times.outageMs ?? 0, isServed ? (time - calledAt) / nanosPerMs : Infinity);
        return isServed ? goOn : healing;
      }),
    );
  }

  function repeatWith(companion: Wrapper): OpGenerator {
    const repetition = phases(sleep(rejoinMs), awaitWrite, companion(attempt([])));
    return deferred(() => (Number.isFinite(times.outageMs) ? repetition : none));
  }

  return deferred((startedAt) => {
    const end = deferred((endedAt) => {
      times.tookMs = (endedAt - startedAt) / nanosPerMs;
      return none;
    });
    return phases(attempt([]), ...companions.map(repeatWith), end);
  });
}
