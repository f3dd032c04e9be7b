// Tells which log lines belong to a crash, so that a crash is one violation even if `neverLogged` matches its report. Pure.

import type { UnexpectedExit } from '../../core/environment.ts';
import { findCrashReport } from '../../core/process/crash-report.ts';

/** Loggers often print the reason just before the runtime does. */
const maxLinesBeforeReport = 3;

export function isOfCrash(
  { node, text }: { readonly node: string; readonly text: string },
  exits: readonly UnexpectedExit[],
): boolean {
  return exits.some((exit) => exit.node === node && crashLines(exit).some((line) => isSameLine(line, text)));
}

/** Without a report that a runtime printed, the end of the log. */
function crashLines({ lastWords }: UnexpectedExit): readonly string[] {
  const lines = lastWords.split(/\r?\n/).filter((line) => line.trim() !== '');
  const start = findCrashReport(lines)?.start ?? lines.length;
  return lines.slice(Math.max(0, start - maxLinesBeforeReport));
}

/** Either may have been shortened. */
function isSameLine(a: string, b: string): boolean {
  const comparedLength = 200;
  return a.slice(0, comparedLength).trim() === b.slice(0, comparedLength).trim();
}
