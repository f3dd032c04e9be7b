// The part of a log from which releases named a crash. The names in former-crash-names.ts change if it does.

import { findCrashReport, maxReportGap } from '../crash-logs/crash-report.ts';
import { type FatalException, findFatalException, pythonFrames } from '../crash-logs/fatal-exception.ts';

const tailBytes = 2_000;
/** In an exit's `lastWords`, the released excerpt is what follows this. Any other part of the log may come before it. */
export const releasedExcerptMark = '\n⋮⋮\n';
const exceptionSeparator = '\n⋮\n';
const maxExceptionLines = 200;
/** Includes the source line that Node.js quotes. */
const linesAboveException = 2;

/** Releases did not read Python's exception groups, and took the last frame of the log as the innermost one of a traceback. */
export function findReleasedException(lines: readonly string[]): FatalException | undefined {
  const exception = findFatalException(lines, { readsGroups: false });
  if (exception?.runtime !== 'python') return exception;
  return { ...exception, frames: pythonFrames(lines.slice(exception.start)).toReversed() };
}

/** The end of a log. If that lacks a part of the fatal exception, the whole exception comes before it. */
export function releasedExcerpt(log: string): string {
  const end = reportAndTail(log);
  const lines = log.trimEnd().split(/\r?\n/);
  const start = findReleasedException(lines)?.start;
  if (start === undefined || lines.slice(start).join('\r\n').length <= tailBytes) return end;
  const exception = lines.slice(Math.max(0, start - linesAboveException)).map((line) => line.slice(0, 500));
  exception.splice(maxExceptionLines / 2, Math.max(0, exception.length - maxExceptionLines));
  return exception.join('\n') + exceptionSeparator + end;
}

/** A long crash report has its reason at the top, so that is kept too. */
function reportAndTail(log: string): string {
  const lines = log.trimEnd().split('\n');
  const tail = log.trimEnd().slice(-tailBytes);
  const first = findCrashReport(lines)?.start;
  if (first === undefined || lines.slice(first).join('\n').length <= tail.length) return tail;
  const head = lines.slice(first, first + 2 * maxReportGap).map((line) => line.slice(0, 300));
  return [...head, '…', tail].join('\n');
}
