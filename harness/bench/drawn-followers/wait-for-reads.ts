// Runs the final reads of a set against a drawn follower that may serve stale reads.

import { finalTimeoutMark } from '../../../checkers/faults/final-timeout.ts';
import { readsOnEachNode } from '../../../workloads/final-reads.ts';
import { nanosPerSecond } from '../../core/time/clock.ts';
import { pipe, wrapper } from '../../generator/generator.ts';
import { informed } from '../../generator/order.ts';
import { simulate } from '../../generator/simulate.ts';
import { none, sequence } from '../../generator/sources.ts';
import { eachThread, onClients, onNemesis } from '../../generator/threads.ts';
import { conclude, type Ending, faults, runOf, startOfFinalPhase } from './drawn-run.ts';
import { costUntil, type Follower, finalAt, finalTimeoutMs, leaderIndexAt } from './followers.ts';

const read = { f: 'read', key: 's' };
const add = { f: 'add', key: 's', value: 1 };

const nodeOf = (process: unknown): string => (process === 1 ? 'n2' : 'n1');

const withNodes = wrapper(undefined, {
  next: (self, context) => self.pass(self.inner.next(context)),
  update: (self, context, op) => self.around(self.inner.update(context, { ...op, node: nodeOf(op.process) })),
});

export function waitForReads(follower: Follower): Ending {
  let seconds = finalAt;
  const systemCalls = (): number => costUntil(seconds, follower).systemCalls;
  const size = { nodes: 2, concurrency: 2, allowsStale: true, systemCalls };
  const { finalGenerator = none, finalTimeLimit } = readsOnEachNode(size, {
    firstRound: eachThread(sequence([read])),
    writes: ['add'],
    readsOf: (keys) => keys.map(() => read),
  });
  const onTimeout = onNemesis(sequence([{ f: 'phase', value: finalTimeoutMark }]));
  const finalReads = pipe(
    finalGenerator,
    onClients,
    finalTimeLimit!(() => finalTimeoutMs, onTimeout),
    withNodes,
  );
  const events = simulate(informed(onClients(sequence([add])), finalReads), {
    reply({ f, process, time }) {
      seconds = finalAt + time / nanosPerSecond;
      const hasElement = nodeOf(process) === 'n1' || follower.indexAt(seconds) >= leaderIndexAt(seconds);
      return {
        afterNanos: 0,
        outcome: { type: 'ok', ...(f === 'read' && { value: hasElement ? [1] : [] }) },
      };
    },
  }).map((op) => ({ ...op, node: nodeOf(op.process), time: op.time + finalAt * nanosPerSecond }));
  const history = [...faults, ...events.slice(0, 2), ...startOfFinalPhase, ...events.slice(2)];
  return { conclusion: conclude(runOf(history)), endedAt: seconds };
}
