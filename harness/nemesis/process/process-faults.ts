// Process faults. Each `action` is a row of `processRules` in node-states.ts, which says in which states a node can take it. A new
// fault adds a row, or reuses one and gives its call another name with `f`. ../README.md has the other steps.

import type { Node } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { anySystem, startsTooSlowly } from '../../facts/fault-traits.ts';
import type { FaultContext } from '../fault-context.ts';
import { restoreOrder } from '../nemesis.ts';
import type { Details } from '../outcomes.ts';
import { nodeFault } from './node-fault.ts';
import { killIfAlive, startProcess } from './start-process.ts';
import { terminateNode } from './terminate-node.ts';

/** SIGKILL does not lose unsynced writes: they stay in the page cache of the machine. */
export const kill = nodeFault({
  name: 'kill',
  about: 'kills some nodes with SIGKILL, then restarts them with their data',
  needs: [],
  whyUnsupported: anySystem,
  minNodes: 1,
  targets: 'processes',
  effect: 'kills',
  storeOwes: 'recovery',
  onRunningCluster: { changes: 'SIGKILL to the process, then a restart' },
  colour: '#E9A4A0',
  restoreOrder: restoreOrder.dead,
  inject: { action: 'kill', act: (node) => node.signal('SIGKILL') },
  heal: { action: 'start', act: startProcess },
  perProcess: { inject: 'kill', heal: 'start' },
});

/** SIGTERM exercises a process's shutdown code. */
export const terminate = nodeFault({
  name: 'terminate',
  about: 'stops some nodes with SIGTERM, then restarts them with their data',
  needs: [],
  whyUnsupported: anySystem,
  minNodes: 1,
  targets: 'nodes',
  effect: 'kills',
  storeOwes: 'recovery',
  onRunningCluster: {
    changes: 'the stop signal to the process, SIGKILL if it keeps running, then a restart',
  },
  colour: '#E9C0A0',
  restoreOrder: restoreOrder.dead,
  inject: { action: 'terminate', act: terminateNode },
  heal: { action: 'start', f: 'start-terminated', act: startProcess },
});

async function resume(node: Node): Promise<void> {
  try {
    await node.signal('SIGCONT');
  } catch (error) {
    // The process may exit before the environment has seen it running.
    if ((await node.state()) !== 'dead') throw error;
  }
}

/** A paused node continues as if no time had passed. */
export const pause = nodeFault({
  name: 'pause',
  about: 'pauses some nodes with SIGSTOP, then resumes them with SIGCONT',
  needs: [],
  whyUnsupported: anySystem,
  minNodes: 1,
  targets: 'processes',
  effect: 'pauses',
  storeOwes: 'recovery',
  onRunningCluster: { changes: 'SIGSTOP and SIGCONT to the processes' },
  colour: '#A0B1E9',
  restoreOrder: restoreOrder.paused,
  inject: { action: 'pause', act: (node) => node.signal('SIGSTOP') },
  heal: { action: 'resume', act: resume },
  perProcess: { inject: 'pause', heal: 'resume' },
});

/** Long enough to hit any point between reading the data and casting the first vote. */
const MAX_UPTIME_MS = 400;

/** Repeatedly interrupts crash recovery. */
export const crashLoop = nodeFault({
  name: 'crash-loop',
  about: 'kills some nodes, then kills them 3 to 5 more times during startup',
  needs: [],
  whyUnsupported: anySystem,
  minNodes: 1,
  targets: 'nodes',
  effect: 'kills',
  storeOwes: 'recovery',
  onRunningCluster: startsTooSlowly,
  colour: '#E9A0C6',
  restoreOrder: restoreOrder.dead,
  inject: {
    action: 'crash-loop',
    async act(node, context, signal, random) {
      await node.signal('SIGKILL');
      const lives = { count: 3 + random.integer(3), maxUptimeMs: MAX_UPTIME_MS };
      return crashDuringStartup(node, context, lives, signal, random);
    },
  },
  heal: { action: 'start', f: 'end-crash-loop', act: startProcess },
});

interface CrashSchedule {
  readonly count: number;
  readonly maxUptimeMs: number;
}

/** Starts and kills the process of a dead node several times, and leaves it dead. */
export async function crashDuringStartup(
  node: Node,
  { environment, system, timer }: FaultContext,
  { count, maxUptimeMs }: CrashSchedule,
  signal: AbortSignal,
  random: Random,
): Promise<Details> {
  const lives: string[] = [];
  let endedByItself = 0;
  while (lives.length < count && !signal.aborted) {
    const startedAt = timer.now();
    await system.start(node, environment.nodes);
    await timer.sleep(random.integer(maxUptimeMs), signal);
    if ((await node.state()) === 'dead') endedByItself++;
    else await killIfAlive(node);
    lives.push(`${elapsedMs(timer, startedAt)} ms`);
  }
  return { crashes: lives.length, lives, ...(endedByItself > 0 ? { endedByItself } : {}) };
}
