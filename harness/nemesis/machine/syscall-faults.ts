// Faults that delay a node's system calls or make them fail.

import type { Node } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import type { SyscallFault } from '../../core/syscall-faults.ts';
import { anySystem } from '../../facts/fault-traits.ts';
import { restoreOrder } from '../nemesis.ts';
import type { Details } from '../outcomes.ts';
import { nodeFault } from '../process/node-fault.ts';
import { requireCapability } from '../require-capability.ts';

/** Each order of magnitude is equally likely. */
export function drawMs(random: Random, minMs: number, maxMs: number): number {
  return Math.round(minMs * (maxMs / minMs) ** random.next());
}

export async function inject(node: Node, fault: SyscallFault): Promise<Details> {
  await requireCapability(node, 'syscallFaults').inject(fault);
  const { kind: _kind, ...details } = fault;
  return details;
}

export async function heal(
  node: Node,
  kind: SyscallFault['kind'],
): Promise<{ readonly affectedCalls: number }> {
  return { affectedCalls: await requireCapability(node, 'syscallFaults').heal(kind) };
}

const onlyRareCodeShare = 3 / 4;

export const slowThread = nodeFault({
  name: 'slow-thread',
  about: 'delays threads in rare code on some nodes, and at times one thread or connection throughout',
  needs: ['slow-thread'],
  whyUnsupported: anySystem,
  minNodes: 1,
  targets: 'nodes',
  effect: 'other',
  storeOwes: 'recovery',
  onRunningCluster: { refused: 'Faultline intercepts system calls only in the simulator' },
  restoreOrder: restoreOrder.machine,
  colour: '#D9B89A',
  // Which node will run rare code is not known in advance.
  weights: { all: 4, primaries: 1, one: 1 },
  inject: {
    action: 'slow-down-thread',
    act(node, { pace }, _signal, random) {
      // Without other faults, rare code may never run.
      if (pace.faultCount > 1 && random.next() < onlyRareCodeShare)
        return inject(node, { kind: 'slow-thread', delayMs: drawMs(random, 5, 1500) });
      const activity = random.pick(['thread', 'connection'] as const);
      return inject(node, { kind: 'slow-thread', activity, delayMs: drawMs(random, 20, 1500) });
    },
  },
  heal: {
    action: 'speed-up-thread',
    async act(node) {
      const { affectedCalls } = await heal(node, 'slow-thread');
      const heldIn = requireCapability(node, 'syscallFaults').takeRarePlaces();
      return heldIn.length === 0 ? { affectedCalls } : { heldIn };
    },
  },
});
