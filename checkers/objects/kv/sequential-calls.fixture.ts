// Builds small key-value histories whose calls run one after another.

import { History, type NewOp } from '../../history/history.ts';
import type { Json } from '../../json.ts';

/** A result of `lost` is a timeout, and one of `{ error }` a failure. */
export type Call = readonly [f: string, key: string, argument: Json | undefined, result: Json];

export function historyOf(calls: readonly Call[]): History {
  const ops = calls.flatMap(([f, key, value, result], i) => {
    const call = { f, key, process: result === 'lost' ? i + 1 : 0 };
    const { error: code } = Object(result);
    const end =
      result === 'lost'
        ? { type: 'info' }
        : code === undefined
          ? { type: 'ok', value: result }
          : { type: 'fail', error: { code } };
    return [
      { ...call, type: 'invoke', value },
      { ...call, ...end },
    ];
  });
  return History.of(ops.map((op, time) => ({ ...op, time }) as NewOp));
}

export const put = (key: string, value: Json, result: Json): Call => [
  'put',
  key,
  value,
  typeof result === 'number' ? { revision: result } : result,
];
export const get = (key: string, result: Json): Call => ['get', key, undefined, result];
export const update = (value: Json, ifVersion: Json, result: Json): Call => [
  'update',
  'x',
  { value, ifVersion },
  result,
];
export const list = (result: Json, argument?: Json): Call => ['list', '', argument, result];
export const watch = (from: Json, ...responses: Json[]): Call => ['watch', '', { from }, { responses }];
export const poll = (...responses: Json[]): Call => ['poll', '', undefined, { responses }];
export const event = (key: string, revision: Json, value?: Json): Json => ({
  events: [{ key, revision, value }],
});
export const [x1, x2, x3] = [put('x', 1, 11), put('x', 2, 12), put('x', 3, 13)] as const;
export const [e1, e2, e3] = [event('x', 11, 1), event('x', 12, 2), event('x', 13, 3)] as const;
