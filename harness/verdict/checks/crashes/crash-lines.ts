// Tells which log lines belong to a crash, so that a crash is one violation even if `neverLogged` matches its report.

import { findCrashReport } from '../../../core/crash-logs/crash-report.ts';
import { errorLine } from '../../../core/crash-logs/process-log.ts';
import type { UnexpectedExit } from '../../../core/environment.ts';

/** Loggers often print the reason just before the runtime does. */
const maxLinesBeforeReport = 3;
const fatalWord = /panic|fatal|crit|emerg|assert|abort|crash/i;

export function isOfCrash(
  { node, text }: { readonly node: string; readonly text: string },
  exits: readonly UnexpectedExit[],
): boolean {
  return exits.some((exit) => exit.node === node && crashLines(exit).some((line) => isSameLine(line, text)));
}

/** The runtime's report, and the lines before it that announce the crash. In a quiet log, other lines there may be long past. */
function crashLines({ lastWords }: UnexpectedExit): readonly string[] {
  const lines = lastWords.split(/\r?\n/).filter((line) => line.trim() !== '');
  const start = findCrashReport(lines)?.start ?? lines.length;
  const logged = errorLine(lastWords);
  const announces = (line: string): boolean =>
    fatalWord.test(line) || (logged !== '' && (line.includes(logged) || logged.includes(line.trim())));
  return [...lines.slice(0, start).slice(-maxLinesBeforeReport).filter(announces), ...lines.slice(start)];
}

/** Either may have been shortened. */
function isSameLine(a: string, b: string): boolean {
  const comparedLength = 200;
  return a.slice(0, comparedLength).trim() === b.slice(0, comparedLength).trim();
}
