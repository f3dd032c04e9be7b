// Moves the packets of one capture from the wall clock, with which the kernel stamps them, to the monotonic clock.
//
// If the wall clock was set between two checkpoints, a stamp does not tell on which side of the step it was taken. The packets between
// them get the earliest time that they can have, and causal-order.ts puts them in order.

import { nanosPerMs } from '../../harness/core/time/clock.ts';
import type { CaptureRecord, Checkpoint, PacketRecord } from './capture-records.ts';

/** The kernel stamps a packet before it counts it, so a stamp from before a step can follow the checkpoint that shows the step. */
const settleNanos = 100 * nanosPerMs;

export interface TimedPacket extends Pick<PacketRecord, 'kind' | 'bytes'> {
  readonly time: number;
  /** Present if `time` is only a lower bound: the time of the checkpoint that counted the packet. */
  readonly countedAt?: number;
}

export class PacketTimes {
  /** All packets that passed before this time have been returned. */
  completeUntil = -Infinity;
  readonly #packets: PacketRecord[] = [];
  /** Those that wait for their packets. */
  readonly #checkpoints: Checkpoint[] = [];
  #previous: Checkpoint | undefined;
  #settledAt = -Infinity;
  #latest = -Infinity;

  /** Returns the packets whose time has become known. Their times never decrease. */
  add(record: CaptureRecord): readonly TimedPacket[] {
    if ('bytes' in record) this.#packets.push(record);
    else this.#checkpoints.push(record);
    const batches: (readonly TimedPacket[])[] = [];
    for (let next = this.#checkpoints[0]; next !== undefined; next = this.#checkpoints[0]) {
      const count = next.packetCount - (this.#previous?.packetCount ?? 0);
      if (count > this.#packets.length) break;
      this.#checkpoints.shift();
      batches.push(this.#convert(this.#packets.splice(0, count), next));
    }
    return batches.flat();
  }

  #convert(packets: readonly PacketRecord[], end: Checkpoint): readonly TimedPacket[] {
    const start = this.#previous ?? end;
    // The announcement lags behind a step, and the offset misses two steps that cancel out.
    if (end.wasClockSet || end.wallOffset !== start.wallOffset) this.#settledAt = end.time + settleNanos;
    this.#previous = end;
    this.completeUntil = end.time;
    this.#latest = Math.max(this.#latest, start.time);
    return packets.map(({ kind, bytes, wallTime }) => {
      if (start.time < this.#settledAt) return { kind, bytes, time: this.#latest, countedAt: end.time };
      this.#latest = Math.max(this.#latest, Number(wallTime - end.wallOffset));
      return { kind, bytes, time: this.#latest };
    });
  }
}
