// Faults that delay a node's system calls or make them fail.

import type { Node } from '../../../core/environment.ts';
import type { Random } from '../../../core/random.ts';
import type { SyscallFault } from '../../../core/syscall-faults.ts';
import type { Details } from '../fault-context.ts';
import { anySystem } from '../fault-traits.ts';
import { markFirstError, markLogs } from '../files/log-marks.ts';
import { restoreOrder } from '../nemesis.ts';
import { Postponed } from '../process/await-replication.ts';
import { nodeFault } from '../process/node-fault.ts';
import { killIfAlive, restartIfDead } from '../process/start-process.ts';
import { requireCapability } from '../require-capability.ts';

const common = {
  minNodes: 1,
  targets: 'nodes',
  onRunningCluster: { refused: 'Faultline intercepts system calls only in the simulator' },
  restoreOrder: restoreOrder.machine,
} as const;

/** Each order of magnitude is equally likely. */
function drawMs(random: Random, minMs: number, maxMs: number): number {
  return Math.round(minMs * (maxMs / minMs) ** random.next());
}

async function inject(node: Node, fault: SyscallFault): Promise<Details> {
  await requireCapability(node, 'syscallFaults').inject(fault);
  const { kind: _kind, ...details } = fault;
  return details;
}

async function heal(node: Node, kind: SyscallFault['kind']): Promise<{ readonly affectedCalls: number }> {
  return { affectedCalls: await requireCapability(node, 'syscallFaults').heal(kind) };
}

function requireUsedDisk(node: Node): void {
  if (!requireCapability(node, 'syscallFaults').hasUsedDisk())
    throw new Postponed('it has not written to its disk');
}

export const slowDisk = nodeFault({
  ...common,
  name: 'slow-disk',
  about: 'makes each sync on some nodes take up to 2 seconds',
  needs: ['slow-disk'],
  whyUnsupported: anySystem,
  effect: 'other',
  storeOwes: 'recovery',
  colour: '#B5D9C8',
  inject: {
    action: 'slow-down-disk',
    require: requireUsedDisk,
    act: (node, _context, _signal, random) =>
      inject(node, { kind: 'slow-disk', maxSyncMs: drawMs(random, 50, 2000) }),
  },
  heal: { action: 'speed-up-disk', act: (node) => heal(node, 'slow-disk') },
});

/**
 * A process may exit after an I/O error. One that keeps running is restarted by the heal, because the page cache hides
 * what a failed sync has lost.
 */
export const diskError = nodeFault({
  ...common,
  name: 'disk-error',
  about: 'makes writes or syncs on some nodes fail with EIO, then restarts those nodes',
  needs: ['disk-error'],
  whyUnsupported: ({ name, syncsLater }) =>
    syncsLater === true
      ? `is not supported by ${name}, which acknowledges writes before syncing them`
      : undefined,
  effect: 'kills',
  storeOwes: 'safety',
  colour: '#7FC4B8',
  inject: {
    action: 'break-disk',
    require: requireUsedDisk,
    async act(node, context, _signal, random) {
      const failsSyncs = random.integer(3) > 0 && requireCapability(node, 'syscallFaults').syncsRegularly();
      const isTransient = random.integer(2) === 0;
      const mark = await markLogs(node, context);
      const injected = await inject(node, {
        kind: 'disk-error',
        failing: failsSyncs ? 'syncs' : 'writes',
        ...(isTransient && { count: 1 + random.integer(3) }),
      });
      return { ...injected, ...mark };
    },
  },
  heal: {
    action: 'fix-disk',
    async act(node, context, signal) {
      // Killed first: once the disk works, a process that retries could still save what it has lost.
      await killIfAlive(node);
      const healed = await heal(node, 'disk-error');
      const started = await restartIfDead(node, context, signal);
      // A failed sync can leave a hole in a log, and refusing to start on it is correct.
      if ((await node.state()) === 'dead') context.nodeStates.set(node.name, 'damaged', true);
      return { ...healed, ...markFirstError(node, context), ...started };
    },
  },
});

const onlyRareCodeShare = 3 / 4;

export const slowThread = nodeFault({
  ...common,
  name: 'slow-thread',
  about: 'delays threads in rare code on some nodes, and at times one thread or connection throughout',
  needs: ['slow-thread'],
  whyUnsupported: anySystem,
  effect: 'other',
  storeOwes: 'recovery',
  colour: '#D9B89A',
  // Which node will run rare code is not known in advance.
  weights: { all: 4, primaries: 1, one: 1 },
  inject: {
    action: 'slow-down-thread',
    act(node, { faultCount = 1 }, _signal, random) {
      // Without other faults, rare code may never run.
      if (faultCount > 1 && random.next() < onlyRareCodeShare)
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
