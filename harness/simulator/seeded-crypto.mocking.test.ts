import crypto from 'node:crypto';
import { expect, it } from 'vitest';
import { Stream } from '../core/random.ts';
import { seedCrypto } from './seeded-crypto.ts';

async function draws(seed: number) {
  seedCrypto(Stream.of(seed).source());
  return [
    crypto.randomUUID(),
    globalThis.crypto.randomUUID(),
    // Without its time.
    crypto.randomUUIDv7().slice(14),
    crypto.randomBytes(16).toString('hex'),
    await new Promise((resolve) => crypto.randomBytes(16, (_, bytes) => resolve(bytes.toString('hex')))),
    crypto.randomInt(1e6, 1e12),
    globalThis.crypto.getRandomValues(new Uint32Array(4)).join(),
  ];
}

it('gives the same values for the same seed, and others for another', async () => {
  const [first, other, again] = [await draws(1), await draws(2), await draws(1)];
  expect(again).toEqual(first);
  expect(first.filter((value, i) => value === other[i])).toEqual([]);
  expect(first[0]).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
});

it('fills only the given range, and still refuses bad arguments', () => {
  seedCrypto(Stream.of(1).source());
  const filled = crypto.randomFillSync(new Uint32Array(4), 1, 2);
  expect([...filled].map((value) => value !== 0)).toEqual([false, true, true, false]);
  expect(() => crypto.randomInt(5, 5)).toThrow(RangeError);
});
