// Joins the fragments of the IP packets that one node sends.

import { nanosPerSecond } from '../../harness/core/time/clock.ts';
import type { IpPacket } from './packets.ts';
import { Reassembly } from './reassembly.ts';

/** The receiver's kernel waits no longer for a missing fragment. */
const maxAgeNanos = 60 * nanosPerSecond;
/** A stray fragment must be gone before its 16-bit ID is used again. */
const maxAgePackets = 20_000;

interface PartialPacket {
  readonly firstTime: number;
  readonly firstPacket: number;
  readonly reassembly: Reassembly;
  readonly parts: Buffer[];
  heldBytes: number;
  size?: number;
}

export class Fragments {
  heldBytes = 0;
  /** Oldest first. */
  readonly #partials = new Map<string, PartialPacket>();
  #packetCount = 0;

  /** Takes every packet. Returns the whole payload, or undefined while a fragment is missing. */
  add(time: number, { destination, protocol, payload, fragment }: IpPacket): Buffer | undefined {
    this.#packetCount++;
    if (this.#partials.size > 0) this.#expire(time);
    if (fragment === undefined) return payload;
    const key = `${destination} ${protocol} ${fragment.id}`;
    const partial: PartialPacket = this.#partials.get(key) ?? {
      firstTime: time,
      firstPacket: this.#packetCount,
      reassembly: new Reassembly(),
      parts: [],
      heldBytes: 0,
    };
    this.#partials.set(key, partial);
    partial.parts.push(...partial.reassembly.add(fragment.offset, Buffer.from(payload)));
    partial.heldBytes += payload.length;
    this.heldBytes += payload.length;
    if (fragment.isLast) partial.size = fragment.offset + payload.length;
    if (partial.reassembly.length !== partial.size) return undefined;
    this.#forget(key, partial);
    return Buffer.concat(partial.parts);
  }

  #expire(time: number): void {
    for (const [key, partial] of this.#partials) {
      if (time - partial.firstTime < maxAgeNanos && this.#packetCount - partial.firstPacket < maxAgePackets)
        return;
      this.#forget(key, partial);
    }
  }

  #forget(key: string, { heldBytes }: PartialPacket): void {
    this.#partials.delete(key);
    this.heldBytes -= heldBytes;
  }
}
