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

const heartbeatStartsReign =
  "A heartbeat with every field set is read as an append. It starts the leader's reign with the log of its vote request, which still has the entry, and the rule decides only once for each reign.";
const entryMayBeCommitted =
  'An unreadable append to another node raises the highest index that may be committed, so that it covers the missing entry. The follower then receives an unrecognized message, such as a forwarded call, which may carry any committed entry.';
const entryMayBeCompacted =
  'Files without times are read one after another, so an early unreadable append may have told the follower a commit index from late in an earlier file. The follower may then have compacted the entry, which excuses its refusal.';
const membersMayHaveChanged =
  'Unreadable entries may have changed the members, which leaves open what a leader could commit, and with whose copies.';
const roundsMayBeHidden =
  'With the unreadable messages, neither the shapes nor the elections rule out unmarked pre-votes.';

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
    reason: heartbeatStartsReign,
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
    reason: entryMayBeCommitted,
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
  {
    seed: 7161,
    property: keepsDoubtLocal,
    problem: 'hidden by earlier messages',
    rule: 'entries-forgotten',
    reason:
      "A leader must keep an entry only if its own copy completed the majority. Early unreadable exchanges of n2 and n3 may have acknowledged any index in n1's file, which is read first, so neither leader's copy seems needed. After an unreadable append, n4 may have compacted the entries that it lost.",
  },
  {
    seed: 8537,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'unmatched-append',
    reason: entryMayBeCommitted,
  },
  {
    seed: 8954,
    property: findsBugInEverySpelling,
    problem: 'hidden by the spelling',
    rule: 'committed-entry-lost',
    reason: heartbeatStartsReign,
  },
  {
    seed: 11_618,
    property: keepsDoubtLocal,
    problem: 'hidden by earlier messages',
    rule: 'entries-forgotten',
    reason: entryMayBeCompacted,
  },
  {
    seed: 11_904,
    property: keepsDoubtLocal,
    problem: 'hidden by earlier messages',
    rule: 'entries-forgotten',
    reason: entryMayBeCompacted,
  },
  {
    seed: 11_983,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'entries-forgotten',
    reason:
      "n1's hint proves a loss only after two refusals have shown that hints mean the end of the log. An unreadable pre-vote request may have raised n2's commit index or overwritten its last entry, which gives two of the run's three such refusals another meaning.",
  },
  {
    seed: 13_590,
    property: keepsDoubtLocal,
    problem: 'hidden by earlier messages',
    rule: 'entries-forgotten',
    reason:
      "n1's hint proves a loss only after two refusals have shown that hints mean the end of the log. Both such refusals of the run may answer an unreadable append to n2, so neither counts.",
  },
  {
    seed: 15_062,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'term-decreased',
    reason:
      "n2's refusal may only echo the request's term, unless the run shows that refusals carry their sender's term. Only n3's replies to n1 show that, and they no longer count once n3 has received an unreadable message from n1.",
  },
  {
    seed: 16_722,
    property: findsBugInEverySpelling,
    problem: 'hidden by the spelling',
    rule: 'committed-entry-lost',
    reason: heartbeatStartsReign,
  },
  {
    seed: 16_825,
    property: keepsDoubtLocal,
    problem: 'hidden by earlier messages',
    rule: 'vote-for-older-log',
    reason:
      "Files without times are read one after another, so n2's unreadable vote request for term 1 seems to reach n3 after n2 began to lead term 7. It may thus have been an append that overwrote n3's entries before the vote.",
  },
  {
    seed: 17_224,
    property: findsBugInEverySpelling,
    problem: 'hidden by the spelling',
    rule: 'entries-forgotten',
    reason:
      'Refusals of acknowledged entries prove a loss only if at least half of them follow a restart or a shorter append. A heartbeat omits its commit index of 0, which is read as unknown, so n4 may have compacted the entry that it refuses. The count falls from 3 of 5 to 1 of 3.',
  },
  {
    seed: 17_990,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'unmatched-append',
    reason: entryMayBeCommitted,
  },
  {
    seed: 19_201,
    property: findsBugInEverySpelling,
    problem: 'hidden by the spelling',
    rule: 'entries-forgotten',
    reason:
      "The store numbers entries from 0 and omits zeros, so n1's acknowledgment of the first entry has no matchIndex. It is read as acknowledging nothing, and that is the entry that n1 loses.",
  },
  {
    seed: 19_986,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'unmatched-append',
    reason: entryMayBeCommitted,
  },
  {
    seed: 5736,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'vote-for-older-log',
    reason: roundsMayBeHidden,
  },
  {
    seed: 6296,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'two-votes',
    reason: roundsMayBeHidden,
  },
  {
    seed: 6375,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'two-votes',
    reason: roundsMayBeHidden,
  },
  {
    seed: 10895,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'term-decreased',
    reason: roundsMayBeHidden,
  },
  {
    seed: 19_036,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'two-votes',
    reason: roundsMayBeHidden,
  },
  {
    seed: 11_143,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'vote-for-older-log',
    reason: membersMayHaveChanged,
  },
  {
    seed: 11_924,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'entries-forgotten',
    reason: membersMayHaveChanged,
  },
  {
    seed: 14_302,
    property: keepsDoubtLocal,
    problem: "hidden by other nodes' messages",
    rule: 'entries-forgotten',
    reason:
      "With the unreadable messages, replies no longer seem to echo their request's index, so n3's refusal may answer an earlier append.",
  },
];
