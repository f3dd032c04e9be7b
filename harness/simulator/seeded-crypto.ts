// Makes `node:crypto` draw from a run's seed. OpenSSL seeds its generator only once, so a reused controller would give clients
// other request IDs than a new one.

import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import type { Random } from '../core/random.ts';

type Callback = (error: null, result: unknown) => void;

let random: Random | undefined;

/** Functions that modules have kept from an earlier run follow the new source too. */
export function seedCrypto(source: Random): void {
  if (random === undefined) replaceFunctions();
  random = source;
}

function fill<View extends NodeJS.ArrayBufferView | ArrayBuffer>(
  view: View,
  offset = 0,
  size?: number,
): View {
  const whole = ArrayBuffer.isView(view) ? view : new Uint8Array(view);
  const unit = 'BYTES_PER_ELEMENT' in whole ? whole.BYTES_PER_ELEMENT : 1;
  const length = size === undefined ? whole.byteLength - offset * unit : size * unit;
  const bytes = new Uint8Array(whole.buffer, whole.byteOffset + offset * unit, length);
  for (let i = 0; i < length; i++) bytes[i] = random?.integer(256) ?? 0;
  return view;
}

function randomUUID(): string {
  return uuidOf(fill(Buffer.alloc(16)), 4);
}

function randomUUIDv7(): string {
  const bytes = fill(Buffer.alloc(16));
  bytes.writeUIntBE(Date.now(), 0, 6);
  return uuidOf(bytes, 7);
}

function uuidOf(bytes: Buffer, version: number): string {
  bytes[6] = (bytes.readUInt8(6) & 0x0f) | (version << 4);
  bytes[8] = (bytes.readUInt8(8) & 0x3f) | 0x80;
  return bytes.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

function randomInt(...bounds: number[]): number {
  const [min = 0, max = 0] = bounds.length === 1 ? [0, ...bounds] : bounds;
  return min + Math.floor((random?.next() ?? 0) * (max - min));
}

/** Node's function checks the arguments, and its result is replaced. A callback gets the new result. */
function replacing(original: (...args: never[]) => unknown, seeded: (...args: never[]) => unknown) {
  return (...given: unknown[]): unknown => {
    const callback = typeof given.at(-1) === 'function' ? (given.pop() as Callback) : undefined;
    original(...(given as never[]));
    const result = seeded(...(given as never[]));
    return callback === undefined ? result : void setImmediate(callback, null, result);
  };
}

function replaceFunctions(): void {
  const { webcrypto } = crypto;
  Object.assign(crypto, {
    randomUUID,
    randomUUIDv7,
    randomBytes: replacing(crypto.randomBytes, (size: number) => fill(Buffer.alloc(size))),
    randomFill: replacing(crypto.randomFillSync, fill),
    randomFillSync: replacing(crypto.randomFillSync, fill),
    randomInt: replacing(crypto.randomInt, randomInt),
  });
  Object.assign(webcrypto, {
    randomUUID,
    getRandomValues: replacing(webcrypto.getRandomValues.bind(webcrypto), fill),
  });
  syncBuiltinESMExports();
}
