// The status of the last HTTP response that an operation's client received.

import type { History } from './history.ts';

/** In `ext` of a completion. The prefix keeps it apart from the status fields of other tools, which decide an outcome. */
export const httpStatusField = 'faultline/http-status';

/** `id` is the index of the operation's invocation. */
export function httpStatusOf(history: History, id: number): number | undefined {
  const status = history.raw.ext.get(history.partner(id))?.[httpStatusField];
  return typeof status === 'number' ? status : undefined;
}
