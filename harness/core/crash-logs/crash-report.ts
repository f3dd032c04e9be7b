// Recognizes the reports that runtimes print when a process crashes, and extracts the reason. Pure.

import { type FatalException, type LoggedFrame, pythonFrames } from './fatal-exception.ts';
import { parseGoFrames, removeImportPath } from './go-frames.ts';

export interface CrashReport {
  /** The index of the report's first line. */
  readonly start: number;
  /** The decisive text, on one line: the failed assertion or the panic's message, not the signal that it raised. */
  readonly reason: string;
}

interface Format {
  readonly marker: RegExp;
  /** The reason, from the marked line and the nonblank lines after it. Default: the marked line. */
  readonly reason?: (line: string, rest: readonly string[]) => string;
}

const withNextLine = (line: string, [next = '']: readonly string[]): string => `${line} ${next.trim()}`;

/** If a report has several of these markers, the first format in this list decides. */
const formats: readonly Format[] = [
  // glibc, musl and libuv
  { marker: /\bAssertion [`'"].*['"] failed|\bAssertion failed: / },
  // Redis
  { marker: /==> \S+:\d+ '.*' is not true/, reason: (line) => line.replace(/^.*?==>/, 'ASSERTION FAILED:') },
  { marker: /\bGuru Meditation\b/ },
  // Rust, whose message is on the next line since 1.73
  {
    marker: /\bpanicked at /,
    reason: (line, rest) => (line.endsWith(':') ? withNextLine(line, rest) : line),
  },
  {
    marker: /^(?:panic|fatal error): /,
    reason: (line, rest) => withFrames(line, goPlaces(rest).slice(0, 1)),
  },
  { marker: /^terminate called after /, reason: cppReason },
  { marker: /ERROR: \w+Sanitizer/, reason: sanitizerReason },
  // glibc's heap and stack checks
  { marker: /^(?:(?:free|malloc|realloc|munmap_chunk)\(\): |double free or |corrupted |\*\*\* .+ \*\*\*: )/ },
  // Banners such as `=== PANIC ===` give their reason on the next line.
  { marker: /\b(?:PANIC|ASSERTION FAILED)\W*$/, reason: withNextLine },
  { marker: /\b(?:PANIC|ASSERTION FAILED)\b|\bAssertion .* failed/ },
  { marker: /^Exception in thread "main"/, reason: javaReason },
  { marker: /^# A fatal error has been detected/, reason: jvmReason },
  {
    marker: /^Fatal Python error: /,
    reason: (line, rest) => withFrames(line, pythonPlaces(rest).slice(0, 1)),
  },
  { marker: /crashed by signal/, reason: (line, rest) => withFrames(line, nativeFrames(rest)) },
];

/** Markers that are at most this many lines apart belong to one report, as when a failed assertion raises a signal. */
export const maxReportGap = 30;

/** The last crash report among the lines of a log. */
export function findCrashReport(lines: readonly string[]): CrashReport | undefined {
  const marked = lines.flatMap((line, i) => (formats.some(({ marker }) => marker.test(line)) ? [i] : []));
  const start = marked.findLast((at, i) => at - (marked[i - 1] ?? -Infinity) > maxReportGap);
  if (start === undefined) return pythonTraceback(lines);
  for (const { marker, reason = (line: string) => line } of formats) {
    const at = marked.find((i) => i >= start && marker.test(lines[i] ?? ''));
    if (at === undefined) continue;
    const rest = lines.slice(at + 1).filter((line) => /[a-z\d]/i.test(line));
    return { start, reason: reason((lines[at] ?? '').trim(), rest).trim() };
  }
  return undefined;
}

/** Servers also log the tracebacks of exceptions that they survive, so only one that ends the log counts. */
function pythonTraceback(lines: readonly string[]): CrashReport | undefined {
  const start = lines.findLastIndex((line) => line.startsWith('Traceback (most recent call last):'));
  if (start === -1) return undefined;
  const rest = lines.slice(start + 1).filter((line) => line.trim() !== '');
  const at = rest.findIndex((line) => !line.startsWith(' '));
  const exception = rest[at];
  if (exception === undefined || at < rest.length - 1) return undefined;
  return { start, reason: withFrames(exception, pythonPlaces(rest).slice(-1)) };
}

/** The reason has the same form as in a crash report of that runtime. */
export function exceptionReason(
  { runtime, start, message, frames }: FatalException,
  lines: readonly string[],
): string {
  if (runtime === 'java') return javaReason(message, lines.slice(start + 1));
  return runtime === 'python' ? withFrames(message, frames.slice(0, 1).map(pythonPlace)) : message;
}

function cppReason(line: string, rest: readonly string[]): string {
  return rest[0]?.includes('what():') ? withNextLine(line, rest) : line;
}

function sanitizerReason(line: string, rest: readonly string[]): string {
  const frames = captures(rest, /^\s*#\d+ 0x[\da-f]+ in (?!__)(\S+)/);
  return withFrames(line.replace(/^==\d+==|:$/g, ''), frames.slice(0, 1));
}

function javaReason(line: string, rest: readonly string[]): string {
  const at = rest.findLastIndex((each) => each.startsWith('Caused by: '));
  const frames = captures(rest.slice(at + 1), /^\s+at (?!(?:java|jdk)\.)(\S+\(.*\))/);
  return withFrames(at === -1 ? line : `${line}; ${rest[at]}`, frames.slice(0, 1));
}

/** The JVM itself crashed. */
function jvmReason(line: string, rest: readonly string[]): string {
  const [problem = line] = rest;
  const frames = captures(rest, /^# [CjJVv] +(?:\[\S+\] +)?(.+?)(?:\+(?:0x)?[\da-f]+)?$/);
  return withFrames(
    `JVM crash: ${problem.replace(/^#\s*/, '').replace(/ at pc=.*/, '')}`,
    frames.slice(0, 1),
  );
}

function withFrames(reason: string, frames: readonly string[]): string {
  return frames.length === 0 ? reason : `${reason}; in ${frames.join(' < ')}`;
}

function captures(lines: readonly string[], pattern: RegExp): readonly string[] {
  return lines.flatMap((line) => pattern.exec(line)?.[1] ?? []);
}

/** The functions outside the runtime and the common loggers. */
function goPlaces(lines: readonly string[]): readonly string[] {
  const isLibrary = /^(?:panic$|runtime\.|internal\/|log\.|go\.uber\.org\/zap)|\/(?:logrus|capnslog)\./;
  return parseGoFrames(lines).flatMap(({ function: name }) =>
    isLibrary.test(name) ? [] : removeImportPath(name),
  );
}

function pythonPlaces(lines: readonly string[]): readonly string[] {
  return pythonFrames(lines).map(pythonPlace);
}

function pythonPlace({ function: name, file = '', line }: LoggedFrame): string {
  return `${name} (${file.split('/').at(-1)}:${line})`;
}

/** The first functions of a glibc backtrace, whose lines look like `server(function+0x1f)[0x55d0]`. */
function nativeFrames(lines: readonly string[]): readonly string[] {
  return [...new Set(captures(lines, /\((\w+)\+0x[\da-f]+\) ?\[0x/))].slice(0, 3);
}
