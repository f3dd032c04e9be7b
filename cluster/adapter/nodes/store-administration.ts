// Administrative commands, implemented by an adapter's functions.

import type { Node, NodeName } from '../../../harness/core/environment.ts';
import { EnvironmentError, UsageError } from '../../../harness/core/errors.ts';
import type { Administration, Membership, System } from '../../../harness/core/system.ts';
import { realTime } from '../../../harness/core/time/run-time.ts';
import type { Store } from '../adapter.ts';
import { describeResult } from '../clients/call-results.ts';
import { untilAborted } from '../clients/fresh-signal.ts';
import type { StoreCluster } from '../startup/store-cluster.ts';
import { CallError, untilDone } from '../startup/until-done.ts';

/** Longer than any administrative command may take. */
const stepMs = 60_000;
const joinTimeoutMs = 5_000;

type Cluster = Pick<StoreCluster<unknown>, 'absences' | 'nodes' | 'startAgain' | 'viewOf'>;

export function storeAdministration<Connection>(
  store: Store<Connection>,
  cluster: Cluster,
  leaders: System['leaders'],
): { readonly administration?: Administration } {
  if (store.leave === undefined && store.transferLeadership === undefined && store.takeSnapshot === undefined)
    return {};
  return {
    administration: {
      ...(store.leave && membership(store, cluster)),
      ...(store.transferLeadership && {
        async handOver(to, nodes, signal) {
          const leading = async () => ((await leaders?.(nodes, signal)) ?? []).map(({ node }) => node);
          const [former] = await leading();
          const from = nodes.find(({ name }) => name === former);
          if (from === undefined) throw new EnvironmentError('no node claims to be the leader');
          await called('transferLeadership', signal, (fresh) =>
            store.transferLeadership?.(cluster.viewOf(from), cluster.viewOf(to), fresh),
          );
          await until(store, to, signal, async () => {
            const now = await leading();
            return now.length > 0 && !now.includes(from.name);
          });
        },
      }),
      ...(store.takeSnapshot && {
        snapshots: {
          async take(node, signal) {
            await called('takeSnapshot', signal, (fresh) =>
              store.takeSnapshot?.(cluster.viewOf(node), fresh),
            );
          },
        },
      }),
    },
  };
}

function membership<Connection>(store: Store<Connection>, cluster: Cluster): Membership {
  const { absences } = cluster;
  /** Nodes whose removal was requested but not confirmed. */
  const requested = new Set<Node>();
  const voters: Membership['voters'] = async (running, signal) => {
    const present = cluster.nodes.filter((node) => !absences.has(node));
    if (store.members === undefined) return present.map(({ name }) => name);
    let last: unknown = new EnvironmentError('no member is running');
    for (const node of running.filter((each) => present.includes(each))) {
      try {
        return namesFrom(
          await called('members', signal, (fresh) => store.members?.(cluster.viewOf(node), fresh)),
        );
      } catch (error) {
        if (signal.aborted || error instanceof UsageError) throw error;
        last = error;
      }
    }
    throw last;
  };
  const isMember = async (node: Node, nodes: readonly Node[], signal: AbortSignal) =>
    (await voters(nodes, signal)).includes(node.name);
  return {
    voters,
    joinTimeoutMs,
    async remove(node, nodes, signal) {
      if (absences.get(node) === 'left') return undefined;
      // Some stores exit when their node is removed from the cluster.
      node.excuseExits(true);
      const others = nodes.filter((other) => other !== node);
      let isDeclined = false;
      await until(store, node, signal, async () => {
        const wasRequested = requested.has(node);
        requested.add(node);
        const refusal = await called('leave', signal, (fresh) =>
          store.leave?.(cluster.viewOf(node), fresh),
        ).then(
          (result) =>
            result === 'declined' ? new EnvironmentError(`leave declined to remove ${node.name}`) : undefined,
          (error: Error) => error,
        );
        // After a request with an unknown outcome, the node may still be removed.
        isDeclined = refusal instanceof EnvironmentError && !wasRequested;
        if (isDeclined) return true;
        // An earlier call may have succeeded even though it threw.
        if (store.members !== undefined && !(await isMember(node, others, signal))) return true;
        if (refusal !== undefined) throw refusal;
        if (store.members === undefined) return true;
        throw new EnvironmentError(`leave returned, but members still lists ${node.name}`);
      });
      requested.delete(node);
      if (isDeclined) {
        node.excuseExits(absences.has(node));
        return 'declined';
      }
      absences.set(node, 'left');
      return undefined;
    },
    async join(node, nodes, signal) {
      absences.set(node, 'rejoining');
      await cluster.startAgain(node, signal);
      if (store.members !== undefined) await until(store, node, signal, () => isMember(node, nodes, signal));
      absences.delete(node);
      node.excuseExits(false);
    },
  };
}

async function called<T>(
  name: string,
  signal: AbortSignal,
  call: (fresh: AbortSignal) => T | Promise<T>,
): Promise<T> {
  try {
    return await untilAborted(signal, call);
  } catch (error) {
    throw new CallError(name, error);
  }
}

/** While the cluster decides, it may refuse a change, and its nodes may not answer. */
function until<Connection>(
  store: Store<Connection>,
  { time = realTime }: Node,
  signal: AbortSignal,
  isDone: () => Promise<boolean>,
): Promise<void> {
  return untilDone(store, time, signal, isDone, stepMs);
}

function namesFrom(members: unknown): readonly NodeName[] {
  if (Array.isArray(members) && members.every((name) => typeof name === 'string')) return members;
  throw new UsageError(`members must return a list of node names; it returned ${describeResult(members)}`);
}
