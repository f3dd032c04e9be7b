// --wait-for-resume: clients hold their requests to a paused node until just before it resumes. Otherwise they would have
// timed out and closed their connections by then, and the process would learn that it was deposed before accepting new
// ones.

import { evidenceIn } from '../../../checkers/faults/fault-record.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Timer } from '../../core/time/clock.ts';
import { pending, type Thread, type Wrapper, wrapper } from '../../generator/generator.ts';
import type { Nemesis } from '../../nemesis/nemesis.ts';

/** The delay between the nemesis's call and the actual resume. */
const headStartMs = 100;

interface Paused {
  readonly nodes: readonly NodeName[];
  readonly areResuming: boolean;
}

const nonePaused: Paused = { nodes: [], areResuming: false };

/** Wraps the client generator. It must also receive the nemesis's events. */
export function clientsWaitForResume(nodeOf: (thread: number) => NodeName): Wrapper {
  return wrapper(nonePaused, {
    next(self, context) {
      const { nodes, areResuming } = self.state;
      if (nodes.length === 0) return self.pass(self.inner.next(context));
      const waits = (thread: Thread) => thread !== 'nemesis' && nodes.includes(nodeOf(thread));
      const others = context.free.filter((thread) => !waits(thread));
      const free = areResuming ? [...context.free.filter(waits), ...others] : others;
      // With no free client, the inner generator would wait for a client event that may never come.
      if (free.every((thread) => thread === 'nemesis')) return pending(self, Infinity);
      return self.pass(self.inner.next({ ...context, free }));
    },
    track: pausedAfter,
  });
}

function pausedAfter(paused: Paused, { process, type, f, value }: Op): Paused {
  if (process !== 'nemesis') return paused;
  if (f === 'resume') return type === 'invoke' ? { ...paused, areResuming: true } : nonePaused;
  const { nodes } = evidenceIn(value);
  if (f !== 'pause' || nodes === undefined) return paused;
  const stopped = Object.entries(nodes).filter(([, { now }]) => now === 'paused');
  return { nodes: [...paused.nodes, ...stopped.map(([name]) => name)], areResuming: false };
}

export function resumingLate(nemesis: Pick<Nemesis, 'invoke'>, timer: Timer): Pick<Nemesis, 'invoke'> {
  return {
    async invoke(call, signal) {
      if (call.f === 'resume') await timer.sleep(headStartMs, signal);
      return nemesis.invoke(call, signal);
    },
  };
}
