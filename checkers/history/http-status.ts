// The status of the last HTTP response that an operation's client received.

import type { History } from './history.ts';
import { httpStatusField } from './operation.ts';

/** `id` is the index of the operation's invocation. */
export function httpStatusOf(history: History, id: number): number | undefined {
  const status = history.raw.ext.get(history.partner(id))?.[httpStatusField];
  return typeof status === 'number' ? status : undefined;
}
