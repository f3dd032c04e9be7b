// The Raft messages between a drawn follower and its leader.

import {
  type RaftEvent,
  type RaftMessage,
  type RaftRecording,
  reachedLimit,
} from '../../../checkers/raft/events.ts';
import { nanosPerSecond } from '../../core/time/clock.ts';
import { answersAt, type Flood, type Follower, healAt, leaderIndexAt } from './followers.ts';

/** Returns a function that gives the recording up to a time, which must not decrease. */
export function recorderOf(follower: Follower): (seconds: number) => RaftRecording {
  const { recordedUntil = Infinity } = follower;
  const events: RaftEvent[] = [];
  let [nextAt, acknowledged] = [0, 0];
  return (seconds) => {
    while (nextAt <= Math.min(seconds, recordedUntil)) {
      const index = follower.indexAt(nextAt);
      const isAccepted = index > acknowledged || index === leaderIndexAt(nextAt);
      events.push(...exchangeAt(nextAt, isAccepted, follower));
      if (answersAt(nextAt, follower)) acknowledged = index;
      // Later heartbeats are left out, because a day of them would show nothing new.
      nextAt += 1 / (readableFloodAt(nextAt, follower)?.perSecond ?? Math.min(5, 100 / nextAt));
    }
    const cutOff = seconds > recordedUntil && { isCutOff: true as const, cutOffReason: reachedLimit };
    return { source: 'network', events, ...cutOff };
  };
}

function readableFloodAt(seconds: number, { flood }: Follower): Flood | undefined {
  const isActive = flood !== undefined && seconds >= healAt && seconds < flood.until;
  return isActive && flood.of !== 'unreadable chunks' ? flood : undefined;
}

function exchangeAt(seconds: number, success: boolean, follower: Follower): readonly RaftEvent[] {
  const time = Math.round(seconds * nanosPerSecond);
  const message = requestAt(seconds, success, follower);
  const sent: RaftEvent = { kind: 'send', time, node: 'n1', peer: 'n2', message };
  if (!answersAt(seconds, follower)) return [sent];
  // A follower that is installing a snapshot answers its copies without acknowledging or refusing them.
  const isInstalling = message.type === 'snapshot' && follower.flood?.until !== Infinity;
  const reply: RaftMessage = isInstalling
    ? { type: 'other', isUnrelated: true }
    : { type: 'append-reply', term: 1, success };
  return [
    sent,
    { kind: 'receive', time, node: 'n2', peer: 'n1', message },
    { kind: 'send', time, node: 'n2', peer: 'n1', message: reply },
  ];
}

function requestAt(seconds: number, isAccepted: boolean, follower: Follower): RaftMessage {
  const [commit, index] = [leaderIndexAt(seconds), follower.indexAt(seconds)];
  if (readableFloodAt(seconds, follower)?.of === 'snapshots' && !isAccepted)
    return { type: 'snapshot', term: 1, last: { index: commit, term: 1 } };
  const entries = isAccepted ? [] : [{ term: 1 }];
  return { type: 'append', term: 1, prev: { index, term: 1 }, entries, commit };
}
