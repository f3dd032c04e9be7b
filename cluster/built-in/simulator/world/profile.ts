// Behavior of the simulated world without faults, including rare irregularities. All of it is legal.

/** Behavior of messages between two machines. Probabilities apply to each message. */
export interface NetworkProfile {
  /** Minimum delay, in microseconds. */
  readonly minUs: number;
  /** Half of the messages take less than `minUs + spreadUs`. */
  readonly spreadUs: number;
  /** Maximum delay beyond `minUs`. The distribution has a heavy tail up to this limit. */
  readonly tailUs: number;
  /** A packet is lost and sent again. Later messages of its connection wait for it. */
  readonly lossProbability: number;
  /** The connection is reset, and all its messages in flight are lost. */
  readonly resetProbability: number;
  /** A Raft frame is lost. TCP alone never loses a single frame. */
  readonly dropProbability: number;
  /** A Raft frame arrives again, up to `oddDelayUs` later. */
  readonly duplicateProbability: number;
  /** A Raft frame arrives up to `oddDelayUs` late, and others overtake it. */
  readonly reorderProbability: number;
  readonly oddDelayUs: number;
  /** Time until a lost packet is sent again. It doubles with each loss. */
  readonly retransmitUs: number;
  /** Maximum time from the end of a cut until held messages are sent again. */
  readonly maxRetransmitUs: number;
  /** A connection is closed after this time without a delivery. */
  readonly silenceUs: number;
}

export interface DiskProfile {
  /** Minimum duration of a sync, in microseconds. */
  readonly minSyncUs: number;
  readonly spreadSyncUs: number;
  readonly tailSyncUs: number;
  /** Duration of creating, renaming, removing and listing files. */
  readonly nameUs: number;
  /** Probability that a sync takes up to `stallUs` longer. */
  readonly stallProbability: number;
  readonly stallUs: number;
}

interface ClockProfile {
  /** Maximum deviation of a clock's rate from 1. */
  readonly rateSpread: number;
  /** Maximum error of the wall clock, in milliseconds. */
  readonly wallSpreadMs: number;
}

/** Maximum ratio between the rates of two machines' clocks, without clock faults. */
export function maxDrift({ rateSpread }: ClockProfile): number {
  return (1 + rateSpread) / (1 - rateSpread);
}

export interface Profile {
  readonly network: NetworkProfile;
  readonly disk: DiskProfile;
  readonly clock: ClockProfile;
  /** The CPU time that each of a process's events takes; later events wait. Default: none. */
  readonly eventUs?: number;
}

/** Machines in the same room, with good disks. */
export const calmProfile: Profile = {
  network: {
    minUs: 100,
    spreadUs: 150,
    tailUs: 20_000,
    lossProbability: 0,
    resetProbability: 0,
    dropProbability: 0,
    duplicateProbability: 0,
    reorderProbability: 0,
    oddDelayUs: 100_000,
    retransmitUs: 200_000,
    maxRetransmitUs: 1_000_000,
    silenceUs: 20_000_000,
  },
  disk: {
    minSyncUs: 200,
    spreadSyncUs: 300,
    tailSyncUs: 10_000,
    nameUs: 100,
    stallProbability: 0,
    stallUs: 500_000,
  },
  clock: { rateSpread: 0.0001, wallSpreadMs: 5 },
};

/** Like `calmProfile`, but with occasional losses, resets and stalls, and with less accurate clocks. */
export const roughProfile: Profile = {
  network: {
    ...calmProfile.network,
    tailUs: 200_000,
    lossProbability: 0.01,
    resetProbability: 0.0002,
    dropProbability: 0.01,
    duplicateProbability: 0.01,
    reorderProbability: 0.02,
  },
  disk: { ...calmProfile.disk, tailSyncUs: 50_000, stallProbability: 0.001 },
  clock: { rateSpread: 0.01, wallSpreadMs: 500 },
};

/**
 * Delays, duplicates and reorders so many Raft frames that most elections and rounds are affected.
 */
export function lateNetwork(network: NetworkProfile): NetworkProfile {
  return {
    ...network,
    dropProbability: 0.03,
    duplicateProbability: 0.08,
    reorderProbability: 0.15,
    oddDelayUs: 600_000,
  };
}

/** Some syncs outlast an election. A node is then deposed, and may lead again, before its disk has answered. */
export function stallingDisk(disk: DiskProfile): DiskProfile {
  return { ...disk, stallProbability: 0.01, stallUs: 1_000_000 };
}

/**
 * Maps a number in [0, 1) to an integer with a heavy-tailed distribution (Lomax with exponent 1): half of the results are below
 * `spread`, one in a hundred is above 99 times `spread`, and none is above `max`. It only uses basic arithmetic, so that all
 * machines compute the same bits.
 */
export function heavyTailed(draw: number, spread: number, max: number): number {
  return Math.min(Math.floor((spread * draw) / (1 - draw)), max);
}
