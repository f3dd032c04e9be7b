// --wait-for-resume: clients of a paused node call it only just before it resumes. Other clients have given up their connections
// by then, and a program learns that it was replaced before it accepts new ones.

import { isJsonObject } from '../../checkers/faults/fault-spans.ts';
import type { Op } from '../../checkers/history/operation.ts';
import type { NodeName } from '../core/environment.ts';
import type { Timer } from '../core/time/clock.ts';
import { pending, type Thread, type Wrapper, wrapper } from './generator/generator.ts';
import type { Nemesis } from './nemesis/nemesis.ts';

/** From the call of the nemesis until nodes resume. */
const headStartMs = 100;

interface Paused {
  readonly nodes: readonly NodeName[];
  readonly areResuming: boolean;
}

const nonePaused: Paused = { nodes: [], areResuming: false };

/** For the calls of clients; it has to get the events of the nemesis too. */
export function clientsWaitForResume(nodeOf: (thread: number) => NodeName): Wrapper {
  return wrapper(nonePaused, {
    next(self, context) {
      const { nodes, areResuming } = self.state;
      if (nodes.length === 0) return self.pass(self.inner.next(context));
      const waits = (thread: Thread) => thread !== 'nemesis' && nodes.includes(nodeOf(thread));
      const others = context.free.filter((thread) => !waits(thread));
      const free = areResuming ? [...context.free.filter(waits), ...others] : others;
      // Generators that find no free client wait for the next event of one, which may never come.
      if (free.every((thread) => thread === 'nemesis')) return pending(self, Infinity);
      return self.pass(self.inner.next({ ...context, free }));
    },
    update: (self, context, event) =>
      self.around(self.inner.update(context, event), pausedAfter(self.state, event)),
  });
}

function pausedAfter(paused: Paused, { process, type, f, value }: Op): Paused {
  if (process !== 'nemesis') return paused;
  if (f === 'resume') return type === 'invoke' ? { ...paused, areResuming: true } : nonePaused;
  const evidence = f === 'pause' && isJsonObject(value) ? value['evidence'] : undefined;
  const seen = isJsonObject(evidence) ? evidence['nodes'] : undefined;
  if (!isJsonObject(seen)) return paused;
  const stopped = Object.entries(seen).filter(([, node]) => isJsonObject(node) && node['now'] === 'paused');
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
