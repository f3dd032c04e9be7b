// Scripts the messages of a small Raft cluster.

import type { Json } from '../json.ts';
import { checkRaft } from './check-raft.ts';
import type { RaftEvent, RaftMessage } from './events.ts';
import { recognize } from './reading/recognize.ts';
import { type Circumstances, undisturbed } from './rules/knowledge.ts';

/** Nodes whose messages arrive at once. */
export function network() {
  const events: RaftEvent[] = [];
  const send = (node: string, peer: string, json: Json) => {
    const message = recognize(json)[0] as RaftMessage;
    const time = events.length;
    events.push({ kind: 'send', time, node, peer, message });
    events.push({ kind: 'receive', time, node: peer, peer: node, message, sentAs: time });
  };
  const nodes = {
    events,
    send,
    restart: (node: string) => events.push({ kind: 'start', time: events.length, node }),
    ask(
      from: string,
      to: string,
      term: number,
      [lastLogIndex, lastLogTerm]: number[],
      voteGranted = true,
      more = {},
    ) {
      send(from, to, { term, lastLogIndex, lastLogTerm, ...more });
      send(to, from, { term, voteGranted, ...more });
    },
    append(
      from: string,
      to: string,
      term: number,
      prev: number[],
      terms: number[],
      leaderCommit = 0,
      success = true,
    ) {
      const entries = terms.map((each) => ({ term: each, command: 'x' }));
      send(from, to, { term, prevLogIndex: prev[0], prevLogTerm: prev[1], entries, leaderCommit });
      send(to, from, { term, success });
    },
    findings: (more: Partial<Circumstances> = {}) =>
      checkRaft({ source: 'network', events }, { ...undisturbed, firstFaultAt: 0, ...more }),
    rules: (more: Partial<Circumstances> = {}) => nodes.findings(more).breaches.map(({ rule }) => rule),
    suspected: (more: Partial<Circumstances> = {}) =>
      (nodes.findings(more).suspicions ?? []).map(({ rule }) => rule),
  };
  return nodes;
}

/** n1 leads term 1, and all three nodes have its first entry. */
export function cluster() {
  const nodes = network();
  for (const follower of ['n2', 'n3']) nodes.ask('n1', follower, 1, [0, 0]);
  for (const follower of ['n2', 'n3']) nodes.append('n1', follower, 1, [0, 0], [1]);
  nodes.append('n1', 'n2', 1, [1, 1], [], 1);
  return nodes;
}

export type Cluster = ReturnType<typeof cluster>;
