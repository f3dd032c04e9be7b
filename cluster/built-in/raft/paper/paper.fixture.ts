// Clusters with a leader, and messages that tests send to a node.

import type { Entry, Envelope, Message, NodeId } from '../messages.ts';
import { paperRules, type Rules } from '../rules.ts';
import { PureCluster, type PureClusterOptions } from '../testing/pure-cluster.fixture.ts';

export const three = ['a', 'b', 'c'];
export const five = ['a', 'b', 'c', 'd', 'e'];

/** The paper's rules without the election extensions of the thesis, as in its figures. */
export const bareRules: Rules = {
  ...paperRules,
  needsPreVote: () => false,
  mayConsiderCandidate: () => true,
  mayKeepLeading: () => true,
};

export function bareCluster(
  ids: readonly NodeId[],
  overrides: Partial<PureClusterOptions> = {},
): PureCluster {
  return new PureCluster({ ids, rules: bareRules, ...overrides });
}

/** `a` leads term 1 and its no-op is committed everywhere. By default there are three nodes with all rules. */
export function ledByA(options: Partial<PureClusterOptions> = {}): PureCluster {
  const cluster = new PureCluster({ ids: three, ...options });
  cluster.elect('a');
  heartbeat(cluster, 'a');
  return cluster;
}

/** Sends a heartbeat of this leader and delivers all resulting messages. */
export function heartbeat(cluster: PureCluster, id: NodeId): readonly Envelope[] {
  cluster.timeOut(id);
  return cluster.stabilize();
}

/** Adds these nodes as learners and waits until they have caught up. */
export function addLearners(cluster: PureCluster, leader: NodeId, learners: readonly NodeId[]): void {
  cluster.changeMembership(leader, cluster.status(leader).membership.voters, learners);
  cluster.stabilize();
  heartbeat(cluster, leader);
  heartbeat(cluster, leader);
}

/** Delivers the message to the node. Returns the answers to the sender. */
export function receive(cluster: PureCluster, to: NodeId, from: NodeId, message: Message): Message[] {
  const { send } = cluster.step(to, [{ kind: 'receive', from, message }]);
  return send.filter((envelope) => envelope.to === from).map((envelope) => envelope.message);
}

export function append(overrides: Partial<Extract<Message, { kind: 'append' }>>): Message {
  return {
    kind: 'append',
    term: 1,
    prevIndex: 0,
    prevTerm: 0,
    entries: [],
    commit: 0,
    round: 1,
    ...overrides,
  };
}

export function entry(index: number, term: number): Entry {
  return { index, term, data: `${term}.${index}` };
}

export function requestVote(term: number, lastIndex = 0, lastTerm = 0): Message {
  return { kind: 'request-vote', term, lastIndex, lastTerm };
}
