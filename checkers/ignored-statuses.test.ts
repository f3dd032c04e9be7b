import { expect, test } from 'vitest';
import { budget } from './checker.ts';
import { History, type NewOp } from './history/history.ts';
import { checkDespiteIgnoredStatuses } from './ignored-statuses.ts';
import { type Json } from './json.ts';
import { linearizable } from './linearizability/linearizable.ts';
import { casRegister } from './objects/register/cas-register-model.ts';

/** The field is spelled out, since stored histories have it. */
function call(f: string, value: Json | undefined, status: number, completion = {}): NewOp[] {
  const op = { time: 0, process: 1, f, key: 'x', node: 'n2', ...(value !== undefined && { value }) };
  return [
    { ...op, type: 'invoke' },
    { ...op, type: 'ok', ...completion, ext: { 'faultline/http-status': status } },
  ];
}

async function checked(...calls: NewOp[][]) {
  const history = History.of(calls.flat().map((op, time) => ({ ...op, time })));
  return checkDespiteIgnoredStatuses(history, (ops) =>
    linearizable({ model: casRegister() }).check(ops, budget({ timeMs: 60_000 })),
  );
}

const refused = { type: 'fail', error: { code: 'cas-mismatch' } };

test.each([
  ['write', 503, [call('write', 1, 503), call('read', undefined, 404)]],
  ['write', 421, [call('write', 1, 421), call('read', undefined, 200)]],
  ['write', 307, [call('write', 1, 307), call('read', undefined, 200)]],
  ['write', 404, [call('write', 1, 404), call('read', undefined, 200)]],
  ['read', 500, [call('write', 1, 200), call('read', undefined, 500)]],
  [
    'cas',
    502,
    [call('write', 1, 200), call('cas', [1, 2], 502, refused), call('read', undefined, 200, { value: 2 })],
  ],
])('a violation is unknown if it needs a %s that returned after HTTP %i', async (f, status, calls) => {
  const { summary, validity } = await checked(...calls);
  expect(summary).toMatch(
    new RegExp(
      `^the adapter may have ignored an error: its ${f} on n2 returned normally after HTTP ${status}; `,
    ),
  );
  expect(validity).toBe('unknown');
});

test.each([
  ['an absent key', [call('write', 1, 200), call('read', undefined, 404)]],
  ['an absent key, if it is 400,', [call('write', 1, 200), call('read', undefined, 400)]],
  [
    'a refused cas',
    [call('write', 1, 200), call('cas', [1, 2], 409, refused), call('read', undefined, 200, { value: 2 })],
  ],
  [
    'a write that the proof does not need',
    [call('write', 7, 503), call('write', 1, 200), call('read', undefined, 200, { value: 9 })],
  ],
  [
    'a write that only the first violation needs',
    [
      call('write', 7, 503),
      call('read', undefined, 200),
      call('write', 1, 200),
      call('read', undefined, 200),
    ],
  ],
])('the status of %s does not blame the adapter', async (_, calls) => {
  const { summary, validity } = await checked(...calls);
  expect(summary).not.toContain('adapter');
  expect(validity).toBe('invalid');
});
