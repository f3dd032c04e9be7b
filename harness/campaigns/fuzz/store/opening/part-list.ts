// The parts of the opening after its first trial, in the order in which they run.

import { type Situation, situationNames } from '../../../../../checkers/raft/situations.ts';
import { isHeldToRaft } from '../../../../run/raft/raft-roles.ts';
import { affordableElections } from '../storm-trial.ts';
import type { OpeningSearch } from './aims.ts';
import { idleReads } from './idle-reads.ts';
import { largeValues } from './large-values.ts';
import * as meeting from './meeting-parts.ts';
import { mixedDeletes } from './mixed-deletes.ts';
import * as parts from './parts.ts';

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

/** Its nodes are all alike, and it has been seen to replace its leader. */
const failsOver = ({ nodeNames, roles, timing }: OpeningSearch): boolean =>
  nodeNames.length >= 3 && roles.length < 2 && timing?.failoverMs !== undefined;

const ofStorms = situationNames.filter((name) => name !== 'voter-restarted');

/** A Raft store gets further storms, if it is cheap enough for a trial to last that many elections. */
function moreStorms(number: number, minElections: number, script: Part['script']): Part {
  return {
    number,
    name: 'more storms',
    aimsAt: ofStorms,
    script: only((search) => isRaft(search) && affordableElections(search) >= minElections, script),
  };
}

export const laterParts: readonly Part[] = [
  { number: 24, name: 'storms', script: parts.storms('smallest', 'heavy') },
  { number: 0, name: 'isolated leader', script: parts.isolatedLeader },
  { number: 37, name: 'mixed deletes', script: mixedDeletes },
  { number: 36, name: 'idle reads', script: only(isRaft, idleReads) },
  { number: 1, name: 'failing dependencies', script: parts.failingDependencies },
  { number: 2, name: 'restarts', script: parts.restartsWithoutStorms },
  { number: 3, name: 'disk errors', script: parts.diskErrors },
  { number: 31, name: 'lagging follower', script: only(failsOver, parts.laggingFollower) },
  { number: 4, name: 'small thresholds and catching up', script: parts.smallThresholds },
  { number: 34, name: 'large values', script: largeValues },
  moreStorms(32, 20, parts.storms('smallest', 'light')),
  {
    number: 19,
    name: 'crashed voter',
    aimsAt: ['voter-restarted'],
    script: only(isDeclaredRaft, meeting.crashedVoter),
  },
  { number: 5, name: 'long outage', script: parts.longOutage },
  { number: 6, name: 'healthy majority', script: parts.healthyMajority },
  { number: 7, name: 'other settings', script: parts.otherSettings(0) },
  { number: 8, name: 'other settings 2', script: parts.otherSettings(1) },
  { number: 9, name: 'other settings 3', script: parts.otherSettings(2) },
  {
    number: 10,
    name: 'snapshot for a deposed leader',
    script: only(failsOver, meeting.snapshotForDeposedLeader),
  },
  { number: 11, name: 'unfinished transfers', script: only(failsOver, meeting.unfinishedTransfers) },
  { number: 14, name: 'membership change', script: only(failsOver, meeting.membershipChange) },
  moreStorms(25, 0, parts.storms('default', 'heavy')),
  moreStorms(26, 10, parts.storms('smallest', 'heavy')),
  moreStorms(33, 40, parts.storms('smallest', 'light')),
];
