// The parts of the opening after its first trial, in the order in which they run.

import { type Situation, situationNames } from '../../../../../checkers/raft/situations.ts';
import { isHeldToRaft } from '../../../../facts/raft-roles.ts';
import { affordableElections } from '../storm-trial.ts';
import type { OpeningSearch } from './aims.ts';
import { idleReads } from './idle-reads.ts';
import { largeValues } from './large-values.ts';
import { lateMessages } from './late-messages.ts';
import { leases } from './leases.ts';
import * as meeting from './meeting-parts.ts';
import { mixedDeletes } from './mixed-deletes.ts';
import * as parts from './parts.ts';
import { restartedBridge } from './restarted-bridge.ts';

export interface Part {
  /** It determines the part's seed and shard. Corpora hold these seeds, so no number is used again. */
  readonly number: number;
  /** As results name it. */
  readonly name: string;
  readonly script: (search: OpeningSearch) => parts.Script;
  /** It is needed only while trials have seldom reached one of these situations. */
  readonly aimsAt?: readonly Situation[];
}

function only(applies: (search: OpeningSearch) => boolean, script: Part['script']): Part['script'] {
  return (search) => (applies(search) ? script(search) : { steps: [] });
}

/** Its messages show a broken rule at once, so a trial only has to reach the situations in which the rules matter. */
const isRaft = (search: OpeningSearch): boolean => isHeldToRaft(search) && search.nodeNames.length >= 3;

/** Only a declaration lets faults aim by the messages. */
const isDeclaredRaft = (search: OpeningSearch): boolean => isRaft(search) && search.declaresRaft === true;

/** Its nodes are all alike, and a majority can do without one. */
const isCluster = ({ nodeNames, roles }: OpeningSearch): boolean => nodeNames.length >= 3 && roles.length < 2;

/** It has been seen to replace its leader. */
const failsOver = (search: OpeningSearch): boolean =>
  isCluster(search) && search.timing?.failoverMs !== undefined;

const isLeaderless = (search: OpeningSearch): boolean => isCluster(search) && search.isLeaderless === true;

const usesQuorums = (search: OpeningSearch): boolean => failsOver(search) || isLeaderless(search);

/** It is a Raft store, and cheap enough for a trial to last that many elections. */
function affords(elections: number): (search: OpeningSearch) => boolean {
  return (search) => isRaft(search) && affordableElections(search) >= elections;
}

const ofStorms = situationNames.filter((name) => name !== 'voter-restarted');

function moreStorms(number: number, minElections: number, script: Part['script']): Part {
  return {
    number,
    name: 'more storms',
    aimsAt: ofStorms,
    script: only(affords(minElections), script),
  };
}

/** Every part runs once, briefly. Those that have found the most bugs for their CPU time come first. */
const firstRound: readonly Part[] = [
  { number: 24, name: 'storms', script: parts.storms('smallest', 'heavy') },
  { number: 0, name: 'isolated leader', script: parts.isolatedLeader },
  {
    number: 38,
    name: 'restarted bridge',
    script: only(isLeaderless, restartedBridge(['kill', 'power'], 30)),
  },
  { number: 32, name: 'contested elections', script: only(affords(20), parts.storms('smallest', 'light')) },
  { number: 40, name: 'stale candidate', script: only(isRaft, meeting.staleCandidate) },
  {
    number: 19,
    name: 'crashed voter',
    aimsAt: ['voter-restarted'],
    script: only(isDeclaredRaft, meeting.crashedVoter),
  },
  { number: 44, name: 'leases', script: only(failsOver, leases) },
  { number: 1, name: 'failing dependencies', script: parts.failingDependencies },
  { number: 2, name: 'restarts', script: parts.restartsWithoutStorms },
  { number: 3, name: 'disk errors', script: parts.diskErrors },
  { number: 31, name: 'lagging follower', script: only(failsOver, parts.laggingFollower) },
  { number: 4, name: 'small thresholds and catching up', script: parts.smallThresholds },
  { number: 37, name: 'mixed deletes', script: mixedDeletes },
  { number: 36, name: 'idle reads', script: only(isRaft, idleReads) },
  { number: 34, name: 'large values', script: largeValues },
  {
    number: 10,
    name: 'snapshot for a deposed leader',
    script: only(failsOver, meeting.snapshotForDeposedLeader),
  },
  { number: 11, name: 'unfinished transfers', script: only(failsOver, meeting.unfinishedTransfers) },
  { number: 39, name: 'late messages', script: only(usesQuorums, lateMessages(14)) },
  { number: 5, name: 'long outage', script: parts.longOutage },
  { number: 6, name: 'healthy majority', script: parts.healthyMajority },
  { number: 7, name: 'other settings', script: parts.otherSettings(0) },
  { number: 8, name: 'other settings 2', script: parts.otherSettings(1) },
  { number: 9, name: 'other settings 3', script: parts.otherSettings(2) },
  { number: 14, name: 'membership change', script: only(failsOver, meeting.membershipChange) },
];

/** The parts whose bugs depend on chance run again, for longer. */
const secondRound: readonly Part[] = [
  { number: 42, name: 'more late messages', script: only(isLeaderless, lateMessages(21)) },
  { number: 41, name: 'more bridges', script: only(isLeaderless, restartedBridge(['kill'], 50)) },
  { number: 43, name: 'more bridges', script: only(isLeaderless, restartedBridge(['power'], 30)) },
  moreStorms(25, 0, parts.storms('default', 'heavy')),
  moreStorms(26, 10, parts.storms('smallest', 'heavy')),
  moreStorms(33, 40, parts.storms('smallest', 'long')),
];

export const laterParts: readonly Part[] = [...firstRound, ...secondRound];
