// Pads the values of large keys on their way to any kind of client, and strips them on the way back, so that histories keep their integers.

import { testBugCode } from '../../../checkers/actions/steps.ts';
import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import { copyHttpStatus } from '../../core/http-responses.ts';
import type { Client } from '../../core/system.ts';
import { isLargeKey, valueBytesOf } from '../../facts/large-values/large-keys.ts';
import { pad, strip } from './padding.ts';

/** An error may quote the value. */
const maxMessageLength = 500;

const parsedAsNumber = {
  code: testBugCode,
  message:
    'read returned NaN for a large value; with maxValueBytes, it must return a string as it was written',
};

export function paddingClient(client: Client, largeValueBytes: number): Client {
  return {
    async invoke(call, signal) {
      const { key, value } = call;
      if (!isLargeKey(key)) return client.invoke(call, signal);
      const bytes = valueBytesOf(key, largeValueBytes);
      const padded = typeof value === 'number' ? { ...call, value: pad(key, value, bytes) } : call;
      const outcome = await client.invoke(padded, signal);
      return copyHttpStatus(outcome, withoutPadding(outcome, call, bytes));
    },
    get isSpent() {
      return client.isSpent === true;
    },
    invokeDirectly: client.invokeDirectly,
    startupMs: client.startupMs,
    triedNodes: () => client.triedNodes?.(),
    close: () => client.close(),
  };
}

function withoutPadding(outcome: Outcome, { f, key = '' }: Call, bytes: number): Outcome {
  if (outcome.type !== 'ok') {
    const { error } = outcome;
    if (error?.message === undefined) return outcome;
    return { ...outcome, error: { ...error, message: error.message.slice(0, maxMessageLength) } };
  }
  const { value = null, ...rest } = outcome;
  if (f !== 'read') return rest;
  if (Number.isNaN(value)) return { type: 'fail', error: parsedAsNumber };
  return value === null ? outcome : { ...rest, value: strip(key, value, bytes) };
}
