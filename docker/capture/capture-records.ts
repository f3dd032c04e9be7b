// Reads the output of `faultline-capture`. A record starts with its kind and the size of its body in 32 bits each, and a time in 64
// bits. All numbers are little-endian, and times are in nanoseconds.

const kinds = ['departure', 'arrival', 'checkpoint', 'mark'] as const;
const headerBytes = 16;

/** How much of an arriving packet is captured, as in native/filter.c. */
export const arrivalBytes = 128;

/** An IP packet to a peer, or the start of one from a peer. Packets are reported in the order in which they passed. */
export interface PacketRecord {
  readonly kind: 'departure' | 'arrival';
  readonly wallTime: bigint;
  readonly bytes: Buffer;
}

/** A mark is a checkpoint that answers one byte of input. */
export interface Checkpoint {
  readonly kind: 'checkpoint' | 'mark';
  /** On the engine's monotonic clock. */
  readonly time: number;
  /** The packets after this many passed later than `time`. Those up to it may be reported before or after this record. */
  readonly packetCount: number;
  /** How far the wall clock is ahead of the monotonic clock. */
  readonly wallOffset: bigint;
  /** The kernel has announced a step since the last checkpoint. */
  readonly wasClockSet: boolean;
}

export type CaptureRecord = PacketRecord | Checkpoint;

export class RecordReader {
  #rest: Buffer = Buffer.alloc(0);

  /** Undefined if the output is not a capture's, as when the engine prints why it cannot run the binary. */
  read(chunk: Buffer): readonly CaptureRecord[] | undefined {
    const input = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    const records: CaptureRecord[] = [];
    let start = 0;
    while (start + headerBytes <= input.length) {
      const kind = kinds[input.readUInt32LE(start)];
      if (kind === undefined) return undefined;
      const end = start + headerBytes + input.readUInt32LE(start + 4);
      if (end > input.length) break;
      records.push(
        parseRecord(kind, input.readBigInt64LE(start + 8), input.subarray(start + headerBytes, end)),
      );
      start = end;
    }
    this.#rest = input.subarray(start);
    return records;
  }
}

function parseRecord(kind: CaptureRecord['kind'], time: bigint, body: Buffer): CaptureRecord {
  if (kind === 'departure' || kind === 'arrival') return { kind, wallTime: time, bytes: body };
  return {
    kind,
    time: Number(time),
    packetCount: Number(body.readBigInt64LE(0)),
    wallOffset: body.readBigInt64LE(8),
    wasClockSet: body.readBigInt64LE(16) !== 0n,
  };
}
