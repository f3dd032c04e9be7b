// Explains each rule of Raft and the consequences of breaking it.

import type { RaftRule } from '../../../../../cluster/built-in/simulator/oracles/raft-oracle.ts';

export interface RuleDescription {
  readonly should: string;
  /** The possible consequences for clients. */
  readonly harm: string;
}

const twoLeaders = 'A term may then have two leaders, which acknowledge conflicting writes.';
const lostWrite = 'An acknowledged write may be lost.';
const diverged = 'Replicas may diverge, and reads then depend on the node.';

export const describeRule: Readonly<Record<RaftRule, RuleDescription>> = {
  'election safety': {
    should:
      'A node votes once per term, and a leader needs votes from a majority, so a term has at most one leader.',
    harm: "Both leaders acknowledge writes, and one leader's writes are lost.",
  },
  'state machine safety': {
    should: 'Nodes that have applied the same log entries have the same state.',
    harm: diverged,
  },
  'log matching': {
    should:
      "A follower accepts entries only if its log contains the leader's preceding entry, so two logs that share an entry " +
      'also share all entries before it.',
    harm: diverged,
  },
  'leader completeness': {
    should: "A committed entry is in every later leader's log, and is never replaced.",
    harm: lostWrite,
  },
  commitment: {
    should:
      'A leader commits an entry of its own term when a majority has written it to disk. Earlier entries are committed along ' +
      'with it. Nodes apply committed entries only, in order.',
    harm: lostWrite,
  },
  persistence: {
    should:
      'A node writes its term, its vote and its entries to disk before it sends messages that depend on them.',
    harm: `After a crash, the node may vote twice or lack acknowledged entries. ${lostWrite}`,
  },
  terms: {
    should: 'A node that sees a higher term adopts it and becomes a follower. Terms never decrease.',
    harm: twoLeaders,
  },
  membership: {
    should:
      'Membership changes one voter at a time or through a joint configuration, and each change is committed before the next ' +
      'begins. Each node uses the latest configuration in its log.',
    harm: 'Two disjoint majorities may acknowledge conflicting writes.',
  },
};
