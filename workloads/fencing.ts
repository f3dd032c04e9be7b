// Clients take a lock, write several times to the register that it protects, and release it. A lock that is reassigned when
// its holder appears dead briefly has several holders, and the register must reject the earlier ones.

import type { Process } from '../checkers/history/operation.ts';
import type { Json } from '../checkers/json.ts';
import type { OpGenerator } from '../harness/generator/generator.ts';
import { fromState } from '../harness/generator/sources.ts';
import { type HolderPause, onLocks } from './lock-clients.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

const writesOfHolder = 5;

export function fencingWorkload(size: WorkloadSize): WorkloadParts {
  return {
    calls: ['acquire', 'put', 'release'],
    answers: ['acquire'],
    generator: onLocks(size, size.opsPerKey, asHolder),
    checker: { checker: 'fencing' },
    required: ['acquire', 'put'],
    minClients: 2,
  };
}

interface Hold {
  readonly process: Process;
  readonly token: Json;
  readonly writes: number;
  /** When its client continues. */
  readonly time: number;
}

/** For one thread. A client keeps its token until a write is refused. */
function asHolder(pause: HolderPause): OpGenerator {
  return fromState<Hold | undefined>(undefined, {
    next(hold, process) {
      const time = hold?.time ?? 0;
      const owner = `client ${process}`;
      if (hold?.process !== process) return { time, call: { f: 'acquire', value: owner } };
      if (hold.writes < writesOfHolder) return { time, call: { f: 'put', value: hold.token } };
      return { time, call: { f: 'release', value: owner } };
    },
    update(hold, { type, f, process, value = null, time }, { threadOf }) {
      if (type === 'invoke') return hold;
      if (type !== 'ok' || f === 'release') return undefined;
      if (f === 'put') return hold && { ...hold, writes: hold.writes + 1 };
      return { process, token: value, writes: 0, time: time + pause(threadOf(process), time) };
    },
  });
}
