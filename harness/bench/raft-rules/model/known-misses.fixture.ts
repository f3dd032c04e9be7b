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
    seed: 2547,
    property: keepsDoubtLocal,
    problem: 'hidden by earlier messages',
    rule: 'term-decreased',
    reason:
      "n1's vote request for term 4 is unreadable, so n3's grant seems to answer the one for term 3. The store then seems to have unmarked pre-votes, and n2's vote no longer proves its term.",
  },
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
    seed: 4698,
    property: findsBugInEverySpelling,
    problem: 'hidden by the spelling',
    rule: 'term-decreased',
    reason:
      'n2 had already acknowledged the same matchIndex in term 4. The second reply may thus be a repeat that n2 made before it led term 7. Without matchIndex, counting places it after its request.',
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
    seed: 4763,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'entries-forgotten',
    reason:
      "Refusals of acknowledged entries prove a loss only if at least half of them follow a restart or a shorter append. An unreadable append to n5 takes n5's refusals out of that count, which falls from 7 of 12 to 1 of 3.",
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
