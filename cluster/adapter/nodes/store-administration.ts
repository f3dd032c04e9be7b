// Administrative commands, implemented by an adapter's functions.

import type { Node, NodeName } from '../../../harness/core/environment.ts';
import { EnvironmentError, UsageError } from '../../../harness/core/errors.ts';
import type { Administration, Membership, Removal, System } from '../../../harness/core/system.ts';
import { elapsedMs } from '../../../harness/core/time/clock.ts';
import { realTime } from '../../../harness/core/time/run-time.ts';
import type { Store } from '../adapter.ts';
import { describeResult } from '../clients/call-results.ts';
import { untilAborted, withFreshSignal } from '../clients/fresh-signal.ts';
import type { StoreCluster } from '../startup/store-cluster.ts';
import { type AdapterCall, CallError, untilDone } from '../startup/until-done.ts';

/** Longer than any administrative command may take. */
const stepMs = 60_000;
const joinTimeoutMs = 5_000;
/** If `leave` keeps failing for this long on a node that `members` omits, its abandoned join may never have added it. */
const unlistedMs = 2_000;
/** A `leave` that ignores its signal, such as a command-line tool, is assumed to give up within this time. */
const abandonedLeaveMs = 30_000;
const pollMs = 50;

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
            if (now.length === 0 || now.includes(from.name))
              throw new EnvironmentError('transferLeadership returned, but leads shows no new leader');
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
  /** The requested nodes that an isolated leader was asked to remove. That leader may omit them until it learns of its successor. */
  const doubtful = new Set<Node>();
  /** The calls of `leave` to an isolated leader that have not returned, and when they began. */
  const unanswered = new Map<Node, number>();
  /** A `members` that asks the peers should not begin with one that may have been removed without learning of it. */
  const membersOf = (node: Node, signal: AbortSignal) => {
    const firstPeer = cluster.nodes.find(
      (each) => each !== node && !absences.has(each) && !requested.has(each),
    );
    return store.members?.(cluster.viewOf(node, firstPeer && { firstPeer }), signal);
  };
  const voters = async (running: readonly Node[], signal: AbortSignal, call = untilAbortedCall(signal)) => {
    const present = cluster.nodes.filter((node) => !absences.has(node));
    if (store.members === undefined)
      return present.filter((node) => !doubtful.has(node)).map(({ name }) => name);
    let last: unknown = new EnvironmentError('no member is running');
    let stale: readonly NodeName[] | undefined;
    // A node that is being removed may never learn of later changes.
    for (const node of running.filter((each) => present.includes(each) && !requested.has(each))) {
      try {
        const ask = (fresh: AbortSignal) => membersOf(node, fresh);
        const names = namesFrom(await call('members', () => withFreshSignal(signal, ask)));
        if (names.includes(node.name)) return names;
        // A node that has just joined may not have received the change that added it.
        stale ??= names;
      } catch (error) {
        if (signal.aborted || error instanceof UsageError) throw error;
        last = error;
      }
    }
    if (stale !== undefined) return stale;
    throw last;
  };
  /** The former leader may omit a doubtful node by a change that was never committed, so the members that it lists are asked too. */
  const lists = async (node: Node, others: readonly Node[], signal: AbortSignal, call: AdapterCall) => {
    const names = await voters(others, signal, call);
    if (names.includes(node.name) || !doubtful.has(node)) return names.includes(node.name);
    for (const other of others.filter(({ name }) => names.includes(name))) {
      const ask = (fresh: AbortSignal) => membersOf(other, fresh);
      const seen = await call('members', () => withFreshSignal(signal, ask)).then(
        namesFrom,
        (): readonly NodeName[] => [],
      );
      signal.throwIfAborted();
      if (seen.includes(node.name)) return true;
    }
    return false;
  };
  return {
    voters,
    ...(store.members && {
      membersSeenBy: async (node, signal) =>
        namesFrom(await called('members', signal, (fresh) => membersOf(node, fresh))),
    }),
    joinTimeoutMs,
    async requestRemoval(node, leader, signal) {
      requested.add(node);
      doubtful.add(node);
      const answer = await called('leave', signal, async (fresh) => {
        unanswered.set(node, (node.time ?? realTime).now());
        try {
          return await store.leave?.(cluster.viewOf(node, { firstPeer: leader }), fresh);
        } finally {
          unanswered.delete(node);
        }
      });
      if (answer !== 'declined') return undefined;
      for (const nodes of [requested, doubtful]) nodes.delete(node);
      return answer;
    },
    async remove(node, nodes, signal) {
      if (absences.get(node) === 'left') return undefined;
      const others = nodes.filter((other) => other !== node);
      // `members` may omit a node whose join was abandoned, as a learner or a member without a name.
      const mayBeUnlisted = absences.get(node) === 'rejoining' || doubtful.has(node);
      const { time = realTime } = node;
      // Such a call could reach the next leader after the change that is meant to settle it.
      while ([...unanswered.values()].some((since) => elapsedMs(time, since) < abandonedLeaveMs)) {
        if (signal.aborted) throw new EnvironmentError('leave did not return in time');
        await time.sleep(pollMs, signal);
      }
      const startedAt = time.now();
      let result = undefined as Removal | undefined;
      await until(store, node, signal, async (fresh, call) => {
        const wasRequested = requested.has(node);
        requested.add(node);
        const refusal = await call('leave', () => store.leave?.(cluster.viewOf(node), fresh)).then(
          (answer) =>
            answer === 'declined' ? new EnvironmentError(`leave declined to remove ${node.name}`) : undefined,
          (error: Error) => error,
        );
        fresh.throwIfAborted();
        // After a request with an unknown outcome, the node may still be removed.
        if (refusal instanceof EnvironmentError && !wasRequested) {
          result = 'declined';
          return;
        }
        const isListed = store.members && (await lists(node, others, fresh, call));
        if (refusal === undefined) {
          if (isListed) throw new EnvironmentError(`leave returned, but members still lists ${node.name}`);
          return;
        }
        // It may have succeeded the isolated leader, and would then be declined forever.
        if (isListed !== false && refusal instanceof EnvironmentError && doubtful.delete(node)) {
          result = 'declined';
          return;
        }
        if (isListed !== false) throw refusal;
        // A node that lags may omit a member because it has not yet learned of its join.
        for (const other of others) {
          const names = await voters([other], fresh, call).catch((): readonly NodeName[] => []);
          fresh.throwIfAborted();
          if (names.includes(node.name)) throw refusal;
        }
        // An earlier call may have succeeded even though it threw.
        if (!mayBeUnlisted) return;
        if (elapsedMs(time, startedAt) < unlistedMs) throw new EnvironmentError(refusal.message);
        result = 'unlisted';
      });
      requested.delete(node);
      if (result === undefined) absences.set(node, 'left');
      return result;
    },
    async join(node, nodes, signal) {
      absences.set(node, 'rejoining');
      doubtful.delete(node);
      await cluster.startAgain(node, signal);
      if (store.members !== undefined) {
        await until(store, node, signal, async (fresh, call) => {
          if (!(await voters(nodes, fresh, call)).includes(node.name))
            throw new EnvironmentError(`members does not list ${node.name}`);
        });
        // A later change has been committed, so `members` shows what became of the others.
        for (const other of doubtful) requested.delete(other);
        doubtful.clear();
      }
      absences.delete(node);
    },
  };
}

/** For a single call, outside of `until`. */
function untilAbortedCall(signal: AbortSignal): AdapterCall {
  return (f, call) => called(f, signal, call);
}

async function called<T>(
  name: string,
  signal: AbortSignal,
  call: (fresh: AbortSignal) => T | Promise<T>,
): Promise<T> {
  try {
    return await untilAborted(signal, call);
  } catch (error) {
    throw signal.aborted
      ? new EnvironmentError(`${name} did not return in time`)
      : new CallError(name, error);
  }
}

/** While the cluster decides, it may refuse a change, and its nodes may not answer. */
function until<Connection>(
  store: Store<Connection>,
  { time = realTime }: Node,
  signal: AbortSignal,
  step: (fresh: AbortSignal, call: AdapterCall) => Promise<void>,
): Promise<void> {
  return untilDone(store, time, signal, step, { timeoutMs: stepMs });
}

function namesFrom(members: unknown): readonly NodeName[] {
  if (Array.isArray(members) && members.every((name) => typeof name === 'string')) return members;
  throw new UsageError(`members must return a list of node names; it returned ${describeResult(members)}`);
}
