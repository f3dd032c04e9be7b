// Chooses the target `trigger`: the next node that votes, wins an election or acknowledges entries. The fault then hits it right after that.

import type { TriggerEvent } from '../../../checkers/faults/trigger.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import type { FaultContext } from '../fault-context.ts';
import { chooseTargets, preferring, type Targets } from '../targets.ts';
import type { Moment } from './moment.ts';

/** No other fault can begin or end during the wait, which must outlast a common election timeout. */
const maxWaitMs = 3_000;

/** Whichever comes first counts, so a cluster that has lost its leader is struck during the election. */
export async function awaitTrigger(
  context: FaultContext,
  nodes: readonly NodeName[],
  random: Random,
  signal: AbortSignal,
  isEligible: (node: NodeName) => boolean,
): Promise<Targets> {
  const { triggers, timer, simulator } = context;
  const startedAt = timer.now();
  const readsRaft = triggers.whyImpossible({ when: 'after', event: 'election' }) === undefined;
  const events: readonly TriggerEvent[] = [random.pick(['vote-reply', 'election']), 'append-reply'];
  const isWanted = ({ event, exact }: Moment): boolean =>
    !readsRaft || (events.includes(event) && exact?.isCut !== true);
  const trigger = await triggers.wait(
    { when: 'after', event: readsRaft ? 'message' : 'reply', nodes: preferring(isEligible, nodes) },
    { timeoutMs: maxWaitMs, signal, isWanted },
  );
  const waitedMs = elapsedMs(timer, startedAt);
  if (trigger === undefined) {
    const note = 'no node came to a trigger, so a random node was chosen';
    return { ...chooseTargets('one', nodes, [], random, isEligible), note, waitedMs };
  }
  simulator.strikeNow?.();
  return { nodes: [trigger.node], trigger, waitedMs };
}
