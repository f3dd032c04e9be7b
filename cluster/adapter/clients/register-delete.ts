// Reads the result of a register's `delete`.

import type { Outcome } from '../../../checkers/history/operation.ts';
import { valueOfReply } from './call-results.ts';

/** Throws for the results that do not acknowledge a write either. Any other, such as a count of keys, is dropped. */
export async function deleteOutcome(answer: unknown): Promise<Outcome> {
  await valueOfReply(answer, 'delete');
  return { type: 'ok' };
}
