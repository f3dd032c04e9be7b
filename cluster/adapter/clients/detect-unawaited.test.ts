import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { detectUnawaited } from './detect-unawaited.ts';

const request = () => sleep(5, 'answer');
const isUnawaited = async (work: () => unknown) => (await detectUnawaited(work)).isUnawaited;

test('detects a missing await in functions of both kinds', async () => {
  expect(
    await isUnawaited(async () => {
      void request();
    }),
  ).toBe(true);
  expect(await isUnawaited(() => void request())).toBe(true);
});

test('accepts calls that wait for their answer or need none', async () => {
  expect(await detectUnawaited(request)).toEqual({ answer: 'answer', isUnawaited: false });
  expect(
    await isUnawaited(async () => {
      await request();
    }),
  ).toBe(false);
  expect(await isUnawaited(() => new Map().set('k', 1))).toBe(false);
  expect(await isUnawaited(async () => Promise.all([Promise.resolve(1), Promise.resolve(2)]))).toBe(false);
});

test('passes on errors of the call', async () => {
  const fail = () => {
    throw new Error('refused');
  };
  await expect(detectUnawaited(fail)).rejects.toThrow('refused');
  await expect(detectUnawaited(async () => fail())).rejects.toThrow('refused');
});
