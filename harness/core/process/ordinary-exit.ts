// Tells a process that gave up from one that broke. Only the first can be left to a restart policy. Pure.

import type { UnexpectedExit } from '../environment.ts';
import { findCrashReport } from './crash-report.ts';

/** In Java and Python, an uncaught exception is the usual way to give up on a lost connection. */
const uncaughtException = /^(?:Exception in thread "main"|Traceback \(most recent call last\))/;
const failedAssertion = /\bAssertionError\b|\bassertion (?:failed|failure)\b/i;

/** False for a fatal signal, a panic and a failed assertion. */
export function isOrdinaryExit({ code, lastWords }: Pick<UnexpectedExit, 'code' | 'lastWords'>): boolean {
  // Shells report a signal as 128 plus its number.
  if (code === null || (code > 128 && code < 160) || failedAssertion.test(lastWords)) return false;
  const lines = lastWords.split(/\r?\n/);
  const report = findCrashReport(lines);
  return report === undefined || uncaughtException.test(lines[report.start] ?? '');
}
