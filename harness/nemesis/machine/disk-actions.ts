// Injects and heals the faults in disk-faults.ts.

import { errorMessage } from '../../../checkers/error-message.ts';
import { defined } from '../../core/defined.ts';
import type { Node } from '../../core/environment.ts';
import { type DiskFaultName, diskFaults } from '../../facts/disk-faults.ts';
import { slownessMs } from '../../facts/storm-conditions.ts';
import type { FaultType } from '../fault-context.ts';
import { checkReach } from '../files/fault-reach.ts';
import { markFirstError, markLogs } from '../files/log-marks.ts';
import { restoreOrder } from '../nemesis.ts';
import { Postponed } from '../process/await-replication.ts';
import { type NodeCall, nodeFault } from '../process/node-fault.ts';
import { killIfAlive, restartIfDead } from '../process/start-process.ts';
import { requireCapability } from '../require-capability.ts';
import { drawMs, heal, inject } from './syscall-faults.ts';
import { verifyDisk } from './verify-machine.ts';

const SHUTDOWN_MS = 1000;
/** A store may read its whole log before it refuses to start. This is still within the time limit of a fault's call. */
const LOG_CHECK_MS = 20_000;

function requireUsedDisk(node: Node): void {
  if (!requireCapability(node, 'syscallFaults').hasUsedDisk())
    throw new Postponed('it has not written to its disk');
}

const actions: Readonly<Record<DiskFaultName, Record<'inject' | 'heal', Omit<NodeCall, 'action'>>>> = {
  'slow-disk': {
    inject: {
      require: requireUsedDisk,
      act(node, { storm }, _signal, random) {
        const maxSyncMs = storm.conditions
          ? slownessMs(storm.conditions, 'disk', random.next())
          : drawMs(random, 50, 2000);
        return inject(node, { kind: 'slow-disk', maxSyncMs });
      },
    },
    heal: { act: (node) => heal(node, 'slow-disk') },
  },
  'disk-full': {
    inject: {
      async act(node, context) {
        // An environment that sees system calls counts the failed ones instead.
        const reach = node.syscallFaults === undefined ? await checkReach(node, context, 'disk') : {};
        const mark = await markLogs(node, context);
        return {
          ...verifyDisk('not writable', await requireCapability(node, 'disk').fill()),
          ...reach,
          ...mark,
        };
      },
    },
    heal: {
      async act(node, context, signal) {
        const freed = await requireCapability(node, 'disk').free();
        const seen = verifyDisk('writable', freed);
        const { affectedCalls } = Object(freed) as { affectedCalls?: number };
        // A process that got an error may still be shutting down.
        if ((affectedCalls ?? 0) > 0 && (await node.state()) === 'running')
          await context.timer.sleep(SHUTDOWN_MS, signal);
        const started = await restartIfDead(node, context, signal);
        return {
          ...seen,
          ...defined({ affectedCalls }),
          ...markFirstError(node, context),
          ...started,
        };
      },
    },
  },
  // A process may exit after an I/O error. One that keeps running is restarted by the heal, because the page cache hides
  // what a failed sync has lost.
  'disk-error': {
    inject: {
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
      async act(node, context, signal) {
        // Killed first: once the disk works, a process that retries could still save what it has lost.
        await killIfAlive(node);
        const healed = await heal(node, 'disk-error');
        // A longer wait would hold back the heals of other faults.
        const isOnlyFault = context.run.activeFaults().every((fault) => fault === 'disk-error');
        const timeoutMs = isOnlyFault && healed.affectedCalls > 0 ? LOG_CHECK_MS : undefined;
        const started = await restartIfDead(node, context, signal, timeoutMs);
        // A failed sync can leave a hole in a log, and refusing to start on it is correct.
        if ((await node.state()) === 'dead') context.nodeStates.set(node.name, 'damaged', true);
        return {
          ...healed,
          ...markFirstError(node, context),
          ...started,
        };
      },
    },
  },
  // A damaged disk that the machine mounts read-only when it boots.
  'disk-read-only': {
    inject: {
      async act(node, context) {
        const { environment, system } = context;
        const disk = requireCapability(node, 'disk');
        const before = { ...(await checkReach(node, context, 'disk')), ...(await markLogs(node, context)) };
        await node.signal('SIGKILL');
        const seen = { ...verifyDisk('not writable', await disk.setReadOnly(true)), ...before };
        // Refusing to start on a read-only disk is correct behavior, so the fault has not failed.
        const refused = await system.start(node, environment.nodes).then(() => undefined, errorMessage);
        return refused === undefined ? seen : { ...seen, start: refused };
      },
    },
    heal: {
      async act(node, context, signal) {
        const disk = requireCapability(node, 'disk');
        await killIfAlive(node);
        const seen = verifyDisk('writable', await disk.setReadOnly(false));
        return {
          ...seen,
          ...(await restartIfDead(node, context, signal)),
        };
      },
    },
  },
};

export const diskFaultTypes: readonly FaultType[] = diskFaults.map(
  ({ state: _state, disk: _disk, recreatesMachine: _recreates, ...fault }) =>
    nodeFault({
      ...fault,
      minNodes: 1,
      targets: 'nodes',
      restoreOrder: restoreOrder.machine,
      inject: { action: fault.inject.action, ...actions[fault.name].inject },
      heal: { action: fault.heal.action, ...actions[fault.name].heal },
    }),
);
