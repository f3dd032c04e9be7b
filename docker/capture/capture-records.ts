// Reads the output of `faultline-capture`. A record starts with four little-endian 32-bit integers: its kind, the seconds and
// nanoseconds of the engine's wall clock, and the number of bytes that follow.

import { nanosPerSecond } from '../../harness/core/time/clock.ts';

/**
 * - `packet`: an IP packet has left the node.
 * - `tick`: all packets that had left by this time have been reported.
 * - `mark`: the answer to one byte of input.
 */
const kinds = ['packet', 'tick', 'mark'] as const;
const headerBytes = 16;

export interface CaptureRecord {
  readonly kind: (typeof kinds)[number];
  readonly time: number;
  readonly bytes: Buffer;
}

export class RecordReader {
  readonly #originSeconds: number;
  #rest: Buffer = Buffer.alloc(0);

  /** Times are nanoseconds since `originSeconds`, because those since 1970 do not fit a number. */
  constructor(originSeconds: number) {
    this.#originSeconds = originSeconds;
  }

  /** Undefined if the output is not a capture's, as when the engine prints why it cannot run the binary. */
  read(chunk: Buffer): readonly CaptureRecord[] | undefined {
    const input = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    const records: CaptureRecord[] = [];
    let start = 0;
    while (start + headerBytes <= input.length) {
      const kind = kinds[input.readUInt32LE(start)];
      if (kind === undefined) return undefined;
      const end = start + headerBytes + input.readUInt32LE(start + 12);
      if (end > input.length) break;
      const seconds = input.readUInt32LE(start + 4) - this.#originSeconds;
      const time = seconds * nanosPerSecond + input.readUInt32LE(start + 8);
      records.push({ kind, time, bytes: input.subarray(start + headerBytes, end) });
      start = end;
    }
    this.#rest = input.subarray(start);
    return records;
  }
}
