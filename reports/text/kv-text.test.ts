import { expect, it } from 'vitest';
import type { Json } from '../../checkers/json.ts';
import { operationText } from './operation-text.ts';

it.each<readonly [string, Json | undefined, Json, string]>([
  ['put', 4, { revision: 9 }, 'put 4 → rev 9'],
  ['get', undefined, { revision: 9 }, 'get → absent, rev 9'],
  ['get', undefined, { value: 4, version: 2 }, 'get → 4, version 2'],
  ['update', { ifVersion: 2, value: 5 }, { revision: 10 }, 'update 5 if version 2 → rev 10'],
  ['list', undefined, { entries: [{ key: 'a', value: 1 }], revision: 3 }, 'list → 1 key, rev 3'],
  [
    'watch',
    { from: 2, id: 0 },
    { responses: [{ events: [{ revision: 2 }] }, { progress: 7 }] },
    'watch from rev 2 → rev 2, progress 7',
  ],
  ['poll', 0, { responses: [] }, 'poll 0 → no events'],
  ['get', undefined, { color: 'red' }, 'get → {"color":"red"}'],
  ['read', undefined, { revision: 9 }, 'read → {"revision":9}'],
])('%s %j with the result %j', (f, value, answer, text) => {
  expect(
    operationText({ call: { f, ...(value !== undefined && { value }) }, result: { value: answer } }),
  ).toBe(text);
});
