// Clients take locks and release them, some after a pause. A lock whose holder crashed may stay taken, so the clients soon continue with a fresh one.

import type { Process } from '../checkers/history/operation.ts';
import type { OpGenerator } from '../harness/generator/generator.ts';
import { fromState } from '../harness/generator/sources.ts';
import { type HolderPause, onLocks } from './lock-clients.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

/** A refused client tries again after this time. */
const retryNs = 0.1e9;

export function lockWorkload(size: WorkloadSize): WorkloadParts {
  return {
    calls: ['acquire', 'release'],
    answers: ['acquire'],
    generator: onLocks(size, Math.ceil(size.opsPerKey / 4), acquireThenRelease),
    checker: { checker: 'linearizable', model: 'fenced-lock' },
    required: ['acquire', 'release'],
    minClients: 2,
  };
}

/** What a client does next, and when. */
interface Turn {
  readonly time: number;
  /** The process that holds the lock. One that crashed cannot release it. */
  readonly holder?: Process;
}

/** For one thread. */
function acquireThenRelease(pause: HolderPause): OpGenerator {
  return fromState<Turn>(
    { time: 0 },
    {
      next({ time, holder }, process) {
        const f = holder === process ? 'release' : 'acquire';
        return { time, call: { f, value: `client ${process}` } };
      },
      update(turn, { type, f, process, time }, { threadOf }) {
        if (type === 'invoke') return turn;
        if (type === 'fail') return { ...turn, time: time + retryNs };
        if (f === 'release' || type !== 'ok') return { time };
        return { time: time + pause(threadOf(process), time), holder: process };
      },
    },
  );
}
