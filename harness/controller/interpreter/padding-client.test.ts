import { expect, it } from 'vitest';
import { testBugCode } from '../../../checkers/actions/steps.ts';
import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { largeKey } from '../../facts/large-values/large-keys.ts';
import { pad } from './padding.ts';
import { paddingClient } from './padding-client.ts';

const [key, bytes] = [largeKey(1), 900];
const padded = pad(key, 7, bytes);

function invoke(call: Call, answer: (call: Call) => Outcome): Promise<Outcome> {
  const client = { invoke: async (given: Call) => answer(given), close: async () => {} };
  return paddingClient(client, bytes).invoke(call, new AbortController().signal);
}

const read = (value: Json) => invoke({ f: 'read', key }, () => ({ type: 'ok', value }));

it('pads to the exact size, with text that needs no escaping', () => {
  expect(padded).toMatch(/^[\w-]{900}$/);
});

it('pads only the values of large keys', async () => {
  const sent: unknown[] = [];
  for (const each of [key, 'k0', 'k2', 'k1025402', 'k2048751', 'long-1'])
    await invoke({ f: 'write', key: each, value: 7 }, ({ value }) => {
      sent.push(value);
      return { type: 'ok' };
    });
  expect(sent).toEqual([padded, 7, 7, 7, 7, 7]);
});

it('takes a smaller size from the key alone', async () => {
  const smaller = largeKey(400, 64);
  let stored: Json = null;
  await invoke({ f: 'write', key: smaller, value: 7 }, ({ value = null }) => {
    stored = value;
    return { type: 'ok' };
  });
  expect(stored).toHaveLength(64);
  const outcome = await invoke({ f: 'read', key: smaller }, () => ({ type: 'ok', value: stored }));
  expect(outcome).toEqual({ type: 'ok', value: 7 });
});

it.each<[string, Json, Json]>([
  ['an intact value', padded, 7],
  ['an absent key', null, null],
  ['a truncated value', padded.slice(0, 512), 'damaged: 512 bytes long'],
  ['a changed byte', `${padded.slice(0, 600)}!${padded.slice(601)}`, 'damaged at byte 600'],
  ["another key's value", pad(largeKey(2), 7, bytes), 'damaged at byte 3'],
  ['the bare integer', 7, 'damaged: 7 is not a string'],
])('records the read of %s', async (_, given, value) => {
  expect(await read(given)).toEqual({ type: 'ok', value });
});

it('blames an adapter that parses the value as a number', async () => {
  expect(await read(Number(padded))).toMatchObject({ type: 'fail', error: { code: testBugCode } });
});

it('keeps an echoed value out of the history', async () => {
  const write = { f: 'write', key, value: 7 };
  expect(await invoke(write, () => ({ type: 'ok', value: padded }))).toEqual({ type: 'ok' });
  const refused = await invoke(write, () => ({ type: 'fail', error: { code: 'refused', message: padded } }));
  expect(JSON.stringify(refused).length).toBeLessThan(bytes);
});
