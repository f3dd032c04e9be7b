// Reads a process's log: the head, the tail, and the line that explains why it exited.

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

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
const crashReportLines = 30;

/** Matches the first line of a crash report from Go, Rust, Java, glibc, Redis and others. */
const crashStart =
  /^(?:panic: |fatal error: |Exception in thread "main")|panicked at |crashed by signal|Assertion .* failed|A fatal error has been detected|ERROR: \w+Sanitizer|\b(?:PANIC|ASSERTION FAILED|Guru Meditation)\b/;

/** The tail of an exited process's log, ignoring its first `start` bytes. */
export function crashLog(file: string, start: number): string {
  return crashExcerpt(logTail(file, start, crashReportBytes));
}

/** The end of a log. A long crash report has its reason at the top, so that is kept too. */
export function crashExcerpt(log: string): string {
  const lines = log.trimEnd().split('\n');
  const tail = log.trimEnd().slice(-tailBytes);
  const starts = lines.flatMap((line, i) => (crashStart.test(line) ? [i] : []));
  // A report may have several such lines, as when a failed assertion raises a signal.
  const first = starts.findLast((at, i) => at - (starts[i - 1] ?? -Infinity) > crashReportLines);
  if (first === undefined || lines.slice(first).join('\n').length <= tail.length) return tail;
  const head = lines.slice(first, first + crashReportLines).map((line) => line.slice(0, 300));
  return [...head, '…', tail].join('\n');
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
  /crashed by signal|\b(?:ASSERTION FAILED|Guru Meditation)\b/,
  /\b(?:fatal|panic|panicked|critical|emerg|uncaught|segmentation fault)\b|^exception in thread/i,
  /\bERROR\b|\berror:|\b[\w.]*(?:Error|Exception)\b(?!['"(])/,
  /\b(?:error|cannot|can't|can not|could not|couldn't|unable to|failed|failure|denied|refused|no such|not found|not permitted|not allowed|invalid|unknown|unrecogni[sz]ed|unexpected|illegal|missing|required|usage)\b/i,
];

/** The first line that reports an error, with the root cause of a Java stack; without an error, the last line with text. */
export function errorLine(log: string): string {
  const { lines, first } = findError(log);
  const line = (lines[first] ?? '').trim();
  const next = lines.slice(first + 1).find((other) => /[a-z]/i.test(other));
  if (introducesReason.test(line) && next !== undefined) return `${line} ${next.trim()}`;
  const frames = line.includes('crashed by signal') ? nativeFrames(lines.slice(first + 1)) : [];
  if (frames.length > 0) return `${line}; in ${frames.join(' < ')}`;
  const cause = lines.slice(first + 1).findLast((other) => /^\s*Caused by: /.test(other));
  return cause === undefined ? line : `${line}; ${cause.trim()}`;
}

/** Rust panics and banners such as `=== PANIC ===` give their reason on the next line. */
const introducesReason = /:$|\b(?:PANIC|FATAL(?: ERROR)?|ASSERTION FAILED)\W*$/;

/** The first functions of a glibc backtrace, whose lines look like `program(function+0x1f)[0x55d0]`. */
function nativeFrames(lines: readonly string[]): readonly string[] {
  const names = lines.flatMap((line) => /\((\w+)\+0x[\da-f]+\) ?\[0x/.exec(line)?.[1] ?? []);
  return [...new Set(names)].slice(0, 3);
}

/** The line of {@link errorLine}, with up to five lines around it. */
export function errorExcerpt(log: string): readonly string[] {
  const { lines, first } = findError(log);
  return lines.slice(Math.max(0, first - 2), first + 4);
}

/** The nonblank lines, and the index of the first one that reports an error, or else of the last one. */
function findError(log: string): { readonly lines: readonly string[]; readonly first: number } {
  const all = log.split('\n');
  // The line above a caret is source code.
  const lines = all.filter((line, i) => !noise.test(line) && !/^\s*\^+\s*$/.test(all[i + 1] ?? ''));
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
