// Machine-level faults.

import { roleTraitsOf } from '../../core/system-roles.ts';
import { anySystem } from '../../facts/fault-traits.ts';
import type { FaultContext } from '../fault-context.ts';
import { checkReach } from '../files/fault-reach.ts';
import { restoreOrder } from '../nemesis.ts';
import { requireIntactMajority } from '../process/await-replication.ts';
import { nodeFault } from '../process/node-fault.ts';
import { startProcess } from '../process/start-process.ts';
import { requireCapability } from '../require-capability.ts';
import { withinRoleOf } from '../roles/role-context.ts';
import { verifyCpuShare } from './verify-machine.ts';

/** Stops the whole machine, so that no process on it notices time passing. */
export const freeze = nodeFault({
  name: 'freeze',
  about: 'freezes every process on some nodes, then thaws them',
  needs: ['freeze'],
  whyUnsupported: anySystem,
  minNodes: 1,
  targets: 'nodes',
  effect: 'pauses',
  storeOwes: 'recovery',
  onRunningCluster: { changes: 'all processes are frozen, then thawed' },
  colour: '#B9A0E9',
  restoreOrder: restoreOrder.paused,
  inject: { action: 'freeze', act: (node) => requireCapability(node, 'freezer').freeze() },
  heal: { action: 'thaw', act: (node) => requireCapability(node, 'freezer').thaw() },
});

/** The machine loses its network, its processes and its memory. */
export const power = nodeFault({
  name: 'power',
  about: 'cuts power to some nodes, then boots them again',
  needs: ['power'],
  whyUnsupported: anySystem,
  minNodes: 1,
  targets: 'nodes',
  effect: 'kills',
  storeOwes: 'recovery',
  onRunningCluster: { changes: 'power off and on: the processes get SIGKILL' },
  colour: '#C98F8B',
  restoreOrder: restoreOrder.dead,
  losesData: reliesOnReplicas,
  inject: {
    action: 'power-off',
    require: (node, context) => {
      if (reliesOnReplicas(withinRoleOf(context, node.name))) requireIntactMajority(context, node);
    },
    async act(node, context) {
      const supply = requireCapability(node, 'power');
      const reach = await checkReach(node, context, 'power');
      const disk = await supply.off();
      context.nodeStates.set(node.name, 'behind', reliesOnReplicas(withinRoleOf(context, node.name)));
      return {
        ...reach,
        ...(disk && { lost: disk.lost.length > 0 ? disk.lost : 'nothing' }),
        ...(supply.keepsUnsyncedData && { keepsUnsyncedData: true }),
      };
    },
  },
  heal: {
    action: 'power-on',
    async act(node, context, signal) {
      // The machine is still on if another fault killed the process.
      if (context.nodeStates.has(node.name, 'off')) await requireCapability(node, 'power').on();
      return startProcess(node, context, signal);
    },
  },
});

function reliesOnReplicas({ environment, system }: FaultContext): boolean {
  return roleTraitsOf(system).syncsLater === true && environment.nodes.length > 1;
}

const MIN_CPU_SHARE = 0.05;
const MAX_CPU_SHARE = 0.3;

/** The node is alive, but misses its deadlines. */
export const slowCpu = nodeFault({
  name: 'slow-cpu',
  about: 'limits some nodes to 5 to 30% of one CPU',
  needs: ['cpu'],
  whyUnsupported: anySystem,
  minNodes: 1,
  targets: 'nodes',
  effect: 'other',
  storeOwes: 'recovery',
  onRunningCluster: { changes: 'the CPU limit (cgroup)' },
  colour: '#D9C39A',
  restoreOrder: restoreOrder.machine,
  inject: {
    action: 'limit-cpu',
    async act(node, _context, _signal, random) {
      const drawn = MIN_CPU_SHARE * (MAX_CPU_SHARE / MIN_CPU_SHARE) ** random.next();
      const share = Math.round(drawn * 100) / 100;
      return verifyCpuShare(share, await requireCapability(node, 'cpu').limit(share));
    },
  },
  heal: {
    action: 'unlimit-cpu',
    act: async (node) => verifyCpuShare(undefined, await requireCapability(node, 'cpu').limit(undefined)),
  },
});
