// Restarts crashed nodes during a run, as a supervisor would, without undoing or racing with a fault.

import type { Node, NodeName } from '../../../core/environment.ts';
import { elapsedMs } from '../../../core/time/clock.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Nemesis } from '../nemesis.ts';
import { isWait } from '../waits.ts';

const restartDelayMs = 200;
/** A node that crashes sooner after its restart has not come back. */
const minUptimeMs = 1_000;
const maxFailedRestarts = 3;

export interface Supervisor {
  /** Replaces the run's nemesis. Restarts take turns with its calls, and end when it restores the cluster. */
  readonly nemesis: Nemesis;
  /** Restarts the node soon. False if it keeps crashing right after its start, and stays down. */
  restart(name: NodeName): boolean;
}

export function superviseNodes(
  {
    environment,
    system,
    nodeStates,
    timer,
  }: Pick<FaultContext, 'environment' | 'system' | 'nodeStates' | 'timer'>,
  nemesis: Nemesis,
): Supervisor {
  const crashed = new Set<NodeName>();
  const restarts = new Map<NodeName, { readonly at: number; readonly failures: number }>();
  const stopped = new AbortController();
  let queue: Promise<unknown> = Promise.resolve();

  function inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = queue.then(work);
    queue = result.catch(() => {});
    return result;
  }

  async function start(node: Node): Promise<void> {
    const { name } = node;
    if (!crashed.delete(name) || stopped.signal.aborted) return;
    nodeStates.observe(name, await node.state());
    // The heal of a fault starts a node whose disk is broken, or that was removed from the cluster.
    if (!nodeStates.allows(name, 'start') || nodeStates.has(name, 'removed')) return;
    await system.start(node, environment.nodes);
    nodeStates.observe(name, await node.state());
  }

  return {
    nemesis: {
      ...nemesis,
      invoke(call, signal) {
        if (isWait(call.f)) return nemesis.invoke(call, signal);
        return inTurn(async () => {
          const outcome = await nemesis.invoke(call, signal);
          // Once a heal has started the node, only a fault can have stopped it.
          for (const name of crashed) if (nodeStates.state(name) !== 'dead') crashed.delete(name);
          return outcome;
        });
      },
      restore() {
        stopped.abort();
        return inTurn(() => nemesis.restore());
      },
    },
    restart(name) {
      const node = environment.nodes.find((each) => each.name === name);
      const last = restarts.get(name);
      const isFailure = last !== undefined && elapsedMs(timer, last.at) < restartDelayMs + minUptimeMs;
      const failures = isFailure ? last.failures + 1 : 0;
      if (node === undefined || failures >= maxFailedRestarts) return false;
      restarts.set(name, { at: timer.now(), failures });
      nodeStates.observe(name, 'dead');
      crashed.add(name);
      // A node that cannot be started stays down, as it would without a supervisor.
      void timer
        .sleep(restartDelayMs, stopped.signal)
        .then(() => inTurn(() => start(node)))
        .catch(() => {});
      return true;
    },
  };
}
