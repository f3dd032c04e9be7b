// Finds out who the members are from an adapter's `members`, although some nodes may have an outdated list.

import type { Node, NodeName } from '../../../harness/core/environment.ts';
import { EnvironmentError, UsageError } from '../../../harness/core/errors.ts';
import type { Store } from '../adapter.ts';
import { describeResult } from '../clients/call-results.ts';
import { withFreshSignal } from '../clients/fresh-signal.ts';
import type { AdapterCall } from '../startup/until-done.ts';
import { type Cluster, called } from './admin-calls.ts';

export interface PendingRemovals {
  /** Nodes whose removal was requested but not confirmed. */
  readonly requested: Set<Node>;
  /** The requested nodes that an isolated leader was asked to remove. That leader may omit them until it learns of its successor. */
  readonly doubtful: Set<Node>;
}

export interface StoreMembers {
  readonly seenBy: (node: Node, signal: AbortSignal) => Promise<readonly NodeName[]>;
  readonly voters: (
    running: readonly Node[],
    signal: AbortSignal,
    call?: AdapterCall,
  ) => Promise<readonly NodeName[]>;
  readonly lists: (
    node: Node,
    others: readonly Node[],
    signal: AbortSignal,
    call: AdapterCall,
  ) => Promise<boolean>;
}

export function storeMembers<Connection>(
  store: Store<Connection>,
  cluster: Cluster,
  { requested, doubtful }: PendingRemovals,
): StoreMembers {
  const { absences } = cluster;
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
  const seenBy = async (node: Node, signal: AbortSignal) =>
    namesFrom(await called('members', signal, (fresh) => membersOf(node, fresh)));
  return { seenBy, voters, lists };
}

/** For a single call, outside of `until`. */
function untilAbortedCall(signal: AbortSignal): AdapterCall {
  return (f, call) => called(f, signal, call);
}

function namesFrom(members: unknown): readonly NodeName[] {
  if (Array.isArray(members) && members.every((name) => typeof name === 'string')) return members;
  throw new UsageError(`members must return a list of node names; it returned ${describeResult(members)}`);
}
