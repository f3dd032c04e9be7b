// The seeds for which the checker lacks one of the properties.

import type { RaftRuleName } from '../../../../checkers/raft/rule-names.ts';
import { findsBugInEverySpelling, keepsDoubtLocal, type Property } from './properties.ts';

interface KnownMiss {
  readonly seed: number;
  readonly property: Property;
  readonly problem: string;
  readonly rule: RaftRuleName;
  readonly reason: string;
}

export const knownMisses: readonly KnownMiss[] = [
  {
    seed: 2549,
    property: findsBugInEverySpelling,
    problem: 'hidden by the spelling',
    rule: 'committed-entry-lost',
    reason:
      "A heartbeat with every field set is read as an append. It starts n2's reign with the log of n2's vote request, which still has the entry, and the rule decides only once for each reign.",
  },
  {
    seed: 4232,
    property: keepsDoubtLocal,
    problem: 'hidden by earlier messages',
    rule: 'entries-forgotten',
    reason:
      "n1's hint proves a loss only after two refusals have shown that hints mean the end of the log. An unreadable append may have raised n2's commit index, which gives one of the run's two such refusals another meaning.",
  },
  {
    seed: 4759,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'unmatched-append',
    reason:
      "After an unreadable append to the learner n4, entries up to 27 may be committed, instead of 11. n5 then receives a forwarded call, and any message that is not Raft's may carry committed entries.",
  },
  {
    seed: 5053,
    property: keepsDoubtLocal,
    problem: 'hidden by earlier messages',
    rule: 'old-term-committed',
    reason:
      "An unreadable vote from n1 may have told n3 a commit index. Only later appends from n1 would end that doubt, and n1 never leads. In files, such a doubt excuses the commit of an earlier term's entry.",
  },
];
