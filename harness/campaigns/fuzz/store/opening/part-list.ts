// The parts of the opening after its first trial, in the order in which they run.

import type { OpeningSearch } from './aims.ts';
import { largeValues } from './large-values.ts';
import { lateMessages } from './late-messages.ts';
import { mixedDeletes } from './mixed-deletes.ts';
import * as parts from './parts.ts';
import { restartedBridge } from './restarted-bridge.ts';

export interface Part {
  /** It determines the part's seed and shard. Corpora hold these seeds, so no number is used again. */
  readonly number: number;
  /** As results name it. */
  readonly name: string;
  readonly script: (search: OpeningSearch) => parts.Script;
}

function only(applies: (search: OpeningSearch) => boolean, script: Part['script']): Part['script'] {
  return (search) => (applies(search) ? script(search) : { steps: [] });
}

/** Only a declaration lets faults aim by the messages. */
const isDeclaredRaft = (search: OpeningSearch): boolean =>
  search.declaresRaft === true && search.nodeNames.length >= 3;

/** Its nodes are all alike, and a majority can do without one. */
const isCluster = ({ nodeNames, roles }: OpeningSearch): boolean => nodeNames.length >= 3 && roles.length < 2;

/** Replicas would hide a write that is acknowledged although the disk has failed it. */
const isSingle = ({ nodeNames }: OpeningSearch): boolean => nodeNames.length === 1;

const isLeaderless = (search: OpeningSearch): boolean => isCluster(search) && search.isLeaderless === true;

/** Those that have found the most bugs for their CPU time come first. */
export const laterParts: readonly Part[] = [
  { number: 24, name: 'storms', script: parts.storms },
  { number: 41, name: 'changing members', script: parts.memberStorms },
  { number: 40, name: 'leases', script: parts.skewedStorms },
  {
    number: 38,
    name: 'restarted bridge',
    script: only(isLeaderless, restartedBridge(['kill', 'power'], 30)),
  },
  {
    number: 19,
    name: 'crashed voter',
    script: only(isDeclaredRaft, parts.repeatedFault(['crash-voter'], 0, 2)),
  },
  { number: 1, name: 'failing dependencies', script: parts.failingDependencies },
  { number: 2, name: 'restarts', script: parts.repeatedFault(parts.losses, 0) },
  {
    number: 3,
    name: 'disk errors',
    script: only(isSingle, parts.repeatedFault(['disk-error'], parts.briefMs)),
  },
  { number: 7, name: 'other settings', script: parts.otherSettings(0) },
  { number: 37, name: 'mixed deletes', script: mixedDeletes },
  { number: 34, name: 'large values', script: largeValues },
  { number: 39, name: 'late messages', script: only(isLeaderless, lateMessages(14)) },
  { number: 5, name: 'long outage', script: parts.longOutage },
  { number: 8, name: 'other settings 2', script: parts.otherSettings(1) },
  { number: 9, name: 'other settings 3', script: parts.otherSettings(2) },
];
