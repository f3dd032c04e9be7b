// Starts the nodes of one heal in the order of their dependencies, as `docker compose up` would.

import type { Node } from '../../core/environment.ts';
import { pollHealth } from '../../core/node-health.ts';
import { withTimeout } from '../../core/time/clock.ts';
import type { FaultContext } from '../fault-context.ts';

/** Another fault may keep a dependency unhealthy. This leaves time to start the rest before the heal times out. */
const maxWaitMs = 20_000;

/** Calls `start` for every node. One that is down first waits for its dependencies that are down too. */
export function inDependencyOrder<Result>(
  context: FaultContext,
  nodes: readonly Node[],
  start: (node: Node) => Promise<Result>,
  signal: AbortSignal,
): Promise<Result[]> {
  const { system, nodeStates, timer } = context;
  const down = nodes.filter(({ name }) => nodeStates.allows(name, 'start'));
  const starts = new Map<Node, Promise<Result>>();

  function startOnce(node: Node): Promise<Result> {
    const started = starts.get(node) ?? startAfterDependencies(node);
    starts.set(node, started);
    return started;
  }

  function startAfterDependencies(node: Node): Promise<Result> {
    const awaited = system
      .dependenciesOf(node.name)
      .flatMap(({ node: name, condition }) =>
        down
          .filter((other) => other.name === name && condition !== undefined)
          .map((other) => ({ other, condition })),
      );
    if (awaited.length === 0 || !down.includes(node)) return start(node);
    const wait = (late: AbortSignal) =>
      Promise.all(
        awaited.map(async ({ other, condition }) => {
          await startOnce(other);
          if (condition === 'healthy') await pollHealth(other, context, late);
        }),
      );
    return withTimeout(timer, maxWaitMs, wait, signal).then(() => start(node));
  }

  return Promise.all(nodes.map(startOnce));
}
