import zlib from 'node:zlib';

/** The CRC-32 of a range. `before`: the checksum of the bytes before it. */
export function checksum(bytes: Uint8Array, from = 0, to = bytes.length, before = 0): number {
  return zlib.crc32(bytes.subarray(from, to), before);
}
