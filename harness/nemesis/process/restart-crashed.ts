// Restarts crashed nodes during a run, as a supervisor would, without undoing or racing with a fault.

import { isWait } from '../../../checkers/faults/liveness.ts';
import type { Node, NodeName } from '../../core/environment.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Nemesis } from '../nemesis.ts';

const restartDelayMs = 200;
/** A node that crashes sooner after its restart has not come back. */
const minUptimeMs = 1_000;
const maxFailedRestarts = 3;
const maxRestartDelayMs = 2_000;

export interface Supervisor {
  /** Replaces the run's nemesis. Restarts take turns with its calls. */
  readonly nemesis: Nemesis;
  /** Restarts the node soon. False if it keeps crashing right after its start, without having served, and stays down. */
  restart(name: NodeName, hasServed?: boolean): boolean;
  /** Restarts the node however often it exits. As in Docker, the delay doubles while it does not stay up. */
  restartByPolicy(name: NodeName): void;
  /** Resolves when no restart is under way. None begins afterwards. */
  stop(): Promise<void>;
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
  const restarts = new Map<
    NodeName,
    { readonly at: number; readonly delayMs: number; readonly failures: number }
  >();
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
    if (nodeStates.has(name, 'off')) return;
    await system.start(node, environment.nodes);
    nodeStates.observe(name, await node.state());
  }

  /** How many restarts in a row have failed, if the node exits now. */
  function failuresOf(name: NodeName): number {
    const last = restarts.get(name);
    return last !== undefined && elapsedMs(timer, last.at) < last.delayMs + minUptimeMs
      ? last.failures + 1
      : 0;
  }

  function restartAfter(delayMs: number, name: NodeName): boolean {
    const node = environment.nodes.find((each) => each.name === name);
    if (node === undefined) return false;
    restarts.set(name, { at: timer.now(), delayMs, failures: failuresOf(name) });
    nodeStates.observe(name, 'dead');
    crashed.add(name);
    // A node that cannot be started stays down, as it would without a supervisor.
    void timer
      .sleep(delayMs, stopped.signal)
      .then(() => inTurn(() => start(node)))
      .catch(() => {});
    return true;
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
      restore: () => inTurn(() => nemesis.restore()),
    },
    restart(name, hasServed = false) {
      if (hasServed) restarts.delete(name);
      return failuresOf(name) < maxFailedRestarts && restartAfter(restartDelayMs, name);
    },
    restartByPolicy: (name) =>
      void restartAfter(Math.min(maxRestartDelayMs, restartDelayMs * 2 ** failuresOf(name)), name),
    async stop() {
      stopped.abort();
      await queue;
    },
  };
}
