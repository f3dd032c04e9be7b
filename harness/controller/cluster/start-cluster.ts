// Starts all nodes of a run together, and waits until each of them is ready.

import type { Node } from '../../core/environment.ts';
import { errorText } from '../../core/error-text.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { clientNodes } from '../../core/roles.ts';
import { pairsOf } from '../../facts/version-pair.ts';
import { upgradedNodes } from '../../nemesis/process/upgrade.ts';
import type { Cluster } from './cluster.ts';
import { formationFailure } from './formation-failure.ts';
import { describeErrors, RetriedErrors } from './retried-errors.ts';
import { otherPortsClause, seeLog, withLogOf } from './start-errors.ts';

/** Throws EnvironmentError with the node that failed and the end of its log. */
export async function startCluster({ plan, environment, time, state, exits }: Cluster): Promise<void> {
  const { system } = plan;
  const { nodes } = environment;
  const ending = state.end.signal;
  const { starting } = exits;
  const onError = (node: string, text: string | undefined): void => state.observer.startError?.(node, text);
  using _ = plan.risksFirstStart ? undefined : environment.reuseFirstStart?.();
  const limit = AbortSignal.any([ending, time.timeout(plan.setUpMs)]);
  if (plan.settings !== undefined) system.settings?.choose(plan.settings);
  if (plan.workload.hasSingleValues) system.expectSingleValues?.();
  await Promise.all(nodes.map((node) => system.setUp(node, nodes)));
  const { upgrade } = plan.summary;
  for (const { node, releases, from } of upgradedNodes(system, nodes, upgrade ? pairsOf(upgrade) : []))
    releases.choose(node, from);
  // A node may fail because of another that it waits for.
  const findCulprit = (waiting: Node, error: unknown): Node =>
    nodes.find(({ name }) => error instanceof EnvironmentError && name === error.node) ?? waiting;
  const retried = new RetriedErrors();
  const timedOut = async (waiting: Node, cause: unknown): Promise<EnvironmentError> => {
    const errors = retried.mostTellingFirst(waiting.name, errorText(cause));
    const node = nodes.find(({ name }) => name === errors[0]?.nodes[0]) ?? waiting;
    const hasClients = !ending.aborted && clientNodes(plan.summary).includes(node.name);
    const ports = hasClients ? await otherPortsClause(node) : '';
    const reason = `${node.name} was not ready within ${plan.setUpMs / 1000} s: ${describeErrors(errors)}${ports}`;
    const role = system.roles?.find((each) => each.nodes.includes(node.name));
    const peers = nodes.filter(({ name }) => role?.nodes.includes(name) ?? true);
    return withLogOf(node, formationFailure(plan, peers, { node: node.name, reason, cause }));
  };
  await Promise.all(
    nodes.map((node) =>
      system
        .start(node, nodes, limit, (text) => onError(node.name, text))
        .catch(async (error: unknown) => {
          const culprit = findCulprit(node, error);
          if (limit.aborted && !ending.aborted) throw await timedOut(culprit, error);
          throw error instanceof EnvironmentError ? withLogOf(culprit, error) : error;
        }),
    ),
  );
  await Promise.all(
    nodes.map(async (node) => {
      try {
        await system.awaitReady(node, limit, plan.workload.object, (text, rank?: number) => {
          retried.add(node.name, text, rank);
          onError(node.name, text);
        });
        retried.forget(node.name);
        onError(node.name, undefined);
        // With roles, a node may count as ready before it has reached the nodes that it needs.
        if (system.roles === undefined) starting.delete(node.name);
      } catch (cause) {
        const culprit = findCulprit(node, cause);
        if (limit.aborted) throw await timedOut(culprit, cause);
        const message = `${culprit.name} did not become ready: ${errorText(cause)}${seeLog(culprit.logFiles[0])}`;
        const error = new EnvironmentError(message, { node: culprit.name, cause });
        throw withLogOf(culprit, error);
      }
    }),
  );
  starting.clear();
}

/** With --durable-start, no fault can destroy what the nodes wrote before the first operation. */
export async function syncFirstStart({ plan, environment }: Cluster): Promise<void> {
  if (plan.summary.durableStart) await Promise.all(environment.nodes.map(async (node) => node.syncDisk?.()));
}
