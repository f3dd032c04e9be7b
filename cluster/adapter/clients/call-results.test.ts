import { expect, it } from 'vitest';
import { valueOfReply } from './call-results.ts';

it.each([
  ['write', { success: false }],
  ['enqueue', { ok: false }],
  ['acquire', { acquired: false }],
  ['add', 'false'],
])('a %s that returns %j is not acknowledged', async (f, reply) => {
  await expect(valueOfReply(reply, f)).rejects.toMatchObject({ name: 'RefusedError' });
});

it.each([
  ['write', { ok: true, created: false }],
  ['release', { locked: false }],
  ['open', { applied: false }],
])('a %s that returns %j is acknowledged', async (f, reply) => {
  expect(await valueOfReply(reply, f)).toEqual({});
});

it('an echo returns its text', async () => {
  expect(await valueOfReply('some text', 'echo')).toEqual({ value: 'some text' });
});
