// Reads a process's log: the head, the tail, and the line that explains why it exited.

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { findCrashReport, maxReportGap } from './crash-report.ts';
import { findFatalException, isGroupOutline } from './fatal-exception.ts';

const startBytes = 64 * 1024;
const tailBytes = 2_000;

/** The head of a log file; empty if it cannot be read. */
export function logStart(file: string): string {
  return read(file, () => [0, startBytes]);
}

/** The tail of a log file, ignoring its first `start` bytes; empty if it cannot be read. */
export function logTail(file: string, start: number, maxBytes = tailBytes): string {
  return read(file, (size) => [Math.max(start, size - maxBytes), size]).trimEnd();
}

/** How far back from the end of a log a crash report may begin. */
export const crashReportBytes = 256 * 1024;

/** The tail of an exited process's log, ignoring its first `start` bytes. */
export function crashLog(file: string, start: number): string {
  return crashExcerpt(logTail(file, start, crashReportBytes));
}

const partSeparator = '\n⋮\n';
/** How many lines are kept at each end of a long exception. */
const linesAtEachEnd = 100;
/** Includes the source line that Node.js quotes. */
const linesAboveException = 2;
/** Includes the innermost frame above a message in a Python exception group. */
const linesAboveOutline = 8;

/**
 * The end of a log, after the top of a long crash report. If that lacks a part of the fatal exception, the exception comes before it.
 * A crash's signature comes from this excerpt.
 */
export function crashExcerpt(log: string): string {
  const end = reportAndTail(log);
  const lines = log.trimEnd().split(/\r?\n/);
  const start = findFatalException(lines)?.start;
  if (start === undefined || lines.slice(start).join('\r\n').length <= tailBytes) return end;
  const exception = lines
    .slice(Math.max(0, start - linesAboveException))
    .filter(
      (_, i, all) =>
        i < linesAtEachEnd ||
        i >= all.length - linesAtEachEnd ||
        all.slice(i, i + linesAboveOutline + 1).some(isGroupOutline),
    )
    .map((line) => line.slice(0, 500))
    .join('\n');
  return exception + partSeparator + end;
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

/** The lines of a {@link crashExcerpt} in which to look for the exception, and the end of the log. */
export function excerptParts(excerpt: string): { readonly lines: readonly string[]; readonly end: string } {
  const [first = '', ...others] = excerpt.split(partSeparator);
  return { lines: first.split(/\r?\n/), end: others.at(-1) ?? first };
}

function read(file: string, range: (size: number) => readonly [from: number, to: number]): string {
  try {
    const descriptor = openSync(file, 'r');
    try {
      const [from, to] = range(fstatSync(descriptor).size);
      const buffer = Buffer.alloc(Math.max(0, to - from));
      return buffer.toString('utf8', 0, readSync(descriptor, buffer, 0, buffer.length, from));
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return '';
  }
}

/** Matches stack frames and other lines from Node.js, Java, Python, Go and Rust that never state the cause. */
const noise = new RegExp(
  [
    String.raw`^\s*$`,
    String.raw`^\s*at .+`,
    String.raw`^\s*\.\.\. \d+ (?:more|common frames omitted)`,
    String.raw`^\s*[\^~]+\s*$`,
    String.raw`^\s*[{}[\]]+\s*$`,
    String.raw`^\s*File ".*", line \d+`,
    String.raw`^Traceback \(most recent call last\):`,
    String.raw`^Node\.js v[\d.]+$`,
    String.raw`^exit status \d+$`,
    String.raw`^(?:fatal error, )?exiting\b`,
    String.raw`^note: run with .RUST_BACKTRACE`,
    // Java prints this at every start if it has no logging backend.
    String.raw`^SLF4J: `,
  ].join('|'),
);

/** Error patterns, from most to least specific. */
const errorPatterns = [
  /\b(?:fatal|panic|panicked|critical|emerg|uncaught|segmentation fault)\b|^exception in thread/i,
  /\bERROR\b|\berror:|\b[\w.]*(?:Error|Exception)\b(?!['"(])/,
  /\b(?:error|cannot|can't|can not|could not|couldn't|unable to|failed|failure|denied|refused|no such|not found|not permitted|not allowed|invalid|unknown|unrecogni[sz]ed|unexpected|illegal|missing|required|usage)\b/i,
];

export function reportsError(line: string): boolean {
  return errorPatterns.some((pattern) => pattern.test(line));
}

/** The reason in a crash report or a fatal exception, else the first line that reports an error, else the last line with text. */
export function errorLine(log: string): string {
  const report = findCrashReport(log.split('\n'));
  if (report !== undefined) return report.reason;
  const exception = findFatalException(excerptParts(log).lines);
  if (exception !== undefined && exception.runtime !== 'java') return exception.message;
  const { lines, first } = findError(log);
  const line = (lines[first] ?? '').trim();
  const next = lines.slice(first + 1).find((other) => /[a-z]/i.test(other));
  if (introducesReason.test(line) && next !== undefined) return `${line} ${next.trim()}`;
  const cause = lines.slice(first + 1).findLast((other) => /^\s*Caused by: /.test(other));
  return cause === undefined ? line : `${line}; ${cause.trim()}`;
}

/** Banners such as `=== FATAL ===` give their reason on the next line. */
const introducesReason = /:$|\bFATAL(?: ERROR)?\W*$/;

/** The line of {@link errorLine}, with up to five lines around it. */
export function errorExcerpt(log: string): readonly string[] {
  const { lines, first } = findError(log);
  return lines.slice(Math.max(0, first - 2), first + 4);
}

/** The lines of a log without blank lines, stack frames and quoted source code, which is above a caret. */
export function significantLines(log: string): readonly string[] {
  const all = log.split('\n');
  return all.filter((line, i) => !noise.test(line) && !/^\s*\^+\s*$/.test(all[i + 1] ?? ''));
}

/** The significant lines, and the index of the first one that reports an error, or else of the last one. */
function findError(log: string): { readonly lines: readonly string[]; readonly first: number } {
  const lines = significantLines(log);
  const found = errorPatterns
    .map((pattern) => lines.findIndex((line) => pattern.test(line)))
    .find((index) => index >= 0);
  return { lines, first: found ?? lines.length - 1 };
}

const addressInUse =
  /EADDRINUSE|AddrInUse|address (?:is )?already (?:in use|being used)|address in use|port \S* ?(?:is|was) already (?:in use|allocated|taken)|only one usage of each socket address/i;

export function saysPortIsTaken(log: string): boolean {
  return addressInUse.test(log);
}
