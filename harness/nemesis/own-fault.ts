// A fault defined by the adapter, whose functions inject and heal it on each node.

import { errorMessage } from '../../checkers/error-message.ts';
import type { SystemFault } from '../api/system.ts';
import type { Node, NodeName } from '../core/environment.ts';
import { elapsedMs } from '../core/time/clock.ts';
import { anySystem, type FaultTraits } from '../facts/fault-traits.ts';
import { chooseNodes } from './choose-nodes.ts';
import { callKey, type FaultContext, type FaultType, recordIntent } from './fault-context.ts';
import { injectionsOn, scheduled } from './fault-schedule.ts';
import { type Fault, type FaultBand, type FaultOutcome, restoreOrder } from './nemesis.ts';
import { failed, joinOutcomes, type NodeOutcome } from './outcomes.ts';
import { parseTargets, type TargetSpec } from './targets.ts';

const weights = { primaries: 4, one: 2, minority: 1 };
const colours = ['#C7B8D9', '#B8D9D2', '#D9CBB8', '#D9B8C4'] as const;
const pollMs = 100;
/** How long the effect may take to appear after the function returns. */
const effectMs = 10_000;

/** Derived from the name alone, so that a saved run can be read without its adapter. */
export function ownBand(name: string): FaultBand {
  const colour = colours[name.length % colours.length] ?? colours[0];
  return { name, from: [`start-${name}`], to: [`stop-${name}`], colour };
}

/** Only the adapter knows what its fault does. */
export const ownTraits: FaultTraits = {
  needs: [],
  whyUnsupported: anySystem,
  minNodes: 1,
  targets: 'nodes',
  effect: 'other',
  storeOwes: 'recovery',
  onRunningCluster: { changes: "whatever the adapter's functions do" },
};

export function ownFault(name: string, fault: SystemFault): FaultType {
  const description = { ...ownTraits, name, about: fault.about, band: ownBand(name) };
  return { description, make: (context) => ({ ...description, ...partsOf(name, fault, context) }) };
}

function partsOf(
  name: string,
  fault: SystemFault,
  context: FaultContext,
): Pick<Fault, 'nemesis' | 'generator' | 'recovery'> {
  const { environment, timer } = context;
  const stream = context.stream.fork(`nemesis/${name}`);
  const inForce = new Set<NodeName>();
  let invocations = 0;

  /** Without `tookEffect`, the fault is assumed to have taken effect once its function returns. */
  async function awaitEffect(node: Node, wanted: boolean, signal: AbortSignal): Promise<boolean> {
    const begun = timer.now();
    while ((await fault.tookEffect?.(node, signal)) === !wanted) {
      if (signal.aborted || elapsedMs(timer, begun) > effectMs) return false;
      await timer.sleep(pollMs, signal);
    }
    return true;
  }

  async function act(node: Node, begins: boolean, signal: AbortSignal): Promise<NodeOutcome> {
    const begun = timer.now();
    try {
      // Before the call, so that a half-done fault is undone as well.
      if (begins) inForce.add(node.name);
      await (begins ? fault.start(node, signal) : fault.stop(node, signal));
      if (!(await awaitEffect(node, begins, signal)))
        return { status: 'failed', reason: `tookEffect did not return ${begins}` };
      if (!begins) inForce.delete(node.name);
      return { status: 'applied', ms: elapsedMs(timer, begun) };
    } catch (error) {
      return { status: 'failed', reason: errorMessage(error) };
    }
  }

  /** If another fault holds the node, this heal is postponed. */
  async function stopIfPossible(node: Node, signal: AbortSignal): Promise<NodeOutcome> {
    const state = context.nodeStates.state(node.name);
    const obstacle = state === 'paused' ? 'it is paused' : context.nodeStates.outOfReach(node.name);
    if (obstacle !== undefined) return { status: 'skipped', reason: obstacle };
    const outcome = await act(node, false, signal);
    return outcome.status === 'failed' && state === 'dead'
      ? { status: 'skipped', reason: 'it is dead' }
      : outcome;
  }

  /** Runs any postponed heal first, so that `start` and `stop` always alternate. */
  async function start(node: Node, signal: AbortSignal): Promise<NodeOutcome> {
    const stopped = inForce.has(node.name) ? await act(node, false, signal) : undefined;
    return stopped?.status === 'failed' ? stopped : act(node, true, signal);
  }

  async function onNodes(names: readonly NodeName[], action: (node: Node) => Promise<NodeOutcome>) {
    const nodes = environment.nodes.filter((node) => names.includes(node.name));
    const seen = await Promise.all(nodes.map(async (node) => [node.name, await action(node)] as const));
    return { ...joinOutcomes(seen), evidence: { targets: names, nodes: Object.fromEntries(seen) } };
  }

  async function inject(spec: TargetSpec, signal: AbortSignal): Promise<FaultOutcome> {
    const random = stream.fork('targets').fork(callKey(context, invocations++)).source();
    const { nodes, ...choice } = await chooseNodes(context, spec, random, signal);
    const targets = nodes.filter((node) => context.nodeStates.state(node) === 'running');
    const refused = await recordIntent(context, { f: `start-${name}`, targets });
    const outcome = refused ?? (await onNodes(targets, (node) => start(node, signal)));
    return { ...outcome, evidence: { ...choice, ...outcome.evidence } };
  }

  async function heal(signal: AbortSignal): Promise<FaultOutcome> {
    const outcome = await onNodes([...inForce], (node) => stopIfPossible(node, signal));
    if (outcome.status !== 'applied' || inForce.size === 0) return outcome;
    return { ...outcome, status: 'skipped', reason: `still active on ${[...inForce].join(', ')}` };
  }

  return {
    nemesis: {
      fs: [`start-${name}`, `stop-${name}`],
      restoreOrder: restoreOrder.clocks,
      timeoutMs: 60_000,
      async invoke({ f, value }, signal) {
        if (f === `stop-${name}`) return heal(signal);
        const spec = parseTargets(value);
        return spec === undefined ? failed(`unknown targets ${JSON.stringify(value)}`) : inject(spec, signal);
      },
      restore: () => onNodes([...inForce], (node) => act(node, false, new AbortController().signal)),
    },
    ...scheduled(context, stream, injectionsOn(`start-${name}`, weights), { f: `stop-${name}` }),
  };
}
