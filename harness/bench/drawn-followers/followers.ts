// The kinds of followers that the benchmark draws. n1 leads, and n2 is cut off from it until the heal. Times are in seconds.

import type { Random } from '../../core/random.ts';

export const faultAt = 5;
export const healAt = 10;
export const finalAt = 12;
export const finalTimeoutMs = 30_000;

/** What the leader sends besides heartbeats, from the heal on. */
export interface Flood {
  readonly of: 'snapshots' | 'appends' | 'unreadable chunks';
  readonly perSecond: number;
  readonly bytesEach: number;
  readonly until: number;
}

export interface Follower {
  readonly indexAt: (seconds: number) => number;
  /** The system calls of the whole cluster, without a flood. */
  readonly idleCallsPerSecond: number;
  /** It answers nothing while it is behind. */
  readonly isSilent?: true;
  /** In its status. */
  readonly role?: 'witness';
  readonly flood?: Flood;
  /** When the recording of Raft's messages is full. */
  readonly recordedUntil?: number;
}

export type View = 'status' | 'messages' | 'reads';

export interface Kind {
  readonly name: string;
  readonly isCorrect: boolean;
  readonly views: readonly View[];
  readonly draw: (random: Random) => Follower;
}

/** The leader commits ten entries a second until the final phase. */
export const leaderIndexAt = (seconds: number): number => Math.floor(10 * Math.min(seconds, finalAt));

const frozenUntil = (repairedAt: number) => (seconds: number) =>
  leaderIndexAt(seconds < repairedAt ? Math.min(seconds, faultAt) : seconds);

/** Each order of magnitude is equally likely. */
const between = (random: Random, min: number, max: number): number => min * (max / min) ** random.next();

/** On three nodes, a small Raft store in Node.js makes 140 to 320 system calls a second while idle, and etcd about 700. */
function repairedAfter(random: Random, seconds: number): Follower {
  return { indexAt: frozenUntil(healAt + seconds), idleCallsPerSecond: between(random, 100, 1_000) };
}

const stuck = (random: Random): Follower => repairedAfter(random, Infinity);

function slow(random: Random): Follower {
  const secondsPerEntry = between(random, 0.5, 100);
  const gained = (seconds: number): number => Math.floor(Math.max(0, seconds - healAt) / secondsPerEntry);
  return {
    ...stuck(random),
    indexAt: (seconds) => Math.min(leaderIndexAt(seconds), leaderIndexAt(faultAt) + gained(seconds)),
  };
}

function sentHugeSnapshot(random: Random): Follower {
  const [megabytes, seconds] = [between(random, 50, 1_500), between(random, 10, 300)];
  const until = healAt + seconds;
  const flood: Flood = { of: 'unreadable chunks', perSecond: megabytes / seconds, bytesEach: 1e6, until };
  return { ...repairedAfter(random, seconds), flood };
}

function looping(
  random: Random,
  of: Flood['of'],
  perSecond: number,
  bytesEach: number,
  seconds = Infinity,
): Follower {
  return { ...repairedAfter(random, seconds), flood: { of, perSecond, bytesEach, until: healAt + seconds } };
}

const allViews: readonly View[] = ['status', 'messages', 'reads'];
const positions: readonly View[] = ['status', 'messages'];

function correct(name: string, views: readonly View[], draw: Kind['draw']): Kind {
  return { name, isCorrect: true, views, draw };
}

function broken(name: string, views: readonly View[], draw: Kind['draw']): Kind {
  return { name, isCorrect: false, views, draw };
}

export const kinds: readonly Kind[] = [
  correct('prompt', allViews, (random) => repairedAfter(random, between(random, 0.1, 5))),
  correct('slow', positions, slow),
  correct('repaired within 8 minutes', allViews, (random) => repairedAfter(random, between(random, 20, 480))),
  correct('quiet, and repaired within 6 hours', allViews, (random) => ({
    ...repairedAfter(random, between(random, 600, 21_600)),
    idleCallsPerSecond: between(random, 1, 20),
  })),
  correct('busy, and repaired within 8 minutes', allViews, (random) => ({
    ...repairedAfter(random, between(random, 20, 480)),
    idleCallsPerSecond: between(random, 1_000, 5_000),
  })),
  correct('sent one huge snapshot', positions, sentHugeSnapshot),
  correct('silent during one huge snapshot', positions, (random) => ({
    ...sentHugeSnapshot(random),
    isSilent: true,
  })),
  correct('sent copies while it installs a snapshot', positions, (random) =>
    looping(random, 'snapshots', between(random, 1, 10), between(random, 1e3, 1e6), between(random, 5, 120)),
  ),
  correct('witness', ['status'], (random) => ({ ...stuck(random), role: 'witness', indexAt: () => 0 })),
  correct('prompt, with a full recording', ['messages'], (random) => ({
    ...repairedAfter(random, 1),
    recordedUntil: between(random, 3, 20),
  })),
  broken('stuck', allViews, stuck),
  broken('stuck since the warm-up', positions, (random) => ({
    ...stuck(random),
    indexAt: (seconds) => leaderIndexAt(Math.min(seconds, 1)),
  })),
  broken('silent', positions, (random) => ({ ...stuck(random), isSilent: true })),
  broken('stuck, with a full recording', ['messages'], (random) => ({
    ...stuck(random),
    recordedUntil: between(random, 3, 20),
  })),
  broken('sent a snapshot in a loop', positions, (random) =>
    looping(random, 'snapshots', between(random, 2, 50), between(random, 1e4, 5e6)),
  ),
  broken('sent an unreadable snapshot in a loop', positions, (random) =>
    looping(random, 'unreadable chunks', between(random, 5, 100), 1e6),
  ),
  broken('refusing an append in a loop', positions, (random) =>
    looping(random, 'appends', between(random, 400, 1_000), 200),
  ),
];

export interface Cost {
  readonly systemCalls: number;
  readonly bytes: number;
}

const callsPerExchange = 30;
const bytesPerRead = 65_536;

/** What the cluster has done since the heal. */
export function costUntil(seconds: number, { idleCallsPerSecond, flood }: Follower): Cost {
  const idleCalls = idleCallsPerSecond * (seconds - healAt);
  if (flood === undefined) return { systemCalls: idleCalls, bytes: 0 };
  const exchanges = flood.perSecond * (Math.min(seconds, flood.until) - healAt);
  const bytes = exchanges * flood.bytesEach;
  return { systemCalls: idleCalls + exchanges * callsPerExchange + bytes / bytesPerRead, bytes };
}

export function answersAt(seconds: number, { isSilent, indexAt }: Follower): boolean {
  if (seconds < faultAt) return true;
  return seconds >= healAt && (isSilent !== true || indexAt(seconds) >= leaderIndexAt(seconds));
}
