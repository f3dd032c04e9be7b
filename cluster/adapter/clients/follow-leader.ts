// A client that retries at the leader when its own node definitely did not execute a call, as such stores' libraries do.

import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import { errorText } from '../../../harness/core/error-text.ts';
import { withHttpStatus } from '../../../harness/core/http-responses.ts';
import { RefusalStreaks } from '../../../harness/core/refusal-streaks.ts';
import type { Client } from '../../../harness/core/system.ts';
import { failedOutcome } from '../../built-in/client/exchange.ts';
import type { StoreNode } from '../adapter.ts';
import { findNode } from './answering-node.ts';

export type StoreOutcome = Outcome & {
  /** The address of the leader, if the node that refused the call named it. */
  readonly leader?: string;
  /** The store executed the call and the answer is no, as when a lock is held. Another node would say the same. */
  readonly isAnswer?: true;
  /** The nodes that were tried, if all of them refused the call. */
  readonly refusedBy?: readonly string[];
  /** By node, why it refused. Absent if all of them gave the same reason. */
  readonly refusals?: Readonly<Record<string, string>>;
};

type Open = (at: StoreNode, signal: AbortSignal) => Promise<Client>;

/** Errors which mean that a call had no effect because of the node, rather than the call itself. */
const ofNode: readonly string[] = [
  'refused',
  'store-error',
  'listed-outage',
  'not-acknowledged',
  'no-client',
];

/**
 * A call reaches each node at most once. It starts at `nodes[0]`, so that its answers are tested too. While that node keeps refusing
 * such calls, most of them start at the leader. One of the `others` gets a call only if a node names it as the leader.
 */
export function followingClient(
  nodes: readonly StoreNode[],
  open: Open,
  others: readonly StoreNode[] = [],
): Client {
  const clients = new Map<StoreNode, Client>();
  let lastLeader: StoreNode | undefined;
  let tried: string[] = [];
  let isAvoided: (node: string) => boolean = () => false;
  const refusals = new RefusalStreaks();
  let closedStartupMs = 0;
  /** Finding a node rebuilds the addresses of all nodes. */
  const byAddress = new Map<string, StoreNode | undefined>();

  function nodeAt(address: string): StoreNode | undefined {
    if (byAddress.get(address) === undefined)
      byAddress.set(address, findNode(address, [...nodes, ...others]));
    return byAddress.get(address);
  }

  async function callAt(at: StoreNode, call: Call, signal: AbortSignal): Promise<StoreOutcome> {
    tried.push(at.name);
    let client = clients.get(at);
    if (client === undefined) {
      try {
        client = await open(at, signal);
      } catch (error) {
        return failedOutcome(call, 'no-client', errorText(error), true);
      }
      clients.set(at, client);
    }
    const outcome = await client.invoke(call, signal);
    if (client.isSpent === true || outcome.type === 'info') {
      clients.delete(at);
      closedStartupMs += client.startupMs?.() ?? 0;
      void client.close();
    }
    return outcome;
  }

  async function invoke(call: Call, signal: AbortSignal): Promise<StoreOutcome> {
    const reasons = new Map<StoreNode, string>();
    tried = [];
    const kind = isRead(call) ? 'read' : 'write';
    for (let at = lastLeader !== undefined && refusals.holdsBack(kind) ? lastLeader : nodes[0]; ;) {
      if (at === undefined) throw new Error('a client needs a node');
      const { leader, isAnswer = false, ...outcome } = await callAt(at, call, signal);
      const isElsewhere = !isAnswer && outcome.type === 'fail' && ofNode.includes(outcome.error.code);
      if (at === nodes[0]) refusals.record(kind, isElsewhere);
      if (outcome.type === 'ok') lastLeader = at;
      else if (at === lastLeader && (isElsewhere || outcome.type === 'info')) lastLeader = undefined;
      if (!isElsewhere || signal.aborted) return { node: at.name, ...outcome };
      reasons.set(at, outcome.error.message ?? outcome.error.code);
      const named = leader === undefined ? undefined : nodeAt(leader);
      const next = [named, lastLeader, ...nodes].find(
        (node) => node !== undefined && !reasons.has(node) && !isAvoided(node.name),
      );
      if (next === undefined) return { node: at.name, ...outcome, ...refusalsOf(reasons) };
      at = next;
    }
  }

  async function invokeDirectly(call: Call, signal: AbortSignal): Promise<StoreOutcome> {
    const [own] = nodes;
    if (own === undefined) throw new Error('a client needs a node');
    tried = [];
    return callAt(own, call, signal);
  }

  return {
    startupMs: () =>
      [...clients.values()].reduce((sum, client) => sum + (client.startupMs?.() ?? 0), closedStartupMs),
    triedNodes: () => tried,
    avoid(predicate) {
      isAvoided = predicate;
    },
    invoke: (call, signal) => withHttpStatus(() => invoke(call, signal)),
    invokeDirectly: (call, signal) => withHttpStatus(() => invokeDirectly(call, signal)),
    async close() {
      await Promise.all([...clients.values()].map((client) => client.close()));
    },
  };
}

function refusalsOf(reasons: ReadonlyMap<StoreNode, string>): Pick<StoreOutcome, 'refusedBy' | 'refusals'> {
  const refusals = Object.fromEntries([...reasons].map(([{ name }, reason]) => [name, reason]));
  const refusedBy = [...reasons.keys()].map(({ name }) => name);
  return new Set(reasons.values()).size > 1 ? { refusedBy, refusals } : { refusedBy };
}
