// Holds one message back. As in TCP, all that follows it on its connection waits too, while other connections overtake it.

import type { Trigger } from '../../../checkers/faults/trigger.ts';
import type { Json } from '../../../checkers/json.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { anySystem } from '../../facts/fault-traits.ts';
import { chooseNodes } from '../choose-nodes.ts';
import { callKey, type FaultContext, type FaultType } from '../fault-context.ts';
import { injectionsOn, scheduled } from '../fault-schedule.ts';
import {
  type Fault,
  type FaultCall,
  type FaultDescription,
  type FaultOutcome,
  restoreOrder,
} from '../nemesis.ts';
import { failed, skipped } from '../outcomes.ts';
import { parseTargets } from '../targets.ts';

export const [holdCall, releaseCall] = ['hold', 'release-held'] as const;

/** No other fault can begin or end during the wait. */
const maxWaitMs = 1_000;

const description: FaultDescription = {
  name: holdCall,
  about: "holds back one of a node's messages while others overtake it, then delivers it",
  needs: ['hold'],
  whyUnsupported: anySystem,
  minNodes: 2,
  targets: 'nodes',
  effect: 'isolates',
  storeOwes: 'recovery',
  onRunningCluster: { refused: 'Faultline intercepts messages only in the simulator' },
  band: { name: holdCall, from: [holdCall], to: [releaseCall], colour: '#BFD9A8' },
};

export const hold: FaultType = { description, make };

interface Held {
  readonly number: number;
  readonly trigger: Trigger;
  readonly release: () => void;
}

/**
 * Calls: `{f: 'hold', value: targets}`, which holds the message of its trigger, or else the targets' next one, and
 * `{f: 'release-held', value?: senders}`. With a number as its value, a release frees only that message, counted from 1.
 */
function make(context: FaultContext): Fault {
  const { triggers, timer } = context;
  const stream = context.stream.fork(`nemesis/${holdCall}`);
  let held: readonly Held[] = [];
  let [invocations, count] = [0, 0];

  async function inject({ value, trigger: given }: FaultCall, signal: AbortSignal): Promise<FaultOutcome> {
    const startedAt = timer.now();
    const spec = parseTargets(value);
    if (spec === undefined) return failed(`unknown targets ${JSON.stringify(value)}`);
    const { nodes } = await chooseNodes(
      context,
      spec,
      stream.fork(callKey(context, invocations++)).source(),
      signal,
    );
    const trigger =
      given ??
      (await triggers.wait({ when: 'before', event: 'message', nodes }, { timeoutMs: maxWaitMs, signal }));
    const release = trigger && triggers.holdCaught();
    if (trigger === undefined || release === undefined) return skipped('no message was leaving');
    held = [...held, { number: ++count, trigger, release }];
    const waitedMs = elapsedMs(timer, startedAt);
    return { status: 'applied', evidence: { ...on([trigger.node]), held: trigger, waitedMs } };
  }

  function releaseAll(value?: Json): FaultOutcome {
    const released = held.filter((each) => isNamedBy(value, each));
    if (released.length === 0) return skipped('no such message is held');
    for (const { release } of released) release();
    held = held.filter((each) => !released.includes(each));
    const senders = new Set(released.map(({ trigger }) => trigger.node));
    const freed = senders.difference(new Set(held.map(({ trigger }) => trigger.node)));
    return { status: 'applied', evidence: on([...freed]) };
  }

  return {
    ...description,
    nemesis: {
      fs: [holdCall, releaseCall],
      restoreOrder: restoreOrder.net,
      invoke: async (call, signal) => (call.f === holdCall ? inject(call, signal) : releaseAll(call.value)),
      restore: async () => releaseAll(),
    },
    ...scheduled(
      context,
      stream,
      injectionsOn(holdCall, { primaries: 1, one: 1 }),
      { f: releaseCall },
      { duringChanges: 'strikes' },
    ),
  };
}

/** The fault lasts on a node for as long as any of its messages is held. */
function on(targets: readonly string[]): FaultOutcome['evidence'] {
  return {
    targets,
    nodes: Object.fromEntries(targets.map((node) => [node, { status: 'applied' } as const])),
  };
}

function isNamedBy(value: Json | undefined, { number, trigger }: Held): boolean {
  return Array.isArray(value) ? value.includes(trigger.node) : typeof value !== 'number' || value === number;
}
